// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.running;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.TIMEOUT;
import static dev.hearsay.application.acceptance.RunningNodes.UNKNOWN;
import static dev.hearsay.application.acceptance.RunningNodes.addressOf;
import static dev.hearsay.application.acceptance.RunningNodes.awaitUntil;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hearsay.application.acceptance.RunningNodes;
import dev.hearsay.application.base.Closer;
import dev.hearsay.application.node.AckReport;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.ServiceSettings;
import dev.hearsay.application.privatedata.InMemoryTransientStore;
import dev.hearsay.application.privatedata.PrivateDataFormat;
import dev.hearsay.application.privatedata.PrivateDataHandler;
import dev.hearsay.application.service.IncomingMessage;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.application.service.SendCriteria;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.domain.config.CollectionConfig;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.PrivateDataStep;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.PrivateDataDigest;
import dev.hearsay.domain.message.Content.PrivateDataElement;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.message.Content.RemotePrivateDataResponse;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.policy.Policy;
import dev.hearsay.domain.policy.Principal;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.TransientStore;
import dev.hearsay.domain.port.TransientStore.Lifetime;
import dev.hearsay.domain.port.TransientStore.Purge;
import dev.hearsay.domain.port.TransientStore.WriteSets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A node that keeps private data, an endorser that sends them, and a peer that may not have them.
 */
@Timeout(300)
@org.junit.jupiter.api.Tag("slow")
class PrivateDataHandlerTest {

  private static final long RETENTION = 100;
  private static final String SECRETS = "secrets";
  private static final Set<Rejection> OF_PRIVATE_DATA =
      EnumSet.of(
          Rejection.BAD_COLLECTION,
          Rejection.COLLECTION_RULE_NOT_MET,
          Rejection.CRYPTO_ADAPTER_FAILED,
          Rejection.MISSING_PART,
          Rejection.NOT_STORED,
          Rejection.STORE_FAILED,
          Rejection.UNKNOWN_CHANNEL);

  @AutoClose private final Closer closer = new Closer();
  private final RunningNodes nodes = closer.register(new RunningNodes());
  private final RunningNode endorser = nodes.start("endorser");
  private final RunningNode outsider = nodes.start("outsider");
  private final RunningNode keeper = nodes.start("keeper");
  private final TransientStore store = new InMemoryTransientStore(20_000_000);

  /**
   * Collections name the only identity that may have their data. Data are words, which are their
   * own keys and hashes. Blocks are lists of transactions: their IDs, and perhaps a word that they
   * purge.
   */
  private static final class TextFormat implements PrivateDataFormat, WriteSets {
    @Override
    public Optional<CollectionConfig> collection(Bytes configs, String name) {
      if (configs.isEmpty()) {
        throw new IllegalArgumentException("malformed collections");
      }
      Principal member = new Principal.Exactly(new PeerIdentity(configs));
      return Optional.of(new CollectionConfig(name, Policy.OfSigners.one(member), 0))
          .filter(collection -> name.equals(SECRETS));
    }

    @Override
    public List<String> txIds(Bytes block) {
      return transactions(block).map(words -> words[0]).toList();
    }

    private static Stream<String[]> transactions(Bytes block) {
      return Stream.of(block.toUtf8().split(",")).map(transaction -> transaction.split(" "));
    }

    @Override
    public WriteSets writeSets() {
      return this;
    }

    @Override
    public List<Purge> purges(Bytes block) {
      Map<Bytes, Long> keys = new HashMap<>();
      List<String[]> transactions = transactions(block).toList();
      for (int i = 0; i < transactions.size(); i++) {
        if (transactions.get(i).length > 1) {
          keys.put(Bytes.utf8(transactions.get(i)[1]), (long) i);
        }
      }
      return keys.isEmpty() ? List.of() : List.of(new Purge("chaincode", SECRETS, keys));
    }

