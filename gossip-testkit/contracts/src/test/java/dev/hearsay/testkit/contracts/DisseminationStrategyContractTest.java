// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.emitter.EmitterSettings;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.routing.DisseminationStrategy;
import dev.hearsay.domain.routing.OutgoingMessage;
import dev.hearsay.domain.routing.PeerMessage;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.domain.routing.PushingNode;
import dev.hearsay.domain.routing.StrategyProvider;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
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

  /** A bug that only some inputs reveal, and the contract test that has such an input. */
  enum RareBug {
    REMEMBERS_FORMER_MEMBERS(DisseminationStrategyContract::formerMembersReceiveNothing),
    EXPECTS_AN_ELIGIBLE_SENDER(DisseminationStrategyContract::senderMayBeUnknown),
    INDEXES_BY_A_SIGNED_BLOCK_NUMBER(DisseminationStrategyContract::blockNumbersAreUnsigned),
    SUPPORTS_64_MEMBERS(DisseminationStrategyContract::largeOrganizationIsSupported),
    SENDS_BATCHES_TO_A_STRANGER(DisseminationStrategyContract::batchCanMixBlocksFromManyPeers),
    SPLITS_BLOCKS_WITHOUT_THE_TREE(DisseminationStrategyContract::splittingRequiresThePrefixTree);

    @SuppressWarnings("ImmutableEnumChecker") // The method references have no state.
    private final Consumer<DisseminationStrategyContract> test;

    RareBug(Consumer<DisseminationStrategyContract> test) {
      this.test = test;
    }
  }

  @ParameterizedTest
  @EnumSource
  void contractFindsTheRareBug(RareBug bug) {
    Contract contract = new Contract(new AlmostFlood(bug));

    assertThatThrownBy(() -> bug.test.accept(contract)).isInstanceOf(AssertionError.class);
  }

  /** Creates strategies that send each block to all members, apart from their bug. */
  private record AlmostFlood(RareBug bug) implements StrategyProvider {
    @Override
    public String name() {
      return "almost-flood";
    }

    @Override
    public DisseminationStrategy create(PushingNode node) {
      return new DisseminationStrategy() {
        private final Set<NetworkMember> seen = new LinkedHashSet<>();

        @Override
        public EmitterSettings batching() {
          return node.settings().emitter();
        }

        @Override
        public boolean splitsLargeBlocks() {
          return bug == RareBug.SPLITS_BLOCKS_WITHOUT_THE_TREE;
        }

        @Override
        public List<PeerMessage> selectTargets(
            List<OutgoingMessage> blocks, List<NetworkMember> eligible, Randomness randomness) {
          if (eligible.isEmpty()) {
            return List.of();
          }
          seen.addAll(eligible);
          List<NetworkMember> members =
              switch (bug) {
                case REMEMBERS_FORMER_MEMBERS -> List.copyOf(seen);
                case SENDS_BATCHES_TO_A_STRANGER -> blocks.size() > 1 ? List.of(other()) : eligible;
                default -> eligible;
              };
          return blocks.stream()
              .flatMap(block -> block.copiesFor(targets(block, members)).stream())
              .toList();
        }
      };
    }

    private static NetworkMember other() {
      PkiId id = new PkiId(Bytes.utf8("other"));
      return new NetworkMember(
          id, Endpoint.NONE, Endpoint.NONE, Bytes.EMPTY, Envelope.unsigned(Bytes.EMPTY));
    }

    private List<NetworkMember> targets(OutgoingMessage block, List<NetworkMember> members) {
      List<PkiId> ids = members.stream().map(NetworkMember::pkiId).toList();
      long number = ((Content.DataMessage) block.content()).payload().number();
      return switch (bug) {
        case EXPECTS_AN_ELIGIBLE_SENDER ->
            members.subList(block.isOwn() ? 0 : ids.indexOf(block.from()), members.size());
        case INDEXES_BY_A_SIGNED_BLOCK_NUMBER ->
            List.of(members.get((int) (number % members.size())));
        case SUPPORTS_64_MEMBERS ->
            IntStream.range(0, members.size()).mapToObj(i -> members.get(i % 64)).toList();
        default -> members;
      };
    }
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
