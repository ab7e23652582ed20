// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.follower.CommitTarget;
import dev.hearsay.application.judge.CommitWarning;
import dev.hearsay.application.service.ServiceGossip;
import dev.hearsay.bootstrap.configuration.DataDirectory;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.configupdate.ConfigDecision;
import dev.hearsay.domain.configupdate.ConfigUpdateValidator;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.BackfillableLedger;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.BlockVerifier;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.fixtures.StubbedNode;
import dev.hearsay.ledger.peer.BlockLogDirectory;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.peer.commit.CommitListener;
import dev.hearsay.peer.commit.CommitPorts;
import dev.hearsay.peer.commit.Committer;
import dev.hearsay.wire.config.FabricBlockFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens ledgers that release 37434f7f verified and wrote. Their orderer and administrator has the
 * subject {@code O=Other}, although a critical constraint of the CA permits only {@code O=Shop}.
 * The certificates are valid from 2020 to 9999.
 *
 * <p>Both channels have blocks 0 to 5, with configuration updates in blocks 2 and 4. In "whole",
 * block 1 has zeros as its previous hash, so only its signature ties it to the genesis block. In
 * "backfilled", blocks 0 to 3 were backfilled, and their signatures await the audit.
 */
class ForbiddenSignerTest {
  private final BlockFormat format = new FabricBlockFormat();

  @TempDir private Path data;
  private CryptoAdapter crypto;
  private BlockLogDirectory ledgers;

  @BeforeEach
  void unpack(@TempDir Path keys) throws IOException {
    StoredDataTest.unpack("forbidden-signer-37434f7f.zip", data);
    crypto = new SampleNetwork(keys, 1).crypto();
    ledgers = new BlockLogDirectory(DataDirectory.ledgers(data), crypto, format);
  }

  @ParameterizedTest
  @CsvSource({"whole, 0", "backfilled, 4"})
  void ledgerIsOpenedReplayedAndServed(String channel, long firstVerified) {
    List<CommitWarning> warnings = new ArrayList<>();
    List<Long> replayed = new ArrayList<>();
    CommitListener listener =
        new CommitListener.Ignoring() {
          @Override
          public void committed(BlockSummary block, Bytes hash, int bytes) {
            replayed.add(block.number());
          }
        };
    JoinBlock genesis = genesis(channel);

    try (Committer committer = open(genesis, ledgers, warnings)) {
      CommitTarget served = attach(committer, genesis);

      assertThat(served.height()).isEqualTo(6);
      assertThat(committer.config().sequence()).isEqualTo(genesis.config().sequence() + 2);
      for (long number = firstVerified; number < 6; number++) {
        committer.replay(number, listener);
        assertThat(replayed).endsWith(number);
        assertThat(served.read(number)).isPresent();
      }
      assertThat(warnings).isEmpty();
    }
  }

  @Test
  void backfilledBlockPassesTheAudit() {
    JoinBlock genesis = genesis("backfilled");
    BlockVerifier audit =
        LedgerCrypto.of(crypto.service()).verifierOf(genesis.config()).orElseThrow();

    assertThat(audit.verifyBlock(genesis.channel(), 1, block(genesis, 1)))
        .isInstanceOf(BlockVerdict.Valid.class);
  }

  @Test
  void sameSignerIsRefusedInNewBlocksAndUpdates() {
    JoinBlock genesis = genesis("backfilled");
    Bytes update = block(genesis, 2);
    crypto.channels().accept(genesis.config());

    assertRefused(genesis, update);
    assertThat(
            new ConfigUpdateValidator(format, LedgerCrypto.of(crypto.service()))
                .validate(genesis.block(), update))
        .containsInstanceOf(ConfigDecision.Ignored.class);
  }

  @Test
  void onlyBlocksUpToALaterJoinBlockCountAsHistory() {
    JoinBlock genesis = genesis("backfilled");
    Bytes update = block(genesis, 2);
    crypto.channels().accept(genesis.config());

    LedgerCrypto.of(crypto.service()).verifyPast(genesis.config(), 2);
    assertThat(crypto.service().verifyBlock(genesis.channel(), 2, update))
        .isInstanceOf(BlockVerdict.Valid.class);
    LedgerCrypto.of(crypto.service()).verifyPast(genesis.config(), 1);
    assertRefused(genesis, update);
    LedgerCrypto.of(crypto.service()).verifyPast(genesis.config(), BlockNumbers.HIGHEST);
    assertRefused(genesis, update);
  }