    @Override
    public Stream<Bytes> keyHashes(Bytes rwset) {
      return Stream.of(rwset.toUtf8().split(" ")).map(Bytes::utf8);
    }

    @Override
    public Bytes without(Bytes rwset, Predicate<Bytes> isRemoved) {
      return Bytes.utf8(
          keyHashes(rwset)
              .filter(isRemoved.negate())
              .map(Bytes::toUtf8)
              .collect(Collectors.joining(" ")));
    }
  }

  @BeforeEach
  void join() {
    nodes.joinChannel();
    nodes.eventsOf(keeper).clear();
  }

  private PrivateDataHandler handle(TransientStore where) {
    return closer.register(
        PrivateDataHandler.start(
            keeper, nodes.cryptoOf(keeper), where, new TextFormat(), RETENTION));
  }

  private Bytes identityOf(RunningNode node) {
    return nodes.cryptoOf(node).self().identity().serialized();
  }

  private PrivatePayload data(String txId, String content) {
    return data(SECRETS, txId, Bytes.utf8(content), identityOf(endorser));
  }

  private static PrivatePayload data(String collection, String txId, Bytes rwset, Bytes configs) {
    return new PrivatePayload(collection, "chaincode", txId, rwset, 5, configs);
  }

  private static PrivateDataDigest digest(String txId, long block, long position) {
    return new PrivateDataDigest(txId, "chaincode", SECRETS, block, position);
  }

  private CompletionStage<AckReport> push(ChannelId channel, PrivatePayload data) {
    PkiId target = keeper.selfMembershipInfo().pkiId();
    return endorser.sendByCriteria(
        new GossipMessage(0, channel, Tag.CHAN_ONLY, new Content.PrivateDataMessage(data)),
        SendCriteria.of(TIMEOUT, 1, 1).matching(member -> member.pkiId().equals(target)));
  }

  private List<PrivateDataElement> request(RunningNode from, PrivateDataDigest... digests)
      throws InterruptedException {
    try (Subscription<IncomingMessage> responses =
        from.acceptPassThrough(
            MessageFilter.<IncomingMessage>everything().saying(RemotePrivateDataResponse.class))) {
      Content request = new Content.RemotePrivateDataRequest(List.of(digests));
      PeerAddress target =
          new PeerAddress(addressOf(keeper).peer(), RunningNodes.internal("keeper"));
      done(from.send(new GossipMessage(7, CHANNEL, Tag.CHAN_ONLY, request), target));
      GossipMessage response = responses.poll(TIMEOUT).orElseThrow().received().signed().message();
      assertThat(response.nonce()).isEqualTo(7);
      assertThat(response.channel()).isEqualTo(CHANNEL);
      assertThat(response.tag()).isEqualTo(Tag.CHAN_ONLY);
      return ((RemotePrivateDataResponse) response.content()).elements();
    }
  }

  /** Those of the handler, without what is normal in gossip. */
  private Stream<Rejection> rejections() {
    return nodes.eventsOf(keeper).events(GossipEvent.Rejected.class).stream()
        .map(GossipEvent.Rejected::reason)
        .filter(OF_PRIVATE_DATA::contains);
  }

  // ---- keeping

  @Test
  @org.junit.jupiter.api.Tag("smoke")
  void keptDataAreAcknowledgedAndReturned() throws InterruptedException {
    handle(store);
    assertThat(done(push(CHANNEL, data("tx1", "one"))).successes()).isEqualTo(1);
    assertThat(done(push(CHANNEL, data("tx1", "two"))).successes()).isEqualTo(1);

    PrivateDataDigest digest = digest("tx1", 9, 3);
    List<PrivateDataElement> elements =
        request(endorser, digest, digest, digest("unknown", 9, 4), digest("", 9, 4));

    assertThat(elements).extracting(PrivateDataElement::digest).containsExactly(digest);
    assertThat(elements.getFirst().payload())
        .containsExactlyInAnyOrder(Bytes.utf8("one"), Bytes.utf8("two"));
  }

