// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.crypto.algorithm.MlDsa;
import dev.hearsay.crypto.algorithm.Sm2;
import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Networks whose members and orderers sign with an algorithm that Fabric does not have. */
@Timeout(300)
class OwnAlgorithmTest {
  @TempDir private Path folder;

  static Stream<SignatureAlgorithm> algorithms() {
    return Stream.of(new Sm2().algorithm(), new MlDsa().algorithm());
  }

  @ParameterizedTest
  @MethodSource("algorithms")
  @Tag("slow")
  void nodesExchangeBlocksAndContinueAfterARestart(SignatureAlgorithm algorithm)
      throws InterruptedException {
    SampleChannel network = SampleChannel.create(folder, algorithm);
    BlockMaker orderer = network.orderer();
    BlockingQueue<Long> received = new LinkedBlockingQueue<>();
    Path log = folder.resolve("blocks.log");
    try (EmbeddedNode first =
        network.first().algorithm(algorithm).channel(network.genesis()).start()) {
      for (int run = 0; run < 2; run++) {
        try (EmbeddedNode second =
            network
                .second(first)
                .algorithm(algorithm)
                .channel(network.genesis(), log, block -> received.add(block.number()))
                .start()) {
          first.publish(orderer.next("a payload").serialized());

          assertThat(received.take()).isEqualTo(run + 1);
          assertThat(second.termination().toCompletableFuture()).isNotDone();
        }
      }
    }
    assertThat(received).isEmpty();
  }

  @Test
  void nodeThatDoesNotKnowTheAlgorithmNamesTheKeyAndTheSetting() {
    SampleChannel network = SampleChannel.create(folder, new Sm2().algorithm());
    NodeBuilder node = network.first();

    assertThatThrownBy(node::start)
        .isInstanceOf(CryptoConfigurationException.class)
        .hasMessageContaining("cacerts")
        .hasMessageContaining(
            "its key on the curve sm2p256v1 is not supported; the supported keys are P-224, P-256")
        .hasMessageContaining("hearsay.crypto");
  }

  @Test
  void nodeWithAnotherUserIdSaysSo() {
    SampleChannel network = SampleChannel.create(folder, new Sm2().algorithm());
    NodeBuilder node = network.first().algorithm(Sm2.withUserId("another"));

    assertThatThrownBy(node::start)
        .isInstanceOf(CryptoConfigurationException.class)
        .hasMessageContaining("cacerts")
        .hasMessageContaining("such as the SM2 user ID");
  }

  @Test
  void certificateOfAnIdentityIsNotForTls() {
    SampleChannel network = SampleChannel.create(folder, new Sm2().algorithm());
    Path msp = network.peer(0).resolve("msp");
    Path certificate = msp.resolve("signcerts/peer0.org1-cert.pem");
    NodeBuilder node =
        network
            .first()
            .algorithm(new Sm2().algorithm())
            .tls(certificate, msp.resolve("keystore/priv_sk"), certificate);

    assertThatThrownBy(node::start)
        .hasMessageContaining(certificate.toString())
        .hasMessageContaining("has a key on a curve that TLS does not support")
        .hasMessageContaining("P-256, P-384, or RSA");
  }
}