  @Test
  void updateThatTheRunningNodeIgnoredIsStillIgnoredAfterARestart(@TempDir Path empty) {
    JoinBlock genesis = genesis("backfilled");
    BlockLogDirectory fresh = new BlockLogDirectory(empty, crypto, format);
    List<Bytes> blocks = List.of(block(genesis, 1), block(genesis, 2), block(genesis, 3));
    List<CommitWarning> warnings = new ArrayList<>();
    try (Committer running = open(genesis, fresh, warnings)) {
      CommitTarget target = attach(running, genesis);
      crypto.channels().accept(genesis.config());
      for (Bytes block : blocks) {
        ((CommitTarget.Ready) target.prepare(target.height(), block)).append().run();
      }
      target.force();
    }
    crypto.channels().forget(genesis.channel());

    assertThat(warnings).singleElement().isInstanceOf(CommitWarning.Ignored.class);
    assertThat(updatesAfterRestart(genesis, fresh)).isZero();
  }

  @Test
  void updateThatAnEarlierReleaseAdoptedStaysInEffectButALaterOneIsIgnored(@TempDir Path empty) {
    JoinBlock genesis = genesis("backfilled");
    BlockLogDirectory mixed = new BlockLogDirectory(empty, crypto, format);
    try (Ledger ledger = mixed.open(genesis)) {
      for (long number = 1; number < 4; number++) {
        ledger.append(number, block(genesis, number), /* configures= */ number == 2);
      }
      ledger.appendInvalidConfiguration(4, block(genesis, 4));
      ledger.force();
    }

    assertThat(updatesAfterRestart(genesis, mixed)).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void backfilledUpdatesTakeEffect(boolean isAudited, @TempDir Path empty) {
    JoinBlock genesis = genesis("backfilled");
    BlockLogDirectory backfilled = new BlockLogDirectory(empty, crypto, format);
    try (BackfillableLedger ledger = (BackfillableLedger) backfilled.open(genesis)) {
      ledger.append(5, block(genesis, 5), /* configures= */ false);
      ledger.force();
      for (long number = 4; number >= 0; number--) {
        assertThat(ledger.prepend(number, block(genesis, number))).isTrue();
      }
      ledger.markVerified(isAudited ? 0 : 5);
    }

    assertThat(updatesAfterRestart(genesis, backfilled)).isEqualTo(2);
  }

  private long updatesAfterRestart(JoinBlock genesis, BlockLogDirectory directory) {
    try (Committer restarted = open(genesis, directory, new ArrayList<>())) {
      attach(restarted, genesis);
      return restarted.config().sequence() - genesis.config().sequence();
    }
  }

  private Committer open(
      JoinBlock genesis, BlockLogDirectory directory, List<CommitWarning> warnings) {
    return Committer.open(
        genesis, new CommitPorts(crypto.service(), format, directory), warnings::add);
  }

  private CommitTarget attach(Committer committer, JoinBlock genesis) {
    var node = new ServiceGossip(StubbedNode.unused(), genesis.channel());
    return committer.attach(node, crypto.service(), List.of());
  }

  private void assertRefused(JoinBlock genesis, Bytes second) {
    assertThat(crypto.service().verifyBlock(genesis.channel(), 2, second))
        .isInstanceOfSatisfying(
            BlockVerdict.Refused.class,
            refused -> assertThat(refused.detail()).contains("name constraints"));
  }

  private JoinBlock genesis(String channel) {
    return ChannelFile.load(
        DataDirectory.channels(data).resolve(channel + ".block"), SignatureProvider::hashNamed);
  }

  private Bytes block(JoinBlock genesis, long number) {
    try (Ledger ledger = ledgers.open(genesis)) {
      return ledger.read(number).orElseThrow();
    }
  }
}
