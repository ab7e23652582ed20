// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.config;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.wire.gossip.GossipMessage;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The gossip service tells Fabric peers that it has left, unless its application lists it. */
class HiddenServiceTest {
  @AutoClose private final RunningNodes nodes = new RunningNodes();

  /** The {@code left_channel} of each StateInfo that the node has signed. */
  private final List<Boolean> leftChannel = new CopyOnWriteArrayList<>();

  private final class Signer extends ForwardingCryptoService {
    Signer(MessageCryptoService delegate) {
      super(delegate);
    }

    @Override
    public Bytes sign(Bytes payload) {
      try {
        GossipMessage message = GossipMessage.parseFrom(payload.toArray());
        if (message.hasStateInfo()) {
          leftChannel.add(message.getStateInfo().getProperties().getLeftChannel());
        }
      } catch (InvalidProtocolBufferException notAMessage) {
        // The node also signs the secret part of its heartbeat.
      }
      return super.sign(payload);
    }
  }

  private GossipService start(boolean hasExternalEndpoint) {
    RunningNodes.Builder builder = nodes.node("node").crypto(Signer::new);
    return (hasExternalEndpoint ? builder.withExternalEndpoint() : builder).start();
  }

  private static void join(GossipService node) {
    done(node.joinChan(config(1)));
    done(node.updateChaincodes(List.of(), CHANNEL)); // Waits for the first StateInfo.
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void nodeHidesFromItsFirstStateInfoOn(boolean hasExternalEndpoint) {
    join(start(hasExternalEndpoint));

    assertThat(leftChannel).containsOnly(true);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void nodeThatIsListedBeforeItJoinsNeverHides(boolean hasExternalEndpoint) {
    GossipService node = start(hasExternalEndpoint);

    done(node.listInServiceDiscovery(true));
    join(node);

    assertThat(leftChannel).containsOnly(false);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void listedNodeCanHideAgain(boolean hasExternalEndpoint) {
    GossipService node = start(hasExternalEndpoint);
    join(node);

    done(node.listInServiceDiscovery(true));
    done(node.listInServiceDiscovery(false));

    assertThat(leftChannel).containsExactly(true, false, true);
  }
}
