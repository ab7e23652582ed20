// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static dev.hearsay.testkit.commit.CommittingNetwork.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.routing.PushSettings;
import dev.hearsay.testkit.commit.OrderedChain.Kind;
import dev.hearsay.testkit.simulation.Networks;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.SimulationListener;
import dev.hearsay.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An update excludes a peer, which carries on as before, so only its neighbors protect the channel.
 */
final class ExcludedPeerTest {

  private static final int SMALL = 10;
  private static final int SPLIT = 300_000;
  private static final List<String> STRATEGIES =
      List.of("prefix-tree", "fabric-push", "prefix-tree", "flood");

  /** How the last member falls behind at the update. */
  enum Lag {
    NONE,
    /** It misses the update, and returns while later blocks spread. */
    DOWN,
    /** It has the update and later blocks in memory, but cannot commit them. */
    HUNG_DISK,
    /** It cannot verify blocks, so it relays parts without knowing of the update. */
    CANNOT_VERIFY
  }

  /**
   * One run.
   *
   * @param offloadMillis the longest time that a verification takes
   */
  record Run(int seed, String strategy, int members, int offloadMillis, int bytes, Lag lag) {

    /** Returns whether the leader never admits the peer, so that only relays can withhold parts. */
    boolean hidesFromLeader() {
      return lag == Lag.HUNG_DISK && bytes == SPLIT;
    }
  }

  private static Stream<Run> runs(int from, int to) {
    return IntStream.range(from, to)
        .mapToObj(seed ->
            new Run(
                seed,
                STRATEGIES.get(seed % 4),
                List.of(4, 2, 9, 3, 6).get(seed % 5),
                List.of(1, 300, 20, 2, 100, 5, 50).get(seed % 7),
                seed % 4 == 0 || seed % 11 == 5 ? SPLIT : SMALL,
                Lag.values()[(seed + seed / 4) % 4]));
  }

  static Stream<Run> fewRuns() {
    return runs(0, 17);
  }

  static Stream<Run> manyRuns() {
    return runs(17, 210);
  }

  @ParameterizedTest
  @MethodSource("fewRuns")
  void excludedPeerGetsNoLaterBlockAndTheOthersGetAll(Run run) {
    Network network = new Network(run);
    SimulatedCommitter late = network.members.getLast();
    switch (run.lag()) {
      case NONE -> {}
      case DOWN -> late.node().kill();
      case HUNG_DISK -> late.hangDisk(Duration.ofSeconds(12), () -> {});
      case CANNOT_VERIFY -> network.unverifying = late.node().name();
    }

    network.commits.order(Kind.TRANSACTIONS);
    network.commits.simulation.run(Duration.ofMillis(50L * (run.seed() % 9)));
    network.commits.order(Kind.ANCHOR_PEERS);
    network.update = network.commits.chain.newest();
    if (run.hidesFromLeader()) {
      network.commits.await(
          () -> late.node().view().channels().getFirst().provenHeight() > network.update);
    }
    for (int step = 0; step < 12; step++) {
      network.commits.order(1, run.bytes());
      if (step == 2) {
        network.commits.order(Kind.INVALID_TRANSACTION, Kind.GUEST_ORGANIZATION);
      } else if (step == 4 && run.lag() == Lag.DOWN) {
        network.commits.start(late);
      }
      network.commits.simulation.run(Duration.ofMillis(10L * step * step));
      network.requestLaterBlocks();
    }

    network.unverifying = "";
    network.members.forEach(network.commits::awaitHeight);
    network.commits.simulation.run(Duration.ofSeconds(10));
    assertThat(network.leaks).isEmpty();
    assertThat(Networks.peersOf(network.members.getFirst().node())).hasSize(run.members() - 1);
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("manyRuns")
  void excludedPeerGetsNoLaterBlockInManyRuns(Run run) {
    excludedPeerGetsNoLaterBlockAndTheOthersGetAll(run);
  }

  /** One organization, whose members reject one peer from the first update on. */
  private static final class Network implements SimulationListener {
    private final CommittingNetwork commits;
    private final List<SimulatedCommitter> members = new ArrayList<>();
    private final SimulatedCommitter excluded;
    private final Set<String> leaks = new TreeSet<>();
    private String unverifying = "";
    private long update = Long.MAX_VALUE;

    Network(Run run) {
      SimulationSettings settings =
          new SimulationSettings(
              run.seed(),
              Duration.ofMillis(1),
              Duration.ofMillis(5),
              Duration.ofMillis(run.offloadMillis()),
              NodeSettings.defaults().with(PushSettings.defaults().withStrategy(run.strategy())));
      commits = new CommittingNetwork(false, settings, new CommitObserver() {});
      excluded = commits.add("excluded", ORG1);
      for (int i = 0; i < run.members(); i++) {
        SimulatedCommitter member = commits.add(i == 0 ? "leader1" : "member" + i, ORG1);
        long from = i == 0 && run.hidesFromLeader() ? 0 : 1;
        member.node().wrapCrypto(crypto -> new Excluding(crypto, member.node(), from));
        members.add(commits.start(member));
      }
      commits.start(excluded);
      commits.await(() -> Networks.peersOf(excluded.node()).size() == run.members());
      commits.simulation.run(Duration.ofSeconds(10));
      commits.order(2, run.bytes());
      commits.awaitHeight(excluded);
      commits.simulation.listen(this);
    }

    /** Asks every member for a range, whatever height the member claims. */
    void requestLaterBlocks() {
      commits.request(
          excluded.node(),
          members.stream().map(SimulatedCommitter::node).toList(),
          update + 1,
          update + 3);
    }

    @Override
    public void sent(SentMessage sent) {
      if (sent.receiver().equals(excluded.node().name())) {
        SentBlocks.numbersIn(commits.simulation, sent)
            .filter(number -> number > update)
            .forEach(number ->
                leaks.add(
                    "%s from %s in %s/%s"
                        .formatted(
                            number,
                            sent.sender().name(),
                            sent.content().getClass().getSimpleName(),
                            sent.message().message().nonce())));
      }
    }

    /** Rejects one peer as a reader from a sequence number on. */
    private final class Excluding extends ForwardingCryptoService {
      private final SimulatedNode node;
      private final long from;

      Excluding(MessageCryptoService crypto, SimulatedNode node, long from) {
        super(crypto);
        this.node = node;
        this.from = from;
      }

      private boolean admits(ChannelId channel, PeerIdentity peer) {
        ChannelConfig config = node.configurations().get(channel);
        return !peer.equals(excluded.node().identity().identity())
            || config == null
            || config.sequence() < from;
      }

      @Override
      public boolean verifyByChannel(
          ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
        return admits(channel, author)
            && super.verifyByChannel(channel, author, signature, message);
      }

      @Override
      public BlockVerdict verifyBlock(ChannelId channel, long number, Bytes block) {
        if (node.name().equals(unverifying)) {
          throw new AdapterException("the adapter cannot verify blocks");
        }
        return super.verifyBlock(channel, number, block);
      }

      @Override
      public boolean isReader(ChannelId channel, ConnectionInfo peer) {
        return admits(channel, peer.peer().identity()) && super.isReader(channel, peer);
      }
    }
  }
}