  @Test
  void dataThatAreNotKeptAreRefusedWithTheReason() {
    Bytes configs = Bytes.utf8("somebody");
    Bytes rwset = Bytes.utf8("content");
    try (PrivateDataHandler _ = handle(store)) {
      assertRefused("missing part", push(CHANNEL, data(SECRETS, "tx1", Bytes.EMPTY, configs)));
      assertRefused("missing part", push(CHANNEL, data(SECRETS, "", rwset, configs)));
      assertRefused(
          "malformed collections", push(CHANNEL, data(SECRETS, "tx1", rwset, Bytes.EMPTY)));
      assertRefused("no configuration for", push(CHANNEL, data("other", "tx1", rwset, configs)));
      assertRefused("unknown channel", push(UNKNOWN, data(SECRETS, "tx1", rwset, configs)));
      assertRefused(
          "the transient store is full",
          push(CHANNEL, data(SECRETS, "tx1", Bytes.wrap(new byte[20_000_000]), configs)));
      assertThat(store.find(CHANNEL, "tx1", "chaincode", SECRETS)).isEmpty();
    }
    assertThat(rejections())
        .containsExactly(
            Rejection.MISSING_PART,
            Rejection.MISSING_PART,
            Rejection.BAD_COLLECTION,
            Rejection.BAD_COLLECTION,
            Rejection.UNKNOWN_CHANNEL,
            Rejection.NOT_STORED);
  }

  private static void assertRefused(String reason, CompletionStage<AckReport> push) {
    assertThatThrownBy(() -> done(push)).hasMessageContaining(reason);
  }

  /** Fails or waits in each call. */
  private static class StoreWithoutUse implements TransientStore {
    @Override
    public Outcome put(
        ChannelId channel, PrivatePayload data, Lifetime lifetime, WriteSets writeSets) {
      throw new UncheckedIOException("cannot write", new IOException());
    }

    @Override
    public List<PrivatePayload> find(
        ChannelId channel, String txId, String namespace, String collection) {
      throw new UncheckedIOException("cannot read", new IOException());
    }

    @Override
    public Optional<String> txIdAt(ChannelId channel, long block, long position) {
      throw new UncheckedIOException("cannot read", new IOException());
    }

    @Override
    public void committed(ChannelId channel, long block, List<String> txIds) {
      throw new UncheckedIOException("cannot write", new IOException());
    }

    @Override
    public void skippedTo(ChannelId channel, long next) {
      throw new UncheckedIOException("cannot write", new IOException());
    }

    @Override
    public void purge(ChannelId channel, long block, List<Purge> purges, WriteSets writeSets) {
      throw new UncheckedIOException("cannot write", new IOException());
    }

    @Override
    public void close() {}
  }

  @Test
  void aFailureOfTheStoreIsAnsweredAtOnceWithoutItsDetails() throws InterruptedException {
    handle(new StoreWithoutUse());
    assertRefused("{\"failures\":{\"store failed\":1}}", push(CHANNEL, data("tx1", "content")));
    assertThat(request(endorser, digest("tx1", 9, 3))).isEmpty();
    assertThat(rejections()).containsExactly(Rejection.STORE_FAILED, Rejection.STORE_FAILED);
  }

  @Test
  void aFailureOfTheCryptoAdapterHasItsOwnReasonAndHidesItsDetails() throws InterruptedException {
    MessageCryptoService down =
        new ForwardingCryptoService(nodes.cryptoOf(keeper)) {
          @Override
          public boolean isReader(ChannelId channel, ConnectionInfo peer) {
            throw new IllegalStateException("kms.internal is down");
          }
        };
    closer.register(PrivateDataHandler.start(keeper, down, store, new TextFormat(), RETENTION));

    assertRefused(
        "{\"failures\":{\"crypto adapter failed\":1}}", push(CHANNEL, data("tx1", "content")));
    assertThat(request(endorser, digest("tx1", 9, 3))).isEmpty();
    assertThat(rejections()).hasSize(2).containsOnly(Rejection.CRYPTO_ADAPTER_FAILED);
  }

