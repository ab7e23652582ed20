// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.commit.CommitPorts;
import dev.hearsay.application.commit.CommitWarning;
import dev.hearsay.application.commit.Committer;
import dev.hearsay.application.commit.Committer.ChannelChange;
import dev.hearsay.application.commit.Committer.ValidatedBlock;
import dev.hearsay.application.commit.LedgerWriteException;
import dev.hearsay.application.ledger.RefusedBlockException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.testkit.commit.OrderedChain.Kind;
import dev.hearsay.testkit.commit.SimulatedDisk.Failure;
import dev.hearsay.testkit.crypto.KeylessAuthority;
import dev.hearsay.testkit.crypto.KeylessBlockFormat;
import dev.hearsay.testkit.crypto.KeylessCrypto;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The production committer on keyless blocks, for a node of the last organization. */
final class CommitterTest {

  private static final OrgId ORG1 = new OrgId("Org1MSP");
  private static final OrgId ORG2 = new OrgId("Org2MSP");

  private final KeylessAuthority authority = new KeylessAuthority("commits");
  private final OrderedChain chain =
      new OrderedChain(
          authority,
          ChannelId.of("mychannel"),
          new TreeMap<>(
              Map.of(
                  ORG1,
                  List.of(Endpoint.of("one", 7051)),
                  ORG2,
                  List.of(Endpoint.of("two", 7051)))));
  private final KeylessCrypto crypto =
      new KeylessCrypto(authority, authority.newIdentity(ORG2, "peer0", Instant.MAX), List.of());
  private final SimulatedDisk disk = new SimulatedDisk(block(0));
  private final List<CommitWarning> warnings = new ArrayList<>();
  private final Committer committer =
      Committer.open(
          chain.joinBlock(0),
          new CommitPorts(crypto, new KeylessBlockFormat(), start -> disk),
          warnings::add);

  CommitterTest() {
    committer.attach(crypto, List.of());
    crypto.accept(committer.config());
  }

  @Test
  void blockThatDidNotFitIsStoredAtRecovery() {
    failSecondAppend(Failure.APPEND);

    committer.recover();

    assertThat(disk.durableHeight()).isEqualTo(3);
    assertThat(committer.position().height()).isEqualTo(3);
  }

  @Test
  void recoveryLeavesNoGapIfTheFailedAppendLostEarlierBlocks() {
    failSecondAppend(Failure.APPEND_WITH_LOSS);

    committer.recover();

    assertThat(disk.height()).isEqualTo(1);
    assertThat(committer.position().height()).isEqualTo(1);
  }

  @Test
  void removedNodeLeavesOnlyOnceIfMoreUpdatesHaveArrived() {
    assertThat(commit(Kind.REMOVED_ORGANIZATION)).isEqualTo(new ChannelChange.Leave());
    assertThat(commit(Kind.ANCHOR_PEERS)).isEqualTo(new ChannelChange.None());

    assertThat(warnings).containsExactly(new CommitWarning.Removed(1, ORG2));
  }

  @Test
  void invalidTransactionIsStoredAndIgnored() {
    assertThat(commit(Kind.INVALID_TRANSACTION)).isEqualTo(new ChannelChange.None());

    assertThat(disk.height()).isEqualTo(2);
    assertThat(committer.config().sequence()).isZero();
    assertThat(warnings).singleElement().isInstanceOf(CommitWarning.Ignored.class);
  }

  @Test
  void updateWithoutAdministratorsIsRefused() {
    assertThatThrownBy(() -> commit(Kind.UNAUTHORIZED_UPDATE))
        .isInstanceOf(RefusedBlockException.class)
        .hasMessageContaining("/Channel/Application/Admins");
  }

  @Test
  void skippedConfigurationIsFoundEvenIfABackfilledBlockHidesIt() {
    for (Kind kind :
        List.of(Kind.GUEST_ORGANIZATION, Kind.TRANSACTIONS, Kind.ANCHOR_PEERS, Kind.TRANSACTIONS)) {
      chain.add(kind, 10);
    }
    committer.commit(committer.validate(4, block(4)));
    Bytes referringToGenesis =
        authority.newOrderedBlock(
            chain.channel(), 2, block(1), new OrgId("AnyMSP"), 0, Bytes.EMPTY);
    disk.prepend(3, block(3));
    disk.prepend(2, referringToGenesis);
    disk.prepend(1, block(1));

    assertThat(committer.adoptMissedConfigurations())
        .isEqualTo(new ChannelChange.Reconfigure(chain.configurations().lastEntry().getValue()));
  }

  @Test
  void skippedConfigurationIsNotAdoptedBeforeItIsBackfilled() {
    chain.add(Kind.GUEST_ORGANIZATION, 10);
    chain.add(Kind.TRANSACTIONS, 10);
    committer.commit(committer.validate(2, block(2)));

    assertThat(committer.adoptMissedConfigurations()).isEqualTo(new ChannelChange.None());

    disk.prepend(1, block(1));
    assertThat(committer.adoptMissedConfigurations()).isInstanceOf(ChannelChange.Reconfigure.class);
  }

  private void failSecondAppend(Failure failure) {
    Runnable free = disk.fill(failure, 1, () -> {});
    commit(Kind.TRANSACTIONS);
    assertThatThrownBy(() -> commit(Kind.TRANSACTIONS)).isInstanceOf(LedgerWriteException.class);
    free.run();
  }

  private ChannelChange commit(Kind kind) {
    chain.add(kind, 10);
    ValidatedBlock validated = committer.validate(chain.newest(), block(chain.newest()));
    committer.commit(validated);
    return validated.change();
  }

  private Bytes block(long number) {
    return chain.block(number).orElseThrow();
  }
}
