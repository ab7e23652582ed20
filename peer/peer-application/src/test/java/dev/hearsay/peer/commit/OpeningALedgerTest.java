// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.application.commit.LedgerStore;
import dev.hearsay.domain.port.Ledger;
import dev.hearsay.peer.NoLedger;
import dev.hearsay.peer.testing.Chain;
import dev.hearsay.peer.testing.ChannelFixture;
import dev.hearsay.peer.testing.MemoryLedger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which ledger a channel ends up with, and what its committer says about that ledger. */
class OpeningALedgerTest extends ChannelFixture {
  private static final Chain CHAIN = Chain.of("C..C.");

  private final SetupException unusable = new SetupException("planted");
  private final List<SetupException> replaced = new ArrayList<>();

  private void useStore(Supplier<Ledger> first, Ledger replacement) {
    store =
        new LedgerStore() {
          @Override
          public Ledger open(JoinBlock channel) {
            return first.get();
          }

          @Override
          public Ledger replace(JoinBlock channel, SetupException failure) {
            replaced.add(failure);
            return replacement;
          }
        };
  }

  private void failToReadBlock2With(RuntimeException failure) {
    ledger.store(CHAIN, 0, 1, 2);
    ledger.failsToRead =
        number -> {
          if (number == 2) {
            throw failure;
          }
          return false;
        };
  }

  @Test
  void ledgerThatCannotBeOpenedIsReplaced() {
    useStore(
        () -> {
          throw unusable;
        },
        new NoLedger("the disk is read-only"));

    Committer committer = join(CHAIN, 0).committer();

    assertThat(replaced).containsExactly(unusable);
    assertThat(committer.storageProblem()).isEqualTo("the disk is read-only");
  }

  @Test
  void ledgerThatTurnsOutToBeUnusableIsClosedAndReplaced() {
    failToReadBlock2With(unusable);
    MemoryLedger replacement = new MemoryLedger();
    replacement.store(CHAIN, 0);
    useStore(() -> ledger, replacement);

    join(CHAIN, 0);
    deliver(CHAIN, 1);

    assertThat(replaced).containsExactly(unusable);
    assertThat(ledger.closes).isOne();
    assertThat(replacement.height()).isEqualTo(2);
    assertThat(replacement.closes).isZero();
  }

  @Test
  void unusableReplacementIsClosedAndNotReplacedAgain() {
    failToReadBlock2With(unusable);
    useStore(() -> ledger, ledger);

    assertThatThrownBy(() -> join(CHAIN, 0)).isSameAs(unusable);
    assertThat(replaced).hasSize(1);
    assertThat(ledger.closes).isEqualTo(2);
  }

  @Test
  void ledgerOfAnotherChainIsClosedButNotReplaced() {
    ledger.store(new Chain("fork", CHAIN.kinds()), 0, 1);
    useStore(() -> ledger, new MemoryLedger());

    assertThatThrownBy(() -> join(CHAIN, 0)).isInstanceOf(ForeignChainException.class);
    assertThat(replaced).isEmpty();
    assertThat(ledger.closes).isOne();
  }

  @Test
  void unexpectedFailureReplacesNothing() {
    failToReadBlock2With(new IllegalStateException("planted"));
    useStore(() -> ledger, new MemoryLedger());

    assertThatThrownBy(() -> join(CHAIN, 0)).isInstanceOf(IllegalStateException.class);
    assertThat(replaced).isEmpty();
    assertThat(ledger.closes).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "the disk is read-only"})
  void channelWithoutALedgerAdvancesButHasNoBlocks(String problem) {
    store = channel -> new NoLedger(problem);
    Committer committer = join(CHAIN, 3).committer();
    assertThat(committer.isNew()).isFalse();

    deliver(CHAIN, 4);

    assertThat(committer.height()).isEqualTo(5);
    assertThat(committer.isStored()).isFalse();
    assertThat(committer.storageProblem()).isEqualTo(problem);
    assertThat(committer.firstStored()).isEmpty();
    assertThat(gossip.served()).isEmpty();
  }

  @Test
  void storedLedgerIsNewUntilItHasABlockAfterTheJoinBlock() {
    Committer committer = join(CHAIN, 3).committer();
    assertThat(committer.isNew()).isTrue();

    deliver(CHAIN, 4);

    assertThat(committer.isNew()).isFalse();
    assertThat(committer.isStored()).isTrue();
    assertThat(committer.storageProblem()).isEmpty();
    assertThat(committer.firstStored()).hasValue(3);
  }
}