  /** Runs only its first task by itself, so a ledger that waits for a later task times out. */
  private static final class PausedStore extends StoreWithoutUse {
    private final List<Long> blocks = new ArrayList<>();
    private final List<Runnable> tasks = new ArrayList<>();
    private boolean isUnused = true;

    @Override
    public Optional<Consumer<Runnable>> executor() {
      return Optional.of(blocks.isEmpty() ? Runnable::run : tasks::add);
    }

    @Override
    public boolean isUnused() {
      return isUnused;
    }

    @Override
    public void committed(ChannelId channel, long block, List<String> txIds) {
      blocks.add(block);
    }
  }

  @Test
  void unusedStoreLearnsOfABlockWithoutDelayingTheLedger() {
    PausedStore paused = new PausedStore();
    PrivateDataHandler handler = handle(paused);

    handler.committed(CHANNEL, 9, Bytes.utf8("tx1"));
    handler.committed(CHANNEL, 10, Bytes.utf8("tx2"));
    paused.tasks.forEach(Runnable::run);

    assertThat(rejections()).isEmpty();
    assertThat(paused.blocks).containsExactly(9L, 10L);
  }

  @ParameterizedTest
  @CsvSource({"false, tx, 1", "true, tx purged, 1", "true, tx, 2"})
  @org.junit.jupiter.api.Tag("slow")
  void ledgerWaitsForAStoreWithDataAPurgeOrABacklog(boolean isUnused, String block, int count) {
    PausedStore paused = new PausedStore();
    paused.isUnused = isUnused;
    PrivateDataHandler handler = handle(paused);
    handler.committed(CHANNEL, 9, Bytes.utf8("tx1"));

    for (int i = 0; i < count; i++) {
      handler.committed(CHANNEL, 10 + i, Bytes.utf8(block));
    }

    assertThat(rejections()).containsExactly(Rejection.STORE_FAILED);
  }

  @Test
  void aStoreThatStopsToWorkIsReportedOnce() {
    AtomicBoolean works = new AtomicBoolean();
    TransientStore sometimes =
        new StoreWithoutUse() {
          @Override
          public void committed(ChannelId channel, long block, List<String> txIds) {
            if (!works.get()) {
              super.committed(channel, block, txIds);
            }
          }
        };
    PrivateDataHandler handler = handle(sometimes);
    handler.committed(CHANNEL, 9, Bytes.utf8("tx1"));
    assertThat(rejections()).isEmpty();
    works.set(true);
    handler.committed(CHANNEL, 10, Bytes.utf8("tx2"));
    works.set(false);
    handler.committed(CHANNEL, 11, Bytes.utf8("tx3"));
    handler.committed(CHANNEL, 12, Bytes.utf8("tx4"));
    assertThat(rejections()).containsExactly(Rejection.STORE_FAILED);
  }

  @Test
  void tooMuchThatWaitsForASlowStoreIsRefusedAtOnce() {
    int most = 3;
    CountDownLatch arrived = new CountDownLatch(most);
    CountDownLatch disk = new CountDownLatch(1);
    TransientStore slow =
        new StoreWithoutUse() {
          @Override
          public Outcome put(
              ChannelId channel, PrivatePayload data, Lifetime lifetime, WriteSets writeSets) {
            arrived.countDown();
            awaitUninterrupted(disk);
            return new Outcome.Kept();
          }
        };
    handle(slow);
    Bytes large = Bytes.wrap(new byte[10 << 20]);
    List<CompletionStage<AckReport>> waiting = new ArrayList<>();
    for (int i = 0; i < most; i++) {
      waiting.add(push(CHANNEL, data(SECRETS, "tx" + i, large, Bytes.utf8("somebody"))));
    }
    // a later message may overtake them
    awaitUninterrupted(arrived);
    assertRefused("waiting to be written", push(CHANNEL, data(SECRETS, "tx4", large, large)));
    disk.countDown();
    waiting.forEach(push -> assertThat(done(push).successes()).isEqualTo(1));
  }

