// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.ORG;
import static dev.hearsay.application.acceptance.RunningNodes.awaitUntil;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.acceptance.RunningNodes;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.service.ChannelLog;
import dev.hearsay.application.service.GapPolicy;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.InMemoryChannelStore;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.application.service.UnreliableStore;
import dev.hearsay.domain.block.BlockRange;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.ChannelStore;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.MessageCodec;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.testkit.commit.OrderedChain.Kind;
import dev.hearsay.testkit.crypto.KeylessBlockFormat;
import dev.hearsay.testkit.simulation.BlockContent;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the application of a followed channel sees of its configuration updates. */
@Tag("slow")
final class FollowedUpdatesTest {
  private static final OrgId LAST_ORG = new OrgId("Org2MSP");

  @AutoClose private final RunningNodes nodes = new RunningNodes();
  private final OrderedChain chain = newChain();
  private final List<Object> received = new CopyOnWriteArrayList<>();

  private OrderedChain newChain() {
    Map<OrgId, List<Endpoint>> anchors = new LinkedHashMap<>();
    anchors.put(ORG, List.of(RunningNodes.external("a")));
    anchors.put(LAST_ORG, List.of(RunningNodes.external("other")));
    return new OrderedChain(nodes.authority(), CHANNEL, anchors, /* omitsLast= */ false);
  }

  private GossipService start(String name, OrgId org, NodeSettings settings) {
    return nodes
        .node(name)
        .org(org)
        .settings(settings)
        .ports(FollowedUpdatesTest::readingKeylessBlocks)
        .start();
  }

  private static NodePorts readingKeylessBlocks(NodePorts ports) {
    return ports
        .wrap(MessageCodec.class, KeylessBlockCodec::new)
        .withBlockFormat(new KeylessBlockFormat());
  }

  private GossipService start(String name) {
    return start(name, ORG, RunningNodes.FAST);
  }

  private void order(Kind... kinds) {
    List.of(kinds).forEach(kind -> chain.add(kind, BlockContent.random(100)));
  }

  private Bytes block(long number) {
    return chain.block(number).orElseThrow();
  }

  private ChannelConfig joinConfig(long number) {
    return chain.joinBlock(number).config().withBlock(block(number));
  }

  private ChannelStore storeWith(LongStream numbers) {
    ChannelStore store = new InMemoryChannelStore();
    numbers.forEach(number -> store.append(number, block(number)));
    return store;
  }

  private ChannelLog follow(GossipService node, long join, ChannelStore store, GapPolicy gaps) {
    return node.follow(joinConfig(join), store, (number, _) -> received.add(number), gaps);
  }

  private ChannelLog follow(GossipService node, long join) {
    return follow(node, join, new InMemoryChannelStore(), GapPolicy.waitForEveryBlock());
  }

  private static ChannelConfig configOf(GossipService node) {
    return node.view().channel(CHANNEL).orElseThrow().config();
  }

  private static void assertWaits(ChannelLog log, String reason) {
    awaitUntil(() -> log.waiting().orElse("").contains(reason));
  }

