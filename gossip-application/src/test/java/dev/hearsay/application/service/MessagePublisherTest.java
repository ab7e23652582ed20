// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Content.DataMessage;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.port.TlsTrust;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.memory.Delivery;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.wire.ProtobufCodec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessagePublisherTest {
  private static final ChannelId CHANNEL = ChannelId.of("trade");

  private final KeylessAuthority authority = new KeylessAuthority("test");
  private final List<Input> inbox = new ArrayList<>();

  @Test
  void nodeGetsTheWholeMessageButNoReferenceToTheCallersBlock() {
    Bytes block = authority.newBlock(CHANNEL, 1, Bytes.utf8("hello"));
    byte[] callers = block.toArray();

    var _ = publisher().gossip(message(Bytes.wrap(callers)), null);
    Arrays.fill(callers, (byte) 0);

    var command = (Command.Gossip) ((Input.Commanded) inbox.getFirst()).command();
    assertThat(command.message().message()).isEqualTo(message(block));
  }

  private static GossipMessage message(Bytes block) {
    var content = new DataMessage(new Payload(1, block, List.of(Bytes.utf8("private"))));
    return new GossipMessage(/* nonce= */ 7, CHANNEL, Tag.CHAN_AND_ORG, content);
  }

  private MessagePublisher publisher() {
    CryptoAdapter crypto = authority.newCrypto(new OrgId("Org1MSP"), "alice");
    NodePorts ports =
        new NodePorts(
            new MemoryNetwork(Delivery.immediate()).join("alice"),
            new ProtobufCodec(),
            crypto.service(),
            crypto.advisor(),
            crypto.channels(),
            TlsTrust.NONE,
            event -> {});
    return new MessagePublisher(ports, new CommandSender(inbox::add, () -> false), 1 << 20);
  }
}
