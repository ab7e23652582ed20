// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.routing.DisseminationStrategy;
import dev.hearsay.domain.routing.OutgoingMessage;
import dev.hearsay.domain.routing.PeerMessage;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.domain.routing.PushingNode;
import dev.hearsay.domain.routing.StrategyProvider;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * {@link DisseminationStrategyContract} accepts the built-in strategies and detects faulty ones.
 */
class DisseminationStrategyContractTest {
  private static final NetworkMember STRANGER =
      new NetworkMember(
          PkiId.NONE, Endpoint.NONE, Endpoint.NONE, Bytes.EMPTY, Envelope.unsigned(Bytes.EMPTY));

  @Nested
  class WithFabricPush extends Contract {
    WithFabricPush() {
      super(builtIn("fabric-push"));
    }
  }

  @Nested
  class WithFlood extends Contract {
    WithFlood() {
      super(builtIn("flood"));
    }
  }

  @Nested
  class WithPrefixTree extends Contract {
    WithPrefixTree() {
      super(builtIn("prefix-tree"));
    }
  }

  private static StrategyProvider builtIn(String name) {
    return PushSettings.defaults().withStrategy(name).strategyProvider();
  }

  /** A bug and the contract test that finds it. */
  enum Bug {
    SENDS_A_BLOCK_BACK(
        DisseminationStrategyContract::blocksGoToEligibleMembersOnceAndNotBackToTheirSender),
    SENDS_A_BLOCK_TWICE(
        DisseminationStrategyContract::blocksGoToEligibleMembersOnceAndNotBackToTheirSender),
    SPARES_ONLY_THE_FIRST_SENDER(DisseminationStrategyContract::batchCanMixBlocksFromManyPeers),
    SENDS_TO_A_STRANGER(DisseminationStrategyContract::nothingIsSentWithoutEligibleMembers),
    SHARES_A_COUNTER_BETWEEN_NODES(
        DisseminationStrategyContract::sameRandomNumbersSelectTheSameRecipients),
    PUSHES_ALTHOUGH_IT_IS_OFF(
        DisseminationStrategyContract::nothingIsPushedIfTheSettingsDisablePush);

    @SuppressWarnings("ImmutableEnumChecker") // The method references have no state.
    private final Consumer<DisseminationStrategyContract> test;

    Bug(Consumer<DisseminationStrategyContract> test) {
      this.test = test;
    }
  }

  @ParameterizedTest
  @EnumSource
  void contractFindsTheBug(Bug bug) {
    Contract contract = new Contract(new Buggy(bug, new AtomicInteger()));

    assertThatThrownBy(() -> bug.test.accept(contract)).isInstanceOf(AssertionError.class);
  }

  /** A strategy that all nodes share. It ignores its settings and its random numbers. */
  private record Buggy(Bug bug, AtomicInteger calls)
      implements StrategyProvider, DisseminationStrategy {
    @Override
    public String name() {
      return "buggy";
    }

    @Override
    public DisseminationStrategy create(PushingNode node) {
      return this;
    }

    @Override
    public EmitterSettings batching() {
      return EmitterSettings.defaults();
    }

    @Override
    public List<PeerMessage> selectTargets(
        List<OutgoingMessage> blocks, List<NetworkMember> eligible, Randomness randomness) {
      OutgoingMessage first = blocks.getFirst();
      return switch (bug) {
        case SENDS_A_BLOCK_BACK -> copies(first, eligible);
        case SENDS_A_BLOCK_TWICE ->
            Stream.of(first, first).flatMap(block -> block.copiesFor(eligible).stream()).toList();
        case SPARES_ONLY_THE_FIRST_SENDER ->
            blocks.stream()
                .flatMap(block -> copies(block, eligible).stream())
                .filter(copy -> !copy.target().pkiId().equals(first.from()))
                .toList();
        case SENDS_TO_A_STRANGER -> copies(first, List.of(STRANGER));
        case SHARES_A_COUNTER_BETWEEN_NODES ->
            copies(first, List.of(eligible.get(calls.getAndIncrement() % 7)));
        case PUSHES_ALTHOUGH_IT_IS_OFF -> List.of();
      };
    }

    private static List<PeerMessage> copies(OutgoingMessage block, List<NetworkMember> targets) {
      return targets.stream().map(target -> new PeerMessage(target, block.signed())).toList();
    }
  }

  static class Contract extends DisseminationStrategyContract {
    private final StrategyProvider strategies;

    Contract(StrategyProvider strategies) {
      this.strategies = strategies;
    }

    @Override
    protected StrategyProvider strategies() {
      return strategies;
    }
  }
}
