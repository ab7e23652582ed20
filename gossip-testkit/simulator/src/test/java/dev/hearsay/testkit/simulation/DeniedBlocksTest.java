// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.SimulatedChannel.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.ServiceSettings;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.RequiredBlocks;
import dev.hearsay.domain.message.Content.RemoteStateResponse;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer may deny a block that it has, because a read failed or its store has a hole. */
class DeniedBlocksTest {

  private static final int LAST = 300;

  /** Returns whether a store works. It fails for a while, starting with the given request. */
  private static BooleanSupplier outage(LateJoiner late, int firstRequest, Duration length) {
    return () ->
        late.requests.size() <= firstRequest
            || late.simulation
                    .elapsed()
                    .minus(late.requests.get(firstRequest).at())
                    .compareTo(length)
                >= 0;
  }

  @ParameterizedTest
  @CsvSource({"1, false", "1, true", "4, false", "20, true", "100, false", "600, false"})
  void stalledNodeResumesSoonAfterTheStoreRecovers(int seconds, boolean isForeign) {
    LateJoiner late = new LateJoiner(seconds, 1, isForeign);
    late.node.command(new Command.RequireEveryBlock(CHANNEL, true));
    BooleanSupplier works = outage(late, 0, Duration.ofSeconds(seconds));
    late.serve(late.peers.getFirst(), LAST, 100, _ -> works.getAsBoolean());
    late.await(10, () -> !late.requests.isEmpty());

    late.await(seconds + Math.min(seconds + 2, 50), () -> late.height > 1);

    late.await(5, () -> late.height > LAST);
  }

  @Test
  void intervalsGrowToAboutAMinuteAndTheSearchIsNotRepeated() {
    LateJoiner late = new LateJoiner(1, 1, false);
    late.node.command(new Command.RequireEveryBlock(CHANNEL, true));
    late.serve(late.peers.getFirst(), LAST, 100, number -> number >= 200);
    late.simulation.run(Duration.ofMinutes(2));
    late.requests.clear();

    late.simulation.run(Duration.ofMinutes(4));

    assertThat(late.requests)
        .map(request -> request.range().first())
        .containsOnly(1L, 199L)
        .hasSizeBetween(8, 10);
  }

  @Test
  void silentPeersDoNotHideAPeerThatHasRecovered() {
    LateJoiner late = new LateJoiner(1, 5, false);
    late.node.command(new Command.RequireEveryBlock(CHANNEL, true));
    SimulatedNode holder = late.peers.getFirst();
    late.serve(
        holder, LAST, 100, _ -> late.requests.stream().anyMatch(to -> !to.peer().equals(holder)));
    late.await(10, () -> !late.requests.isEmpty());
    for (SimulatedNode silent : late.peers.subList(1, 5)) {
      late.serve(silent, LAST, 100, _ -> true);
      silent.discardOutbound(
          sent -> late.simulation.decode(sent).content() instanceof RemoteStateResponse);
    }

    late.await(20, () -> late.height > 1);
  }

  @ParameterizedTest
  @CsvSource({"1, false", "1, true", "120, false", "120, true"})
  void shortOutageAtAnyPointOfTheSearchSkipsNoStoredBlock(long first, boolean isFull) {
    for (int failing = 0; failing < 10; failing++) {
      ServiceSettings service =
          ServiceSettings.defaults().withUnread(new Load(isFull ? 2 : 1_000, 1 << 20));
      LateJoiner late = new LateJoiner(failing, 1, false, NodeSettings.defaults().with(service));
      SimulatedNode peer = late.peers.getFirst();
      BooleanSupplier works = outage(late, failing, Duration.ofSeconds(2));
      late.serve(peer, LAST, 100, number -> number >= first && works.getAsBoolean());
      late.await(10, () -> !late.requests.isEmpty());
      LongStream.rangeClosed(LAST - 2, LAST).forEach(number -> late.channel.publish(peer, number));

      late.await(30, () -> !late.skipped.isEmpty() || late.height > LAST);

      assertThat(late.skipped)
          .as("outage from request %s on", failing)
          .isEqualTo(first == 1 ? List.of() : List.of(new BlockRange(1, first)));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void requiredBlockBelowAHoleIsFound(boolean isForeign) {
    for (long required : new long[] {2, 20, 77, 151, 249, 289}) {
      LateJoiner late = new LateJoiner(required, 1 + (int) required % 3, isForeign);
      late.node.command(new Command.RequireEveryBlock(CHANNEL, new RequiredBlocks(required, true)));
      for (SimulatedNode peer : late.peers) {
        late.serve(peer, LAST, 100, number -> number == required || number > 290);
      }

      late.await(10, () -> late.delivered.contains(required));

      late.await(20, () -> !late.skipped.isEmpty());
      assertThat(late.skipped).containsExactly(new BlockRange(1, required));
    }
  }
}
