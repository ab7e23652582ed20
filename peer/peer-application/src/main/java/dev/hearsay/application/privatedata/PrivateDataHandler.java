// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.privatedata;

import dev.hearsay.application.loop.SystemTime;
import dev.hearsay.application.privatedata.WaitingBlocks.WaitingBlock;
import dev.hearsay.application.service.CommitService;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.HeapLimits;
import dev.hearsay.application.service.IncomingMessage;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.channel.ChannelPeer;
import dev.hearsay.domain.config.CollectionConfig;
import dev.hearsay.domain.connection.Rejections;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.event.GossipEvent.PrivateDataStep;
import dev.hearsay.domain.id.BlockNumbers;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.ConnectionInfo;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.PrivateDataDigest;
import dev.hearsay.domain.message.Content.PrivateDataElement;
import dev.hearsay.domain.message.Content.PrivateDataMessage;
import dev.hearsay.domain.message.Content.PrivatePayload;
import dev.hearsay.domain.message.Content.RemotePrivateDataRequest;
import dev.hearsay.domain.message.Content.RemotePrivateDataResponse;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.message.Tag;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.TransientStore;
import dev.hearsay.domain.port.TransientStore.Lifetime;
import dev.hearsay.domain.port.TransientStore.Outcome;
import dev.hearsay.domain.port.TransientStore.Purge;
import dev.hearsay.domain.time.Now;
import dev.hearsay.platform.ThreadPool;
import dev.hearsay.platform.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Stores private data from endorsers and serves that data to peers on request, for all of a node's
 * channels.
 *
 * <p>Data is acknowledged once it has been stored. The handler also responds immediately when it
 * cannot do what a peer asks. If data is not stored, the response gives the reason. If a peer is
 * not entitled to any of the stored data that it requests, the response is an empty list. Only
 * peers that may read the channel are served. A peer receives a collection's data if the identity
 * from its handshake satisfies the collection's policy. While a purge is waiting for the store, no
 * data of its channel is served.
 *
 * <p>The handler uses its own threads, so a slow store does not delay anything else in the node.
 * Incoming data is stored concurrently, and is rejected if the store's backlog is too large.
 * Requests are handled sequentially, as in Fabric.
 *
 * <p>{@code hearsay node} starts a handler in {@code PrivateDataModule}. An embedded node has its
 * own, which steps aside if the application starts another. To start a handler:
 *
 * <ol>
 *   <li>Call {@link #start} with an {@code MvTransientStore} (file-based), an {@link
 *       InMemoryTransientStore} or your own {@link TransientStore}.
 *   <li>Call {@link #resume} for each channel before the node joins it. Otherwise, the store misses
 *       the purges that were waiting for it when the process stopped.
 *   <li>Pass each block to {@link #committed} before you append it to your ledger. Otherwise, the
 *       store keeps expired and purged data, and rejects new data once it is full.
 *   <li>Return a {@code FabricWriteSets} from {@link PrivateDataFormat#writeSets}, so that the
 *       handler can see which keys a block purges.
 * </ol>
 *
 * <p>Alternatively, subscribe to {@code PrivateDataMessage} and {@code RemotePrivateDataRequest}
 * with {@link GossipService#acceptPassThrough}, and respond to those messages yourself.
 */
public final class PrivateDataHandler implements AutoCloseable {

  /** The number of blocks for which Fabric's sample configuration keeps private data. */
  public static final int DEFAULT_RETENTION = 20_000;

  /** The default capacity of a store on disk. */
  public static final int DEFAULT_STORE_BYTES = 1 << 30;

  /**
   * The maximum amount of data that may be waiting to be stored. This limit applies when the heap
   * is large. A single message that exceeds this limit is accepted if nothing else is waiting.
   */
  private static final int MAX_WAITING_KIB = 32 << 10;

  /** The memory that a waiting message is assumed to need in addition to its content. */
  private static final int OVERHEAD_KIB = 16;

  /**
   * The maximum number of concurrent writes, which a store can save together. Each write needs a
   * thread, so peers can make the node start this many.
   */
  private static final int MAX_WRITERS = 64;

  /** The maximum size of a response. It is exceeded only if the first element alone is larger. */
  private static final long MAX_RESPONSE_BYTES = 4 << 20;

  /**
   * The maximum number of digests handled per request. No block needs this many. Additional digests
   * are ignored.
   */
  private static final int MAX_DIGESTS = 10_000;

  /** The maximum time that a ledger waits for the store. */
  private static final Duration STORE_TIMEOUT = Duration.ofSeconds(1);

  private final ThreadPool writers = Threads.pool("private-data", MAX_WRITERS);
  private final ThreadPool purger = Threads.pool("purge", 1);
  private final GossipService service;
  private final MessageCryptoService crypto;
  private final TransientStore store;
  private final PrivateDataFormat format;
  private final long retention;
  private final Supplier<Now> clock = new SystemTime();
  private final Rejections rejections;
  private final Subscription<IncomingMessage> pushes;
  private final Subscription<IncomingMessage> requests;
  private final int maxWaitingKib =
      (int) Math.min(MAX_WAITING_KIB, HeapLimits.ofThisProcess().privateData() >> 10);
  private final Semaphore free = new Semaphore(maxWaitingKib);

  /** The blocks that the store has not processed yet. */
  private final WaitingBlocks waiting = new WaitingBlocks((long) maxWaitingKib << 10);

  /** The number of the last block that was reported in each channel. */
  private final Map<ChannelId, Long> lastBlocks = new ConcurrentHashMap<>();

  /** The channels that have started again at their join block, and have not caught up yet. */
  private final Set<ChannelId> startedOver = ConcurrentHashMap.newKeySet();

  /** The most recent pass over the waiting blocks. Guarded by this object. */
  private CompletableFuture<Void> lastPass = CompletableFuture.completedFuture(null);

  /** The most recent block notification that timed out. */
  private volatile CompletableFuture<Void> late = CompletableFuture.completedFuture(null);

  /** Whether the store processed the last block successfully. */
  private volatile boolean storeHealthy;

  private volatile boolean isClosed;

  private PrivateDataHandler(
      GossipService service,
      MessageCryptoService crypto,
      TransientStore store,
      PrivateDataFormat format,
      long retention,
      Function<Class<? extends Content>, Subscription<IncomingMessage>> subscribe) {
    var _ = LedgerCrypto.of(crypto);
    this.service = service;
    this.crypto = crypto;
    this.store = store;
    this.format = format;
    this.retention = retention;
    this.rejections = new Rejections(service.metrics());
    this.pushes = subscribe.apply(PrivateDataMessage.class);
    this.requests = subscribe.apply(RemotePrivateDataRequest.class);
  }

  private PrivateDataHandler listen() {
    pushes.consume(this::acceptPush);
    requests.consume(this::handle);
    return this;
  }

  /**
   * Starts handling a node's private data messages.
   *
   * @param crypto the node's crypto service
   * @param store the transient store, which this handler does not close
   * @param retention the maximum number of blocks for which data is kept after its endorsement,
   *     unsigned
   */
  public static PrivateDataHandler start(
      GossipService service,
      MessageCryptoService crypto,
      TransientStore store,
      PrivateDataFormat format,
      long retention) {
    return new PrivateDataHandler(
            service,
            crypto,
            store,
            format,
            retention,
            content ->
                service.acceptPassThrough(
                    MessageFilter.<IncomingMessage>everything().saying(content)))
        .listen();
  }

  /**
   * Works like {@link #start}, but leaves the messages that the application subscribes to alone.
   */
  @InternalApi
  public static PrivateDataHandler startAsFallback(
      CommitService service,
      MessageCryptoService crypto,
      TransientStore store,
      PrivateDataFormat format) {
    return new PrivateDataHandler(
            service, crypto, store, format, DEFAULT_RETENTION, service::acceptUnclaimed)
        .listen();
  }

  private void acceptPush(IncomingMessage message) {
    int bytes = message.received().signed().envelope().weight();
    int needed = Math.min(OVERHEAD_KIB + (bytes >> 10), maxWaitingKib);
    if (!free.tryAcquire(needed)) {
      refuse(message, Rejection.OVERLOADED, "too much private data is waiting to be written");
      return;
    }
    writers.execute(() -> {
      try {
        handle(message);
      } finally {
        free.release(needed);
      }
    });
  }

  private void handle(IncomingMessage message) {
    ChannelId channel = message.received().signed().message().channel();
    try {
      if (service.view().channel(channel).isEmpty()) {
        refuse(message, Rejection.UNKNOWN_CHANNEL, "channel '" + channel + "'");
      } else if (!AdapterException.call(
          crypto, "isReader", () -> crypto.isReader(channel, message.from()))) {
        refuse(message, Rejection.READERS_RULE_NOT_MET, "channel '" + channel + "'");
      } else if (message.content() instanceof PrivateDataMessage(PrivatePayload payload)) {
        keep(message, channel, payload);
      } else if (message.content() instanceof RemotePrivateDataRequest(var digests)) {
        respond(message, elements(message.from(), channel, digests));
      }
    } catch (AdapterException failure) {
      // The count of rejections does not show whether the failure affects private data.
      service.metrics().on(new GossipEvent.PrivateDataCryptoFailed(channel, clock.get().wall()));
      refuse(message, Rejection.CRYPTO_ADAPTER_FAILED, failure.getMessage());
    } catch (RuntimeException failure) {
      refuse(message, Rejection.STORE_FAILED, failure.toString());
    }
  }

  // ---- Data from endorsers

  private void keep(IncomingMessage message, ChannelId channel, PrivatePayload payload) {
    if (payload.txId().isEmpty() || payload.rwset().isEmpty()) {
      refuse(message, Rejection.MISSING_PART, "private data without transaction ID or content");
      return;
    }
    Optional<CollectionConfig> collection;
    try {
      collection = format.collection(payload.collectionConfigs(), payload.collection());
    } catch (IllegalArgumentException malformed) {
      refuse(message, Rejection.BAD_COLLECTION, String.valueOf(malformed.getMessage()));
      return;
    }
    if (collection.isEmpty()) {
      refuse(message, Rejection.BAD_COLLECTION, "no configuration for " + payload.collection());
      return;
    }
    Lifetime lifetime =
        new Lifetime(endOf(payload.simulationHeight()), collection.get().blockToLive());
    Outcome outcome = store.put(channel, payload, lifetime, format.writeSets());
    switch (outcome) {
      case Outcome.Kept _ -> message.acknowledge("");
      case Outcome.Refused(String detail) -> refuse(message, Rejection.NOT_STORED, detail);
    }
  }

  private long endOf(long simulationHeight) {
    long end = simulationHeight + retention;
    return BlockNumbers.isBelow(end, simulationHeight) ? BlockNumbers.HIGHEST : end;
  }

  private void refuse(IncomingMessage message, Rejection reason, String detail) {
    rejections.add(reason, message.from(), detail);
    if (message.content() instanceof RemotePrivateDataRequest) {
      respond(message, List.of());
    } else {
      // An exception's text can include local paths and hosts, which other peers should not see.
      boolean isException =
          reason == Rejection.STORE_FAILED || reason == Rejection.CRYPTO_ADAPTER_FAILED;
      message.acknowledge(isException ? reason.words() : reason.explained(detail));
    }
  }

  private void reportTime(ChannelId channel, PrivateDataStep step, long beginNanos) {
    Duration elapsed = clock.get().since(beginNanos);
    service.metrics().on(new GossipEvent.PrivateDataHandled(channel, step, elapsed));
  }

  // ---- Requests from peers

  private static void respond(IncomingMessage request, List<PrivateDataElement> elements) {
    GossipMessage asked = request.received().signed().message();
    request.respond(
        new GossipMessage(
            asked.nonce(),
            asked.channel(),
            Tag.CHAN_ONLY,
            new RemotePrivateDataResponse(elements)));
  }

  /** Returns the requested data that is stored here and that the peer is entitled to. */
  private List<PrivateDataElement> elements(
      ConnectionInfo from, ChannelId channel, List<PrivateDataDigest> digests) {
    long begin = clock.get().elapsedNanos();
    if (waiting.mayPurge(channel) && late.isDone()) {
      awaitStore(channel, processWaitingBlocks(storeExecutor()));
    }
    if (waiting.mayPurge(channel) || isCatchingUp(channel)) {
      throw new IllegalStateException("the store has yet to see blocks that may purge data");
    }
    Signers signer =
        AdapterException.call(
            crypto, "signer", () -> LedgerCrypto.of(crypto).signer(channel, from.peer()));
    List<PrivateDataElement> elements = new ArrayList<>();
    long bytes = 0;
    int denied = 0;
    for (PrivateDataDigest digest : first(digests)) {
      List<PrivatePayload> found = find(channel, digest);
      List<Bytes> permitted =
          found.stream()
              .filter(data -> isEntitled(signer, data))
              .map(PrivatePayload::rwset)
              .toList();
      long size = permitted.stream().mapToLong(Bytes::length).sum();
      denied += found.size() - permitted.size();
      if (!permitted.isEmpty() && (elements.isEmpty() || bytes + size <= MAX_RESPONSE_BYTES)) {
        bytes += size;
        elements.add(new PrivateDataElement(digest, permitted));
      }
    }
    if (denied > 0) {
      rejections.add(Rejection.COLLECTION_RULE_NOT_MET, from, denied + " requested");
    }
    reportTime(channel, PrivateDataStep.RETRIEVE, begin);
    return elements;
  }

  private boolean isCatchingUp(ChannelId channel) {
    if (!startedOver.contains(channel)) {
      return false;
    }
    List<ChannelPeer> peers = service.peersOfChannel(channel);
    long height = lastBlocks.getOrDefault(channel, 0L) + 1;
    boolean isBehind =
        peers.stream()
            .anyMatch(peer -> BlockNumbers.isBelow(height, peer.properties().ledgerHeight()));
    if (!isBehind && !peers.isEmpty()) {
      startedOver.remove(channel);
    }
    return isBehind;
  }

  private static Set<PrivateDataDigest> first(List<PrivateDataDigest> digests) {
    return new LinkedHashSet<>(digests.subList(0, Math.min(digests.size(), MAX_DIGESTS)));
  }

  /**
   * Looks up data by transaction ID or by the transaction's position in its block. A peer uses the
   * position if it is missing a block's private data and does not know the block's transaction IDs.
   */
  private List<PrivatePayload> find(ChannelId channel, PrivateDataDigest digest) {
    Optional<String> txId =
        digest.txId().isEmpty()
            ? store.txIdAt(channel, digest.blockNumber(), digest.positionInBlock())
            : Optional.of(digest.txId());
    return txId.map(id -> store.find(channel, id, digest.namespace(), digest.collection()))
        .orElse(List.of());
  }

  /**
   * Checks a peer against the collection configuration that accompanied this particular payload.
   * Configurations sent with other payloads are ignored, because any channel member can send data
   * for the same transaction.
   */
  private boolean isEntitled(Signers signer, PrivatePayload data) {
    return format
        .collection(data.collectionConfigs(), data.collection())
        .filter(
            collection -> AdapterException.call(crypto, "signer", () -> collection.admits(signer)))
        .isPresent();
  }

  // ---- Blocks

  /**
   * Brings the store up to date with a channel's ledger. Call this before the channel's first block
   * after a start. In the background, the store gets the blocks that it missed while it was failing
   * or in a crash. Until then, the channel's data is not served. Blocks that the ledger does not
   * have count as {@linkplain #skippedTo skipped}. A read that throws is repeated later.
   *
   * <p>A ledger that has only its join block cannot supply the missed blocks. The data is then not
   * served until the channel has reached the heights that its peers report.
   *
   * @param height the number of the ledger's next block, unsigned
   */
  public void resume(ChannelId channel, long height, BlockReader ledger) {
    lastBlocks.merge(channel, height - 1, BlockNumbers::higher);
    if (!store.isUnused()) {
      startedOver.add(channel);
    }
    if (BlockNumbers.isBelow(1, height)) {
      waiting.add(new WaitingBlock(channel, height, List.of(), List.of(), ledger));
      // A long replay on the store's own thread would delay the data from endorsers.
      var _ = processWaitingBlocks(purger);
    }
  }

  /**
   * Notifies the store of a channel's next block. Call this before appending the block to the
   * ledger, so that the block is delivered again if the process crashes in between.
   *
   * <p>This method removes any data that is purged by the block's transactions, whether or not
   * those transactions are valid. A node that does not validate transactions cannot tell valid ones
   * from invalid ones. If an invalid transaction causes data to be removed here, the ledgers of
   * other peers still hold that data.
   *
   * <p>The store never stalls a ledger. If the store fails or takes longer than a second, the
   * problem is reported once, and blocks are queued until the store recovers. If too many blocks
   * are queued, they are discarded, and the store later removes all data in the affected channels,
   * because the discarded blocks may have purged some of that data.
   */
  public void committed(ChannelId channel, long number, Bytes block) {
    Long previous = lastBlocks.put(channel, number);
    if (previous != null && BlockNumbers.isBelow(previous + 1, number)) {
      skippedTo(channel, number);
    }
    long begin = clock.get().elapsedNanos();
    WaitingBlock parsed = parse(channel, number, block);
    boolean keepsUp = storeHealthy && waiting.isEmpty();
    waiting.add(parsed);
    if (!late.isDone()) {
      return;
    }
    CompletableFuture<Void> call = processWaitingBlocks(storeExecutor());
    // Without data or purges, the store saves nothing that a crash could lose.
    boolean savesNothing = parsed.purges().isEmpty() && store.isUnused();
    if (!savesNothing || !keepsUp) {
      awaitStore(channel, call);
    }
    reportTime(channel, PrivateDataStep.PURGE, begin);
  }

  private WaitingBlock parse(ChannelId channel, long number, Bytes block) {
    List<Purge> purges = format.writeSets().purges(block);
    return new WaitingBlock(channel, number, format.txIds(block), purges, /* gap= */ null);
  }

  /**
   * Notifies the store that the blocks before {@code next} were missed, so that it stops serving
   * the data that they may have purged. {@link #committed} notices a gap after {@link #resume} or
   * between two calls, so call this method only for a gap that precedes both.
   */
  public void skippedTo(ChannelId channel, long next) {
    waiting.add(new WaitingBlock(channel, next, List.of(), List.of(), _ -> Optional.empty()));
    if (late.isDone()) {
      awaitStore(channel, processWaitingBlocks(storeExecutor()));
    }
  }

  private void awaitStore(ChannelId channel, CompletableFuture<Void> call) {
    try {
      call.get(STORE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      storeHealthy = true;
    } catch (TimeoutException tooLong) {
      late = call;
      blockMissed(channel, "timed out after " + STORE_TIMEOUT);
    } catch (ExecutionException failed) {
      blockMissed(channel, String.valueOf(failed.getCause()));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private Executor storeExecutor() {
    return store.executor().orElse(purger::execute)::accept;
  }

  /** Starts a pass after the previous one, so that the store's thread never waits for a pass. */
  private synchronized CompletableFuture<Void> processWaitingBlocks(Executor executor) {
    Runnable pass = () -> waiting.forEach(this::notifyStore);
    lastPass = lastPass.exceptionally(_ -> null).thenRunAsync(pass, executor);
    return lastPass;
  }

  private void notifyStore(WaitingBlock block) {
    ChannelId channel = block.channel();
    if (block.gap() != null) {
      replay(channel, block.number(), block.gap());
      return;
    }
    if (block.isAfterAll()) {
      // The discarded blocks may also purge data that has not arrived yet.
      store.skippedTo(channel, lastBlocks.getOrDefault(channel, 0L) + 1);
    }
    store.committed(channel, block.number(), block.txIds());
    if (!block.purges().isEmpty()) {
      store.purge(channel, block.number(), block.purges(), format.writeSets());
    }
    store.processed(channel, block.number() + 1);
  }

  /** Reports the blocks below {@code height} that the store has missed, or else skips them. */
  private void replay(ChannelId channel, long height, BlockReader ledger) {
    long next = store.resume(channel, height);
    if (startedOver.contains(channel) && ledger.read(height - 2).isPresent()) {
      startedOver.remove(channel);
    }
    // The data that earlier blocks could purge has expired.
    long first = BlockNumbers.higher(next, height - BlockNumbers.lower(height, retention));
    for (long number = first; BlockNumbers.isBelow(number, height); number++) {
      Optional<Bytes> block = ledger.read(number);
      if (isClosed) {
        // A closed ledger has no blocks, and skipping them would hide the store's data for good.
        throw new IllegalStateException("the private data handler is closed");
      }
      if (block.isPresent()) {
        if (number != next) {
          store.skippedTo(channel, number);
        }
        notifyStore(parse(channel, number, block.get()));
        next = number + 1;
      }
    }
    if (BlockNumbers.isBelow(next, height)) {
      store.skippedTo(channel, height);
    }
  }

  private void blockMissed(ChannelId channel, String reason) {
    if (storeHealthy) {
      storeHealthy = false;
      rejections.add(Rejection.STORE_FAILED, "channel " + channel, reason);
    }
  }

  /** Stops handling messages. The store may be closed afterward. */
  @Override
  public void close() {
    isClosed = true;
    storeHealthy = false;
    pushes.close();
    requests.close();
    writers.release();
    purger.release();
  }
}
