// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import static dev.hearsay.testkit.examples.ed25519.Ed25519TestNetwork.NOW;
import static dev.hearsay.testkit.examples.ed25519.Ed25519TestNetwork.ORG1;
import static dev.hearsay.testkit.examples.ed25519.Ed25519TestNetwork.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.LedgerCrypto;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class Ed25519MessageCryptoServiceTest extends MessageCryptoServiceContract {

  private final Ed25519TestNetwork network;
  private final World world;
  private final Bytes nextBlock;

  Ed25519MessageCryptoServiceTest(@TempDir Path folder) {
    network = new Ed25519TestNetwork(folder);
    Instant expiredAt = NOW.minusSeconds(60);
    world =
        new World(
            network.nodeInChannel(ORG1, 0, CHANNEL),
            network.nodeInChannel(ORG1, 1, CHANNEL),
            network.nodeInChannel(ORG2, 0, CHANNEL),
            network.untrustedIdentity(),
            network.revokedIdentity(),
            network.expiredIdentity(expiredAt),
            expiredAt,
            network.forgedIdentity(),
            network.block(CHANNEL, BLOCK_NUMBER));
    nextBlock = network.block(CHANNEL, BLOCK_NUMBER + 1);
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
    SigningIdentity admin = network.admin(ORG1);
    Bytes data = Bytes.utf8("an update");
    return Optional.of(new SignedData(admin.identity().identity(), data, admin.key().sign(data)));
  }

  @Override
  protected Optional<ChannelConfig> configurationWithOtherMembers() {
    List<ChannelConfig.Organization> org1 = List.of(network.organization(ORG1));
    return Optional.of(new ChannelConfig(CHANNEL, 0, org1, org1));
  }

  @Test
  void verifierOfAcceptsOnlyTheOrderersOfItsConfiguration() {
    ChannelConfig signing =
        new ChannelConfig(
            CHANNEL,
            0,
            List.of(network.organization(ORG1)),
            List.of(network.organization(Ed25519TestNetwork.ORDERER_ORG)));

    assertThat(verdictUnder(signing)).isInstanceOf(BlockVerdict.Valid.class);
    assertThat(verdictUnder(configurationWithOtherMembers().orElseThrow()))
        .isInstanceOf(BlockVerdict.Refused.class);
  }

  private BlockVerdict verdictUnder(ChannelConfig config) {
    return LedgerCrypto.of(world.own())
        .verifierOf(config)
        .orElseThrow()
        .verifyBlock(CHANNEL, BLOCK_NUMBER, world.block());
  }

  @Override
  protected World world() {
    return world;
  }
}
