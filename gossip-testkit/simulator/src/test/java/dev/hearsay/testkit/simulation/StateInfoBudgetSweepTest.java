// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.ORG2;
import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.Networks.peersOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Interest;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.MessageCryptoService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose StateInfos exceed their budget still gets the blocks of every channel. */
@Tag("slow")
class StateInfoBudgetSweepTest {

  /** With this many channels, 5% of the StateInfos are more than one channel has. */
  private static final List<ChannelId> CHANNELS =
      IntStream.range(0, 24).mapToObj(number -> ChannelId.of("channel" + number)).toList();

  private static final int CHAINCODES = 20;
  private static final Duration A_FEW_ROUNDS = Duration.ofSeconds(20);

  private final Simulation simulation = Networks.empty(1);
  private final List<SimulatedNode> own = Networks.organization(simulation, ORG1, 2);
  private final List<SimulatedNode> foreign = Networks.organization(simulation, ORG2, 2);
  private final List<SimulatedNode> peers = Stream.concat(own.stream(), foreign.stream()).toList();
  private final SimulatedNode node = simulation.add("node", ORG1);
  private final List<SimulatedLedger> ledgers =
      CHANNELS.stream().map(channel -> new SimulatedLedger()).toList();
  private int stateInfosVerified;

  /** At 26%, there is room for just one StateInfo per channel. */
  @ParameterizedTest
  @ValueSource(ints = {26, 50, 95})
  void everyChannelGetsEveryBlock(int percent) {
    long needed = startPeers(peer -> CHAINCODES);
    startNode(needed * percent / 100);

    assertThatEveryChannelGetsBlock(1);
    assertThatEveryChannelListsOneOf(own);
    assertThatAnIdleMinuteVerifiesNothing();

    PkiId listed = peersOf(node, CHANNELS.getLast()).stream().filter(this::isOwn).findFirst().get();
    simulation.ownerOf(listed).orElseThrow().kill();
    simulation.run(Duration.ofSeconds(30));

    assertThatEveryChannelGetsBlock(2);
    assertThatEveryChannelListsOneOf(own);
    assertThatAnIdleMinuteVerifiesNothing();
  }

  @Test
  void otherOrganizationServesTheChannelsThatTheLocalPeersHaveLeft() {
    startNode(startPeers(peer -> CHAINCODES) * 26 / 100);

    for (SimulatedNode peer : own) {
      CHANNELS.forEach(channel -> peer.command(new Command.LeaveChannel(channel)));
    }
    simulation.run(A_FEW_ROUNDS);

    assertThatEveryChannelListsOneOf(foreign);
    assertThatEveryChannelGetsBlock(1);
    assertThatAnIdleMinuteVerifiesNothing();
  }

  /** The sizes differ by up to an order of magnitude, so one eviction may not make enough room. */
  @ParameterizedTest
  @CsvSource({"7, 12", "13, 15", "29, 20", "7, 30", "19, 40", "11, 50", "23, 80", "41, 95"})
  void stateInfosOfDifferentSizesDoNotKeepDisplacingEachOther(int step, int percent) {
    long needed = startPeers(index -> 3 + index * step % 47);
    startNode(needed * percent / 100);

    assertThatEveryChannelGetsBlock(1);
    assertThatAnIdleMinuteVerifiesNothing();
  }

  /** Each node lists one peer, so the lists must not split the organization. */
  @ParameterizedTest
  @ValueSource(ints = {0, 3, 7})
  void blockReachesEveryNodeIfAllAreShortOfMemory(int publisherIndex) {
    List<SimulatedNode> members = new ArrayList<>(own);
    for (int number = 0; number < 6; number++) {
      members.add(simulation.add("member" + number, ORG1));
      members.getLast().start();
      simulation.bootstrap(members.getLast(), own.getFirst());
    }
    SimulatedChannel channel = SimulatedChannel.form(simulation, members, Duration.ofMinutes(1));
    members.forEach(member -> limit(member, weightOfStateInfos(member) * 3 / 2));
    simulation.run(A_FEW_ROUNDS);
    assertThat(members).allMatch(member -> peersOf(member).size() == 1);

    SimulatedNode publisher = members.get(publisherIndex);
    channel.publish(publisher, 1);

    assertThat(simulation.runUntil(() -> channel.haveAll(1, publisher), Duration.ofMinutes(5)))
        .isPresent();
  }

