// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.connection.Reachable;
import dev.hearsay.domain.testing.TestIdentities;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RelaySelectorTest {

  private final List<Reachable> members =
      Stream.of("a", "b", "c", "d").<Reachable>map(TestIdentities::member).toList();
  private final Reachable bad = members.getFirst();
  private final RelaySelector choice = new RelaySelector();

  private int blocksUntilBadRelaysAgain() {
    int skipped = 0;
    while (!choice.next(members).contains(bad)) {
      skipped++;
    }
    return skipped;
  }

  private int failAndCountSkippedBlocks() {
    choice.failed(bad.pkiId(), choice.turn(), 2);
    return blocksUntilBadRelaysAgain();
  }

  @Test
  void relayThatKeepsFailingIsSkippedLongerUpToALimit() {
    choice.next(members);

    assertThat(IntStream.range(0, 5).map(failure -> failAndCountSkippedBlocks()))
        .containsExactly(2, 8, 32, 128, 128);
  }

  @Test
  void relayThatHasWorkedForAWhileStartsOver() {
    choice.next(members);
    failAndCountSkippedBlocks();
    choice.next(members);
    choice.next(members);

    assertThat(failAndCountSkippedBlocks()).isEqualTo(2);
  }

  @Test
  void failuresInBlocksThatWereInFlightTogetherCountOnce() {
    choice.next(members);
    choice.next(members);

    choice.failed(bad.pkiId(), 1, 2);
    choice.failed(bad.pkiId(), 2, 2);

    assertThat(blocksUntilBadRelaysAgain()).isEqualTo(2);
  }

  @Test
  void suspensionAndProbationGrowWithTheNumberOfBlocksInFlight() {
    choice.next(members);
    choice.failed(bad.pkiId(), choice.turn(), 20);
    assertThat(blocksUntilBadRelaysAgain()).isEqualTo(20);

    IntStream.range(1, 20).forEach(block -> choice.next(members));
    choice.failed(bad.pkiId(), choice.turn(), 20);

    assertThat(blocksUntilBadRelaysAgain()).isEqualTo(80);
  }

  @Test
  void allMembersRelayIfMostHaveFailed() {
    choice.next(members);
    members.subList(0, 2).forEach(member -> choice.failed(member.pkiId(), 1, 2));
    assertThat(choice.next(members)).hasSize(2);

    choice.failed(members.get(2).pkiId(), 2, 2);

    assertThat(choice.next(members)).containsExactlyInAnyOrderElementsOf(members);
  }
}
