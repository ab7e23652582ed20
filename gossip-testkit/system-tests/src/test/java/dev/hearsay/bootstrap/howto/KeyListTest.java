// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.howto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.InMemoryChannelStore;
import dev.hearsay.bootstrap.gossip.GossipModule;
import dev.hearsay.crypto.generate.ExampleNetwork;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.testkit.examples.keylist.KeyListCrypto;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The first step in {@code swap-crypto.md}. */
@Tag("slow")
@Timeout(300)
class KeyListTest {
  private static final ChannelId CHANNEL = ChannelId.of("mychannel");

  private static String identity(KeyPair keys) {
    String key = Base64.getEncoder().encodeToString(keys.getPublic().getEncoded());
    return "shop " + key + " " + Instant.MAX;
  }

  @Test
  void privateKeyMustBelongToTheIdentity() throws Exception {
    KeyPairGenerator keys = KeyPairGenerator.getInstance("Ed25519");
    String identity = identity(keys.generateKeyPair());

    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> new KeyListCrypto(identity, keys.generateKeyPair().getPrivate(), identity))
        .withMessageStartingWith("the private key does not belong to");
  }

  @Test
  void blockPassesBetweenTwoNodes(@TempDir Path directory) throws Exception {
    KeyPair first = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    KeyPair second = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();

    String list = identity(first) + "\n" + identity(second);
    var crypto = new KeyListCrypto(identity(first), first.getPrivate(), list);
    var shop = new Organization(new OrgId("shop"), Bytes.utf8(list), List.of(), List.of());
    var channel = new ChannelConfig(CHANNEL, 1, List.of(shop), /* ordererOrgs= */ List.of(shop));

    var tls = new ExampleNetwork(directory, 2);
    var moduleA = new GossipModule("shop", tls.peer("Org1MSP", 0), "localhost:0");
    var moduleB = new GossipModule("shop", tls.peer("Org1MSP", 1), "localhost:0");
    var received = new CompletableFuture<Bytes>();
    try (var a = start(moduleA, crypto);
        var b =
            start(
                moduleB.bootstrap(a.selfMembershipInfo().externalEndpoint().text()),
                new KeyListCrypto(identity(second), second.getPrivate(), list))) {
      var log = a.follow(channel, new InMemoryChannelStore(), (_, _) -> {});
      b.follow(
          channel,
          new InMemoryChannelStore(),
          (_, block) -> received.complete(KeyListCrypto.dataOf(block)));

      log.publish(1, crypto.newBlock(CHANNEL, 1, Bytes.utf8("hello")));

      assertThat(received).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(Bytes.utf8("hello"));
    }
  }

  private static GossipService start(GossipModule module, KeyListCrypto crypto) {
    module.settings(NodeSettings.defaults().faster(10));
    return module.start(
        binder -> binder.bind(CryptoAdapter.class).toInstance(CryptoAdapter.of(crypto)));
  }
}