  @Test
  void aLedgerDoesNotWaitForAStoreThatHangs() {
    CountDownLatch disk = new CountDownLatch(1);
    List<Long> blocks = new CopyOnWriteArrayList<>();
    TransientStore hanging =
        new StoreWithoutUse() {
          @Override
          public void committed(ChannelId channel, long block, List<String> txIds) {
            blocks.add(block);
            if (block == 10) {
              awaitUninterrupted(disk);
            }
          }
        };
    PrivateDataHandler handler = handle(hanging);
    for (long block = 9; block < 20; block++) {
      handler.committed(CHANNEL, block, Bytes.utf8("tx"));
    }
    assertThat(blocks).containsExactly(9L, 10L);
    assertThat(rejections()).containsExactly(Rejection.STORE_FAILED);
    disk.countDown();
    awaitUntil(() -> {
      handler.committed(CHANNEL, 20, Bytes.utf8("tx"));
      return blocks.contains(20L);
    });
  }

  private static void awaitUninterrupted(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  // ---- returning

  @Test
  void peersThatTheCollectionDoesNotAdmitGetAnEmptyList() throws InterruptedException {
    handle(store);
    done(push(CHANNEL, data("tx1", "one")));

    assertThat(request(outsider, digest("tx1", 9, 3))).isEmpty();
    assertThat(rejections()).containsExactly(Rejection.COLLECTION_RULE_NOT_MET);
    assertThat(request(endorser, digest("tx1", 9, 3))).hasSize(1);
  }

  @Test
  void removedOrganizationGetsNoDataEvenIfItSharesAnotherChannel() throws InterruptedException {
    OrgId org = new OrgId("GuestMSP");
    RunningNode guest = nodes.start("guest", org, ServiceSettings.defaults(), GossipNode::new);
    for (RunningNode node : List.of(keeper, guest)) {
      done(node.joinChan(RunningNodes.config(CHANNEL, 2, org)));
      done(node.joinChan(RunningNodes.config(ChannelId.of("other"), 1, org)));
    }
    Bytes admitted = identityOf(guest);
    handle(store);
    done(push(CHANNEL, data(SECRETS, "tx1", Bytes.utf8("one"), admitted)));
    assertThat(request(guest, digest("tx1", 9, 3))).hasSize(1);

    done(keeper.joinChan(RunningNodes.config(3)));

    assertThat(request(guest, digest("tx1", 9, 3))).isEmpty();
  }

  @Test
  void sendingDataOfATransactionOpensNoAccessToThoseOfOthers() throws InterruptedException {
    Bytes forged = Bytes.utf8("forged");
    Bytes outsiders = identityOf(outsider);
    PrivatePayload bait =
        new PrivatePayload(SECRETS, "chaincode", "tx1", forged, 1_000_000, outsiders);
    handle(store);
    done(push(CHANNEL, data("tx1", "one")));
    done(push(CHANNEL, bait));

    PrivateDataDigest digest = digest("tx1", 9, 3);
    assertThat(request(outsider, digest))
        .containsExactly(new PrivateDataElement(digest, List.of(forged)));
  }

  @Test
  void dataOfACommittedBlockAreFoundByTheirPosition() throws InterruptedException {
    PrivateDataHandler handler = handle(store);
    done(push(CHANNEL, data("tx1", "one")));
    handler.committed(CHANNEL, 9, Bytes.utf8("tx0,tx1"));

    PrivateDataDigest digest = digest("", 9, 1);
    assertThat(request(endorser, digest, digest("", 9, 0)))
        .containsExactly(new PrivateDataElement(digest, List.of(Bytes.utf8("one"))));
    handler.committed(CHANNEL, 5 + RETENTION, Bytes.utf8("tx2"));
    assertThat(request(endorser, digest)).isEmpty();
  }

  @Test
  void purgedKeysAreNotReturnedAndLeaveTheRest() throws InterruptedException {
    PrivateDataHandler handler = handle(store);
    done(push(CHANNEL, data("tx1", "alice bob")));
    done(push(CHANNEL, data("tx2", "alice")));
    handler.committed(CHANNEL, 9, Bytes.utf8("tx1,tx2"));
    handler.committed(CHANNEL, 10, Bytes.utf8("tx3 alice"));

    PrivateDataDigest mixed = digest("tx1", 9, 0);
    // without a payload a Fabric peer would ask again and again
    PrivateDataDigest all = digest("tx2", 9, 1);
    assertThat(request(endorser, mixed, all))
        .containsExactly(
            new PrivateDataElement(mixed, List.of(Bytes.utf8("bob"))),
            new PrivateDataElement(all, List.of(Bytes.EMPTY)));
    assertRefused("block 10 purged a key", push(CHANNEL, data("tx4", "alice carol")));
  }

  @Test
  void dataThatASkippedBlockCouldHavePurgedIsNotReturned() throws InterruptedException {
    PrivateDataHandler handler = handle(store);
    done(push(CHANNEL, data("tx1", "alice")));
    done(push(CHANNEL, data("tx2", "bob")));
    handler.committed(CHANNEL, 9, Bytes.utf8("tx1"));
    handler.committed(CHANNEL, 11, Bytes.utf8("tx2"));

    PrivateDataDigest later = digest("tx2", 11, 0);
    assertThat(request(endorser, digest("tx1", 9, 0), later))
        .containsExactly(new PrivateDataElement(later, List.of(Bytes.utf8("bob"))));
  }

  /** Keeps data, but takes no notice of blocks until it works. */
  private static final class FailingStore extends StoreWithoutUse {
    private final TransientStore store;
    private volatile boolean works;

    FailingStore(TransientStore store) {
      this.store = store;
    }

    @Override
    public Outcome put(
        ChannelId channel, PrivatePayload data, Lifetime lifetime, WriteSets writeSets) {
      return store.put(channel, data, lifetime, writeSets);
    }

    @Override
    public List<PrivatePayload> find(
        ChannelId channel, String txId, String namespace, String collection) {
      return store.find(channel, txId, namespace, collection);
    }

    @Override
    public void skippedTo(ChannelId channel, long next) {
      store.skippedTo(channel, next);
    }

    @Override
    public void committed(ChannelId channel, long block, List<String> txIds) {
      if (!works) {
        super.committed(channel, block, txIds);
      }
      store.committed(channel, block, txIds);
    }

    @Override
    public void purge(ChannelId channel, long block, List<Purge> purges, WriteSets writeSets) {
      store.purge(channel, block, purges, writeSets);
    }
  }

  @Test
  void purgesAreMadeUpForWhenTheStoreWorksAgain() {
    FailingStore failing = new FailingStore(store);
    PrivateDataHandler handler = handle(failing);
    done(push(CHANNEL, data("tx1", "alice bob")));
    handler.committed(CHANNEL, 9, Bytes.utf8("tx1"));
    handler.committed(CHANNEL, 10, Bytes.utf8("tx2 alice"));
    failing.works = true;
    handler.committed(CHANNEL, 11, Bytes.utf8("tx3"));

    assertThat(store.find(CHANNEL, "tx1", "chaincode", SECRETS))
        .extracting(PrivatePayload::rwset)
        .containsExactly(Bytes.utf8("bob"));
  }

  private List<Bytes> served(String txId) throws InterruptedException {
    return request(endorser, digest(txId, 0, 0)).stream()
        .flatMap(element -> element.payload().stream())
        .toList();
  }

  @Test
  void nothingIsServedWhileAPurgeWaitsAndTheRestAsSoonAsTheStoreWorks() throws Exception {
    FailingStore failing = new FailingStore(store);
    PrivateDataHandler handler = handle(failing);
    done(push(CHANNEL, data("tx1", "alice bob")));
    handler.committed(CHANNEL, 9, Bytes.utf8("tx1"));
    assertThat(served("tx1")).containsExactly(Bytes.utf8("alice bob"));

    handler.committed(CHANNEL, 10, Bytes.utf8("tx2 alice"));
    assertThat(served("tx1")).isEmpty();

    failing.works = true;
    assertThat(served("tx1")).containsExactly(Bytes.utf8("bob"));
  }

  @Test
  void dataThatArrivesAfterItsPurgeWasDiscardedIsNotServed() throws Exception {
    FailingStore failing = new FailingStore(store);
    PrivateDataHandler handler = handle(failing);
    handler.committed(CHANNEL, 9, Bytes.utf8("tx1,tx2 alice"));
    handler.committed(CHANNEL, 10, Bytes.utf8("tx,".repeat(300_000)));
    failing.works = true;
    handler.committed(CHANNEL, 11, Bytes.utf8("tx3"));

    done(push(CHANNEL, data("tx1", "alice")));

    assertThat(served("tx1")).isEmpty();
  }

  /** A ledger of height 12, in which block 9 has tx1 and block 10 purges one of its keys. */
  private static Optional<Bytes> read(long number) {
    return Optional.of(Bytes.utf8(number == 9 ? "tx1" : number == 10 ? "tx2 alice" : "other"));
  }

  /** Stores the data of tx1, and reports the blocks from 5 up to a height. */
  private void runUpTo(long height) {
    try (PrivateDataHandler handler = handle(store)) {
      done(push(CHANNEL, data("tx1", "alice bob")));
      for (long number = 5; number < height; number++) {
        handler.committed(CHANNEL, number, read(number).orElseThrow());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {6, 10, 11, 12})
  void restartReplaysOnlyTheBlocksThatTheStoreHasMissed(long reached) throws Exception {
    List<Long> replayed = new CopyOnWriteArrayList<>();
    runUpTo(reached);

    handle(store)
        .resume(
            CHANNEL,
            12,
            number -> {
              replayed.add(number);
              return read(number);
            });

    assertThat(served("tx1")).containsExactly(Bytes.utf8("bob"));
    // The first read only shows that the ledger has more than its join block.
    assertThat(replayed.stream().skip(1)).isEqualTo(LongStream.range(reached, 12).boxed().toList());
  }

  @ParameterizedTest
  @ValueSource(longs = {10, 11})
  void missedBlockThatTheLedgerLacksCountsAsSkipped(long lacking) throws Exception {
    runUpTo(10);

    handle(store).resume(CHANNEL, 12, number -> read(number).filter(_ -> number != lacking));

    assertThat(served("tx1")).isEmpty();
  }

  private void reportHeightOfEndorser(long height) {
    done(endorser.updateLedgerHeight(height, CHANNEL));
    await()
        .atMost(TIMEOUT)
        .until(() ->
            keeper.peersOfChannel(CHANNEL).stream()
                .anyMatch(peer -> peer.properties().ledgerHeight() == height));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 4})
  void nodeWithoutALedgerServesNothingUntilItHasCaughtUp(long joinBlock) throws Exception {
    runUpTo(10);
    reportHeightOfEndorser(12);

    PrivateDataHandler handler = handle(store);
    handler.resume(CHANNEL, joinBlock + 1, number -> read(number).filter(_ -> number == joinBlock));
    for (long number = joinBlock + 1; number < 12; number++) {
      assertThat(served("tx1")).isEmpty();
      handler.committed(CHANNEL, number, read(number).orElseThrow());
    }

    assertThat(served("tx1")).containsExactly(Bytes.utf8("bob"));
    reportHeightOfEndorser(13);
    assertThat(served("tx1")).containsExactly(Bytes.utf8("bob"));
  }

  @Test
  void nodeWithALedgerServesItsDataWhileItCatchesUp() throws Exception {
    runUpTo(12);
    reportHeightOfEndorser(100);

    handle(store).resume(CHANNEL, 12, PrivateDataHandlerTest::read);

    assertThat(served("tx1")).containsExactly(Bytes.utf8("bob"));
  }

  @Test
  void storeThatHasMissedNothingNeedsNoLedger() throws Exception {
    runUpTo(12);

    handle(store).resume(CHANNEL, 12, _ -> Optional.empty());

    assertThat(served("tx1")).containsExactly(Bytes.utf8("bob"));
  }

  @Test
  void storeThatRecordsNoHeightGetsItsMissedPurgeOnceItWorks() throws Exception {
    FailingStore failing = new FailingStore(store);
    runUpTo(10);

    handle(failing).resume(CHANNEL, 12, PrivateDataHandlerTest::read);
    assertThat(served("tx1")).isEmpty();

    failing.works = true;
    assertThat(served("tx1")).containsExactly(Bytes.utf8("bob"));
  }

  @Test
  void ledgerThatClosesWithTheHandlerDuringAReplayHidesNoData() throws Exception {
    runUpTo(10);
    PrivateDataHandler stopping = handle(store);
    stopping.resume(
        CHANNEL,
        12,
        _ -> {
          stopping.close();
          return Optional.empty();
        });
    stopping.committed(CHANNEL, 12, Bytes.utf8("other")); // This waits for the replay.

    handle(store).resume(CHANNEL, 13, PrivateDataHandlerTest::read);

    assertThat(served("tx1")).containsExactly(Bytes.utf8("bob"));
  }

  @Test
  void aStoreThatCannotPurgeIsReportedAndUsedFurther() {
    TransientStore simple =
        new StoreWithoutUse() {
          @Override
          public void committed(ChannelId channel, long block, List<String> txIds) {
            store.committed(channel, block, txIds);
          }

          @Override
          public void purge(
              ChannelId channel, long block, List<Purge> purges, WriteSets writeSets) {
            throw new UnsupportedOperationException("this store cannot purge");
          }
        };
    store.put(CHANNEL, data("tx1", "alice"), new Lifetime(1_000, 0), new TextFormat());
    PrivateDataHandler handler = handle(simple);
    handler.committed(CHANNEL, 9, Bytes.utf8("tx0"));
    handler.committed(CHANNEL, 10, Bytes.utf8("tx2 alice"));
    assertThat(rejections()).containsExactly(Rejection.STORE_FAILED);
    handler.committed(CHANNEL, 11, Bytes.utf8("tx1"));

    assertThat(store.txIdAt(CHANNEL, 11, 0)).contains("tx1");
  }

  @Test
  void aResponseContainsOnlyWhatFits() throws InterruptedException {
    Bytes configs = identityOf(endorser);
    handle(store);
    for (String txId : List.of("tx1", "tx2")) {
      done(push(CHANNEL, data(SECRETS, txId, Bytes.wrap(new byte[3 << 20]), configs)));
    }
    done(push(CHANNEL, data("tx3", "small")));

    assertThat(request(endorser, digest("tx1", 9, 0), digest("tx2", 9, 1), digest("tx3", 9, 2)))
        .extracting(element -> element.digest().txId())
        .containsExactly("tx1", "tx3");
  }

  @Test
  void timesAreReported() throws InterruptedException {
    PrivateDataHandler handler = handle(store);
    request(endorser, digest("tx1", 9, 3));
    handler.committed(CHANNEL, 9, Bytes.utf8("tx1"));

    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(nodes.eventsOf(keeper).events(GossipEvent.PrivateDataHandled.class))
                .extracting(GossipEvent.PrivateDataHandled::step)
                .contains(PrivateDataStep.RETRIEVE, PrivateDataStep.PURGE));
  }
}