  /**
   * Forms the channels among the peers, and returns the total size of their StateInfos.
   *
   * @param chaincodes the number of chaincodes in each of the consecutively numbered StateInfos
   */
  private long startPeers(IntUnaryOperator chaincodes) {
    Networks.connectOrganizations(own, foreign, simulation);
    int index = 0;
    for (SimulatedNode peer : peers) {
      for (ChannelId channel : CHANNELS) {
        peer.serveBlocks(channel, ledgers.get(CHANNELS.indexOf(channel)));
        peer.command(new Command.JoinChannel(config(channel)));
        peer.command(new Command.UpdateChaincodes(channel, named(chaincodes.applyAsInt(index++))));
      }
    }
    simulation.run(A_FEW_ROUNDS);
    return peers.stream().mapToLong(StateInfoBudgetSweepTest::weightOfStateInfos).sum();
  }

  /** Joins the last channel only after the others have used up the budget. */
  private void startNode(long budget) {
    node.wrapCrypto(CountingCrypto::new);
    node.start();
    simulation.bootstrap(node, own.getFirst());
    limit(node, budget);
    for (ChannelId channel : CHANNELS) {
      simulation.run(channel.equals(CHANNELS.getLast()) ? A_FEW_ROUNDS : Duration.ofSeconds(1));
      node.command(new Command.JoinChannel(config(channel)));
      node.command(
          new Command.Subscribe(
              node.newSubscriptionId(), new Interest(List.of(Content.DataMessage.class), channel)));
    }
    simulation.run(A_FEW_ROUNDS);
  }

  /** The block is not pushed, so the node must find a peer that has it. */
  private void assertThatEveryChannelGetsBlock(long number) {
    for (ChannelId channel : CHANNELS) {
      Bytes block = simulation.authority().newBlock(channel, number, Bytes.utf8("transactions"));
      ledgers.get(CHANNELS.indexOf(channel)).add(number, block);
      peers.stream()
          .filter(SimulatedNode::isRunning)
          .forEach(peer -> peer.command(new Command.UpdateLedgerHeight(channel, number + 1)));
    }
    simulation.run(A_FEW_ROUNDS);

    List<Long> all = LongStream.rangeClosed(1, number).boxed().toList();
    assertThat(CHANNELS).filteredOn(channel -> !blocksAt(node, channel).equals(all)).isEmpty();
  }

  private void assertThatEveryChannelListsOneOf(List<SimulatedNode> expected) {
    List<PkiId> ids = expected.stream().map(SimulatedNode::pkiId).toList();
    assertThat(CHANNELS)
        .allSatisfy(channel -> assertThat(peersOf(node, channel)).containsAnyElementsOf(ids));
  }

  private void assertThatAnIdleMinuteVerifiesNothing() {
    assertThat(stateInfosVerified).isPositive();
    stateInfosVerified = 0;
    simulation.run(Duration.ofMinutes(1));
    assertThat(stateInfosVerified).isZero();
  }

  private boolean isOwn(PkiId peer) {
    return own.stream().anyMatch(member -> member.pkiId().equals(peer));
  }

  private static long weightOfStateInfos(SimulatedNode author) {
    return author.view().channels().stream()
        .mapToLong(view -> view.ownStateInfo().orElseThrow().weight())
        .sum();
  }

  private static void limit(SimulatedNode target, long bytes) {
    target.command(
        new Command.LimitMemory(bytes, Long.MAX_VALUE, Long.MAX_VALUE, Integer.MAX_VALUE));
  }

  private static List<Content.Chaincode> named(int count) {
    return IntStream.range(0, count)
        .mapToObj(number -> new Content.Chaincode("assets-" + number, "1", Bytes.EMPTY))
        .toList();
  }

  private static ChannelConfig config(ChannelId channel) {
    return new ChannelConfig(
        channel,
        1,
        List.of(organization(ORG1), organization(ORG2)),
        List.of(organization(new OrgId("OrdererMSP"))));
  }

  private static Organization organization(OrgId org) {
    return new Organization(org, Bytes.EMPTY, List.of(), List.of());
  }

  private final class CountingCrypto extends ForwardingCryptoService {
    CountingCrypto(MessageCryptoService crypto) {
      super(crypto);
    }

    @Override
    public boolean verifyByChannel(
        ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
      stateInfosVerified++;
      return super.verifyByChannel(channel, author, signature, message);
    }
  }
}
