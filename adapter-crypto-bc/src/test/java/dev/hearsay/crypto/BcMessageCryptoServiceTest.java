// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.crypto.algorithm.MlDsa;
import dev.hearsay.crypto.algorithm.Sm2;
import dev.hearsay.crypto.fixture.TestNetworks;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.testkit.contracts.MessageCryptoServiceContract;
import dev.hearsay.wire.common.Block;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs the contract with each key algorithm. */
final class BcMessageCryptoServiceTest {

  @Nested
  final class OnP256 extends Contract {
    OnP256(@TempDir Path folder) {
      super(folder, KeyAlgorithm.P256);
    }
  }

  @Nested
  final class OnP384 extends Contract {
    OnP384(@TempDir Path folder) {
      super(folder, KeyAlgorithm.P384);
    }
  }

  @Nested
  final class OnEd25519 extends Contract {
    OnEd25519(@TempDir Path folder) {
      super(folder, KeyAlgorithm.ED25519);
    }
  }

  @Nested
  final class WithSm2 extends Contract {
    WithSm2(@TempDir Path folder) {
      super(new CryptoTestNetwork(folder, Sm2.withUserId("")));
    }
  }

  @Nested
  final class WithMlDsa extends Contract {
    WithMlDsa(@TempDir Path folder) {
      super(new CryptoTestNetwork(folder, new MlDsa().algorithm()));
    }
  }

  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  abstract static class Contract extends MessageCryptoServiceContract {

    private static final Instant EARLIER = TestNetworks.NOW.minusSeconds(60);

    private final CryptoTestNetwork network;
    private final World world;
    private final Bytes nextBlock;

    Contract(Path folder, KeyAlgorithm algorithm) {
      this(new CryptoTestNetwork(folder, algorithm));
    }

    Contract(CryptoTestNetwork network) {
      this.network = network;
      world =
          new World(
              network.node(network.org1(), 0, CHANNEL).service(),
              network.node(network.org1(), 1, CHANNEL).service(),
              network.node(network.org2(), 0, CHANNEL).service(),
              network.identityOfOrg3(),
              network.revoked(),
              network.expired(EARLIER),
              EARLIER,
              network.forged(),
              network.block(CHANNEL, BLOCK_NUMBER));
      nextBlock = network.blockAfter(CHANNEL, BLOCK_NUMBER, world.block());
    }

    @Override
    protected Optional<Bytes> nextBlock() {
      return Optional.of(nextBlock);
    }

    @Override
    protected Optional<SignedData> signatureOfRevokedMember() {
      return Optional.empty();
    }

    @Override
    protected Optional<Bytes> blockWithoutData() {
      try {
        Block header = Block.parseFrom(world.block().toArray()).toBuilder().clearData().build();
        return Optional.of(Bytes.wrap(header.toByteArray()));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    protected Optional<SignedData> signatureOfAdministrator() {
      SigningIdentity admin = network.adminOfOrg1();
      Bytes data = Bytes.utf8("an update");
      return Optional.of(new SignedData(admin.identity().identity(), data, admin.key().sign(data)));
    }

    @Override
    protected Optional<ChannelConfig> configurationWithOtherMembers() {
      List<ChannelConfig.Organization> org1 = List.of(CryptoTestNetwork.inChannel(network.org1()));
      return Optional.of(new ChannelConfig(CHANNEL, 0, org1, org1));
    }

    @Override
    protected World world() {
      return world;
    }

    @Test
    void blocksAreSignedWithWhateverANodeSignsWith() {
      Bytes block = network.blockOfNode(CHANNEL);

      assertThat(world.own().verifyBlock(CHANNEL, 1, block)).isEqualTo(new BlockVerdict.Valid());
    }

    @Test
    void peerIsCalledByTheCommonNameInItsCertificate() {
      PkiId peer = world.colleague().self().pkiId();
      var _ = world.own().validate(world.colleague().self().identity());

      assertThat(world.own().nameOf(peer)).contains("peer1.org1");
    }
  }
}