  @Test
  void publishedUpdateIsInEffectOnReturnAndARefusedOneIsNotStored() {
    order(Kind.ORDERER_CHANGE, Kind.TRANSACTIONS, Kind.UNAUTHORIZED_UPDATE);
    GossipService node = start("a");
    ChannelLog log = follow(node, 0);

    log.publish(1, block(1));
    log.publish(2, block(2));

    assertThat(configOf(node)).isEqualTo(joinConfig(1));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> log.publish(3, block(3)))
        .withMessageContaining("its configuration is rejected");
    assertThat(log.height()).isEqualTo(3);
    assertThat(log.waiting()).isEmpty();
  }

  @Test
  void updateThatRemovesItsOwnSignerMayBePublishedAgainAfterTheStoreHasFailed() {
    order(Kind.ORDERER_CHANGE);
    UnreliableStore store = new UnreliableStore(new InMemoryChannelStore());
    ChannelLog log = follow(start("a"), 0, store, GapPolicy.waitForEveryBlock());
    store.setFailing(true);
    assertThatThrownBy(() -> log.publish(1, block(1))).hasMessageContaining("No space");
    assertThatThrownBy(() -> log.publish(1, block(1))).hasMessageContaining("No space");
    store.setFailing(false);

    log.publish(1, block(1));
    log.publish(1, block(1));

    assertThat(log.height()).isEqualTo(2);
  }

  @Test
  void consumerMayPassOnOldUpdatesAfterARestart() {
    order(Kind.GUEST_ORGANIZATION, Kind.GUEST_ORGANIZATION, Kind.ORDERER_CHANGE);
    GossipService node = start("a");

    node.follow(
        joinConfig(0),
        storeWith(LongStream.of(1, 2, 3)),
        (number, _) -> {
          done(node.joinChan(joinConfig(number)));
          received.add(configOf(node));
        });

    awaitUntil(() -> received.size() == 3);
    assertThat(received).containsOnly(joinConfig(3));
  }

  /** The update needs the signature of the organization that it removes. */
  @Test
  void updateThatTheApplicationHasAlreadyJoinedWithIsStillAccepted() {
    order(Kind.TRANSACTIONS, Kind.REMOVED_ORGANIZATION, Kind.TRANSACTIONS);
    start("a").follow(joinConfig(0), storeWith(LongStream.of(1, 2, 3)), (_, _) -> {});
    GossipService node = start("b");
    ChannelLog log = follow(node, 0);
    done(node.joinChan(joinConfig(2)));

    nodes.connectAll();

    awaitUntil(() -> received.size() == 3 || log.waiting().orElse("").contains("rejected"));
    assertThat(received).containsExactly(1L, 2L, 3L);
    assertThat(configOf(node)).isEqualTo(joinConfig(2));
  }

  @Test
  void channelStopsAtARefusedUpdateAndSaysWhy() {
    order(Kind.TRANSACTIONS, Kind.UNAUTHORIZED_UPDATE);
    GossipService source = start("a");
    done(source.joinChan(joinConfig(0)));
    ChannelLog log = follow(start("b"), 0);
    nodes.connectAll();

    LongStream.of(1, 2).forEach(number -> done(source.gossipBlock(CHANNEL, number, block(number))));

    assertWaits(log, "block 2 of channel 'trade' has a configuration that was rejected");
    awaitUntil(() -> received.equals(List.of(1L)));
  }

  @Test
  void eachBlockOfABurstIsVerifiedUnderTheUpdateBeforeIt() throws Exception {
    order(Kind.TRANSACTIONS, Kind.ORDERER_CHANGE, Kind.TRANSACTIONS, Kind.ORDERER_CHANGE);
    order(Kind.TRANSACTIONS);
    ChannelLog log = follow(start("a"), 0);

    LongStream.rangeClosed(1, 5).forEach(number -> log.publishAsync(number, block(number)));

    log.awaitCopies(0, Duration.ofMinutes(1));
    assertThat(log.height()).isEqualTo(6);
  }

  @Test
  void removedOrganizationStaysRemovedAfterARestart() {
    order(Kind.REMOVED_ORGANIZATION);
    GossipService node = start("other", LAST_ORG, RunningNodes.FAST);

    ChannelLog log = follow(node, 0, storeWith(LongStream.of(1)), GapPolicy.waitForEveryBlock());
    done(node.joinChan(joinConfig(0)));

    assertWaits(log, "an update has removed Org2MSP");
    assertThat(configOf(node)).isEqualTo(joinConfig(1));
  }

  @Test
  void joinBlockMustListTheLocalOrganization() {
    order(Kind.REMOVED_ORGANIZATION);
    GossipService node = start("other", LAST_ORG, RunningNodes.FAST);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> follow(node, 1))
        .withMessageContaining("Org2MSP is not among its application organizations");
  }

  @Test
  void joiningAgainWithAnOldConfigurationRestoresTheLatestOne() {
    order(Kind.GUEST_ORGANIZATION, Kind.TRANSACTIONS);
    GossipService node = start("a");
    ChannelLog log = follow(node, 0);
    log.publish(1, block(1));
    done(node.leaveChan(CHANNEL));

    done(node.joinChan(joinConfig(0)));

    assertThat(configOf(node)).isEqualTo(joinConfig(1));
    log.publish(2, block(2));
  }

  @Test
  void consumerGetsAnUpdateBelowItsFirstBlockIfItMustDecideAboutIt() {
    order(Kind.TRANSACTIONS, Kind.GUEST_ORGANIZATION, Kind.TRANSACTIONS);
    GossipService node = start("b");
    start("a").follow(joinConfig(0), storeWith(LongStream.of(1, 2, 3)), (_, _) -> {});
    node.follow(
        chain.joinBlock(0).config(),
        new InMemoryChannelStore(),
        (number, _) -> {
          received.add(number);
          done(node.joinChan(joinConfig(2)));
        },
        GapPolicy.startAt(3));
    nodes.connectAll();

    awaitUntil(() -> received.contains(3L));
    assertThat(received).containsExactly(2L, 3L);
  }

  @Test
  void damagedOrdinaryBlockDoesNotPreventARestart() {
    order(Kind.TRANSACTIONS, Kind.GUEST_ORGANIZATION, Kind.TRANSACTIONS);
    ChannelStore intact = storeWith(LongStream.of(1, 2, 3));
    intact.savePosition(3);
    GossipService node = start("a");

    follow(node, 0, new DamagedStore(intact, 1), GapPolicy.waitForEveryBlock());

    assertThat(configOf(node)).isEqualTo(joinConfig(2));
    awaitUntil(() -> received.equals(List.of(3L)));
  }

  private record DamagedStore(ChannelStore intact, long damaged) implements ChannelStore {
    @Override
    public Optional<Bytes> read(long number) {
      if (number == damaged) {
        throw new IllegalStateException("the block is damaged");
      }
      return intact.read(number);
    }

    @Override
    public long height() {
      return intact.height();
    }

    @Override
    public void append(long number, Bytes block) {
      intact.append(number, block);
    }

    @Override
    public void force() {
      intact.force();
    }

    @Override
    public long position() {
      return intact.position();
    }

    @Override
    public void savePosition(long number) {
      intact.savePosition(number);
    }
  }

  @Test
  void updateWaitsWhileTheCryptoAdapterCannotFindItsSigners() {
    order(Kind.GUEST_ORGANIZATION, Kind.TRANSACTIONS);
    AtomicBoolean isDown = new AtomicBoolean(true);
    start("a").follow(joinConfig(0), storeWith(LongStream.of(1, 2)), (_, _) -> {});
    GossipService node = startWith("b", crypto -> failingToFindSigners(crypto, isDown));
    ChannelLog log = follow(node, 0);
    nodes.connectAll();
    assertWaits(log, "cannot check the next block");
    assertThat(received).isEmpty();

    isDown.set(false);

    awaitUntil(() -> received.equals(List.of(1L, 2L)));
    assertThat(configOf(node)).isEqualTo(joinConfig(1));
  }

  private static MessageCryptoService failingToFindSigners(
      MessageCryptoService crypto, AtomicBoolean isDown) {
    return new ForwardingCryptoService(crypto) {
      @Override
      public Optional<Signers> signersUnder(ChannelConfig config, List<SignedData> signatures) {
        if (isDown.get()) {
          throw new IllegalStateException("the adapter is down");
        }
        return super.signersUnder(config, signatures);
      }
    };
  }

  @Test
  void writerStoresNoBlockAfterTheUpdateThatRemovesItsOwnOrganization() {
    order(Kind.REMOVED_ORGANIZATION, Kind.TRANSACTIONS);
    ChannelLog log = follow(start("other", LAST_ORG, RunningNodes.FAST), 0);
    log.publish(1, block(1));

    assertThatIllegalStateException()
        .isThrownBy(() -> log.publish(2, block(2)))
        .withMessageContaining("removed this node's organization");

    assertThat(log.height()).isEqualTo(2);
  }

  @Test
  void revokedNodeSaysSoAndResumesOnceItIsAdmittedAgain() {
    order(Kind.ANCHOR_PEERS, Kind.TRANSACTIONS, Kind.GUEST_ORGANIZATION, Kind.TRANSACTIONS);
    Set<PeerIdentity> revoked = ConcurrentHashMap.newKeySet();
    GossipService writer = startRefusing("a", revoked);
    RunningNode reader = startRefusing("b", revoked);
    ChannelLog log = writer.follow(joinConfig(0), new InMemoryChannelStore(), (_, _) -> {});
    revoked.add(nodes.cryptoOf(reader).self().identity());
    log.publish(1, block(1));
    log.publish(2, block(2));
    ChannelLog copy = follow(reader, 0, storeWith(LongStream.of(1)), GapPolicy.waitForEveryBlock());
    nodes.connectAll();
    assertWaits(copy, "has revoked this node's certificate");

    revoked.clear();
    log.publish(3, block(3));
    log.publish(4, block(4));

    awaitUntil(() -> received.equals(List.of(1L, 2L, 3L, 4L)) && copy.waiting().isEmpty());
  }

  private RunningNode startWith(String name, UnaryOperator<MessageCryptoService> crypto) {
    return nodes
        .node(name)
        .settings(RunningNodes.FAST)
        .ports(FollowedUpdatesTest::readingKeylessBlocks)
        .crypto(crypto)
        .start();
  }

  private RunningNode startRefusing(String name, Set<PeerIdentity> revoked) {
    return startWith(
        name,
        crypto ->
            new ForwardingCryptoService(crypto) {
              @Override
              public boolean verifyByChannel(
                  ChannelId channel, PeerIdentity author, Bytes signature, Bytes message) {
                return !revoked.contains(author)
                    && super.verifyByChannel(channel, author, signature, message);
              }
            });
  }

  @Test
  void oldBlockThatTheJoinBlockCannotVerifyIsNamedWithAWayOut() {
    order(Kind.TRANSACTIONS, Kind.ORDERER_CHANGE, Kind.TRANSACTIONS);
    start("a").follow(joinConfig(0), storeWith(LongStream.of(1, 2, 3)), (_, _) -> {});
    ChannelLog log = follow(start("b"), 2);
    nodes.connectAll();

    assertWaits(log, "cannot verify block 1");

    assertThat(log.waiting().orElseThrow()).contains("earlier join block", "startAt(3)");
    assertThat(received).isEmpty();
  }

  @Test
  void skipPassesOverTheHoleBelowAnAppendedConfiguration() {
    order(Kind.TRANSACTIONS, Kind.TRANSACTIONS, Kind.ANCHOR_PEERS);

    follow(start("a"), 3, storeWith(LongStream.of(3)), GapPolicy.skip(received::add));

    awaitUntil(() -> received.equals(List.of(new BlockRange(1, 3), 3L)));
  }

  @Test
  void positionBeyondEveryStoreIsNamed() {
    ChannelLog log = follow(start("a"), 0, new InMemoryChannelStore(), GapPolicy.startAt(15));

    assertWaits(log, "block 15 has not arrived, and no known peer reports it");
  }

  @Test
  void blockAboveTheLimitForGossipIsNotStored() {
    chain.add(Kind.TRANSACTIONS, BlockContent.random(100_000));
    var checks = new BlockSettings.Checks(50_000, 100, 4, 1 << 20);
    NodeSettings small =
        RunningNodes.FAST.with(
            RunningNodes.FAST
                .channels()
                .with(channels ->
                    channels.blocks = channels.blocks.with(blocks -> blocks.checks = checks)));
    ChannelLog log = follow(start("a", ORG, small), 0);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> log.publish(1, block(1)))
        .withMessageContaining("accepts at most");
    assertThat(log.height()).isEqualTo(1);
  }
}
