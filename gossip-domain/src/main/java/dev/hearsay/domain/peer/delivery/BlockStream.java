// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.peer.delivery;

import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.port.OrdererListener.ProbeResult;
import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.Progress;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Streams a channel's blocks from one orderer at a time, starting at the ledger height. The stream
 * is <em>Waiting</em> while it has no orderer, and <em>Reading</em> while a delivery is open. These
 * are all transitions:
 *
 * <pre>
 * From     To       Trigger
 * -------  -------  ------------------------------------------------------------------------
 * Waiting  Reading  The OrdererSelector offers an orderer whose retry pause is over.
 *
 * Reading  Waiting  The delivery fails, or the orderer ends it.
 *          Waiting  The orderer sends an invalid block.
 *          Waiting  Suspicion proves that the next block exists, and it is not arriving.
 *          Waiting  A new configuration removes the orderer, or changes its TLS roots.
 *          Waiting  A former orderer has had its time, so the listed ones are tried again.
 *          Reading  The connection is lost while no block is missing (same orderer).
 *          Reading  Peers have taken the ledger far ahead of the stream (same orderer).
 *
 * Any      Stopped  stop, or no orderer has served an elected leader for too long.
 * </pre>
 *
 * <p>Only the first three ways from Reading to Waiting are reported as failures. {@link Suspicion}
 * leaves an orderer alone while a large block is making {@link Progress}. A failure ends when an
 * orderer is reached, unless it keeps losing the connection in the same {@link BrokenBlock}.
 *
 * <p>The stream does not keep a position of its own. It uses the ledger height, which also advances
 * when blocks arrive from other peers.
 *
 * <p>Blocks are requested one at a time, because the size of the next block is unknown. That costs
 * no round trip, since the transport reads ahead by a limited number of bytes.
 *
 * <p>Confined to one thread.
 */
@InternalApi
public final class BlockStream {

  /** The maximum interval between checks for a lagging orderer. */
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  /**
   * How long a dynamic (elected) leader keeps trying to reach an orderer if other peers are
   * receiving blocks in the meantime.
   */
  private static final Duration GIVE_UP_IF_BEHIND = Duration.ofSeconds(30);

  /** An orderer that sends nothing for this long is assumed to have no more blocks. */
  private static final Duration IDLE_TIME = Duration.ofMillis(100);

  /**
   * A connection that closes before this much time has passed is treated as a failure, even if no
   * block is missing.
   */
  private static final Duration MIN_CONNECTION_LIFETIME = Duration.ofSeconds(2);

  /** If the ledger is more than this many blocks ahead, reconnecting is cheaper than reading on. */
  private static final int MAX_REDUNDANT_BLOCKS = 10;

  private static final int MAX_DOUBLINGS = 5;

  private final ChannelId channel;
  private final DeliverySettings settings;
  private final boolean isStatic;
  private final DeliveryOwner owner;
  private final DeliveryPorts ports;
  private final OrdererSelector selector;
  private final Suspicion suspicion;
  private final BrokenBlock brokenBlock = new BrokenBlock();
  private final Map<DeliveryEnd, Long> ends = new EnumMap<>(DeliveryEnd.class);
  private OrderingService orderers = OrderingService.NONE;
  private @Nullable Source source;
  private boolean stopped;
  private @Nullable DeliveryTimer lastTimer;
  private long blocks;
  private Instant lastBlock;

  /** The last time that an orderer was known to be serving this node. */
  private long servedNanos;

  /** The height that this stream has reached. The ledger may have more blocks from peers. */
  private long servedHeight;

  /**
   * The reason for the last orderer failure, or empty if an orderer has been reached since then.
   */
  private String problem = "";

  /** The same reason, without any text from the network. */
  private String problemKind = "";

  /** The number of consecutive connections to a former orderer that have yielded no block. */
  private int silentFallbacks;

  /** What is known about the far end of a delivery, which may be just a proxy. */
  private enum Contact {
    /** Nothing is known, so silence counts as success. */
    PRESUMED,
    /** The same, but the previous delivery was lost without any sign of the orderer. */
    DOUBTFUL,
    /** The client has reported that the orderer does not answer. */
    CONNECTED_BUT_SILENT,
    /** A block has begun to arrive, or the client has received another answer. */
    CONFIRMED
  }

  /** The orderer that is currently sending blocks. */
  private static final class Source {
    private final Orderer orderer;
    private final long delivery;
    private final long openedNanos;

    private final Progress progress = new Progress();
    private Contact contact;

    /** The number of the next block that this orderer will send. */
    private long next;

    /**
     * The last time that the orderer sent a block or was allowed to send more, or null before the
     * first block.
     */
    private @Nullable Long busyNanos;

    private boolean hasOldBlocks = true;

    /** Whether the orderer has been allowed to send its next block. */
    private boolean maySend;

    Source(Orderer orderer, long delivery, long next, Contact contact, Now now) {
      this.orderer = orderer;
      this.contact = contact;
      this.delivery = delivery;
      this.next = next;
      this.openedNanos = now.elapsedNanos();
    }

    /**
     * Advances the last activity time. A queued block may have arrived before the orderer was last
     * allowed to send more, so this method never moves the time backward.
     */
    void markBusy(Now now) {
      busyNanos = busyNanos == null ? now.elapsedNanos() : Math.max(busyNanos, now.elapsedNanos());
    }

    /**
     * Records a block, and determines whether it was newly created rather than part of a backlog.
     */
    void received(Now arrival) {
      next++;
      contact = Contact.CONFIRMED;
      progress.complete(arrival);
      maySend = false;
      hasOldBlocks &= busyNanos == null || !arrival.hasPassed(IDLE_TIME, busyNanos);
      markBusy(arrival);
    }
  }

  /**
   * Creates a stream and starts fetching blocks.
   *
   * @param isStatic whether the node keeps trying indefinitely when no orderer can be reached
   */
  public BlockStream(
      ChannelId channel,
      DeliverySettings settings,
      boolean isStatic,
      DeliveryOwner owner,
      DeliveryPorts ports,
      Now now) {
    this.channel = channel;
    this.settings = settings;
    this.isStatic = isStatic;
    this.owner = owner;
    this.ports = ports;
    this.selector = ports.selector();
    this.suspicion = new Suspicion(channel, settings, owner, ports, now);
    this.lastBlock = now.wall();
    this.servedNanos = now.elapsedNanos();
    this.servedHeight = owner.height();
    proceed(now);
  }

  /** Stops the stream permanently. The owner receives no further callbacks. */
  public void stop() {
    stopped = true;
    problem = problem.isEmpty() ? "fetching has stopped" : problem;
    disconnect();
  }

  private void disconnect() {
    suspicion.cancelRequests();
    if (source != null) {
      ports.client().cancel(source.delivery);
      source = null;
    }
  }

  /** Handles a timer. */
  public void wake(DeliveryTimer timer, Now now) {
    suspicion.watch().ifPresent(watch -> watch.wake(timer, now));
    if (timer.equals(lastTimer)) {
      proceed(now);
    }
  }

  /** Performs any work that is due, and sets the next timer. */
  private void proceed(Now now) {
    if (stopped) {
      return;
    }
    readOrderers();
    if (source != null && !isListed(source) && isOverdue(source, now)) {
      retryListedOrderers(source, now);
    }
    if (source != null) {
      check(source, now);
    }
    if (source == null) {
      suspicion.clear(now);
      selector.next(now).ifPresent(orderer -> open(orderer, Contact.PRESUMED, now));
    }
    if (!isStatic && now.hasPassed(giveUpTimeout(), servedNanos)) {
      stop();
      owner.gaveUp();
    } else {
      Duration pause = selector.shortestPause(now, List.of()).orElse(CHECK_INTERVAL);
      boolean isWaiting = source == null && pause.compareTo(CHECK_INTERVAL) < 0;
      lastTimer = new DeliveryTimer();
      ports.scheduler().schedule(isWaiting ? pause : CHECK_INTERVAL, lastTimer);
    }
  }

  /**
   * Refreshes the orderer list. Disconnects from the current orderer if it is no longer in the
   * configuration, or if its TLS roots have changed, because the connection was authenticated with
   * the previous roots.
   */
  private void readOrderers() {
    OrderingService newest = owner.orderers();
    if (!newest.equals(orderers)) {
      orderers = newest;
      selector.replace(newest.orderers());
      suspicion.cancelRequests();
      if (source != null && !isListed(source)) {
        disconnect();
      }
    }
  }

  /**
   * Returns whether a former orderer has been used for long enough. Its first block is not cut off.
   * The time doubles whenever the orderer has sent nothing, in case the client reports no progress.
   */
  private boolean isOverdue(Source former, Now now) {
    int doublings = Math.min(silentFallbacks, MAX_DOUBLINGS);
    return now.hasPassed(settings.lagTimeout().multipliedBy(1L << doublings), former.openedNanos)
        && (former.busyNanos != null || !former.progress.isArriving(now));
  }

  private void retryListedOrderers(Source former, Now now) {
    silentFallbacks = former.busyNanos == null ? silentFallbacks + 1 : 0;
    disconnect();
    selector.failed(former.orderer, DeliveryEnd.LAGGING, now);
  }

  private boolean isListed(Source current) {
    return orderers.orderers().contains(current.orderer);
  }

  private Duration giveUpTimeout() {
    boolean isBehind = isBelow(servedHeight, owner.statedHeight());
    boolean isShort = settings.giveUpAfter().compareTo(GIVE_UP_IF_BEHIND) < 0;
    return isBehind && !isShort ? GIVE_UP_IF_BEHIND : settings.giveUpAfter();
  }

  private void open(Orderer orderer, Contact contact, Now now) {
    long delivery = ports.deliveryNumbers().getAsLong();
    long first = owner.height();
    Source opened = new Source(orderer, delivery, first, contact, now);
    source = opened;
    ports.client().deliver(delivery, orderer, DeliverRequest.from(channel, first, Content.BLOCKS));
    requestNext(opened, 0, now);
  }

  /** Lets the orderer send one more block, unless the unstored bytes use up the owner's memory. */
  private void requestNext(Source from, long unstoredBytes, Now now) {
    if (!from.maySend && unstoredBytes < owner.maxFetchedBytes()) {
      from.maySend = true;
      if (from.busyNanos != null) {
        from.markBusy(now);
      }
      ports.client().request(from.delivery, 1);
    }
  }

  /** Records how well the orderer serves this node, and abandons it if it withholds a block. */
  private void check(Source current, Now now) {
    boolean isReached = isReached(current, now);
    if (isReached) {
      problem = keepsBreaking(current) ? problem : "";
      selector.reached(current.orderer);
    }
    if (current.progress.isArriving(now) || !current.maySend) {
      markServed(now);
      return;
    }
    boolean isDoubted =
        current.contact == Contact.DOUBTFUL || current.contact == Contact.CONNECTED_BUT_SILENT;
    Optional<Suspicion.Proof> proof =
        suspicion.check(current.orderer, current.next, isDoubted, orderers, now);
    if (isReached && suspicion.isLevel(current.next)) {
      servedHeight = current.next;
    }
    // If every orderer has had its time to send the blocks that peers have, none of them serves.
    Duration forAllOrderers = settings.lagTimeout().multipliedBy(orderers.orderers().size());
    if (isReached && !suspicion.hasLaggedFor(forAllOrderers, now)) {
      servedNanos = now.elapsedNanos();
    }
    proof.ifPresent(known -> abandon(current, known.witness(), now));
  }

  /** Returns whether this orderer would send the next block, or another one would report it. */
  private boolean isReached(Source current, Now now) {
    return now.hasPassed(selector.timeToConnect(), current.openedNanos)
        && (current.contact != Contact.CONNECTED_BUT_SILENT
            || suspicion.hasReachedOtherThan(current.orderer, now));
  }

  private void markServed(Now now) {
    servedNanos = now.elapsedNanos();
    suspicion.served(now);
  }

  /** An endpoint that proves the block itself withholds nothing. Only its old stream is stuck. */
  private void abandon(Source silent, @Nullable Orderer witness, Now now) {
    disconnect();
    String block = "block " + Long.toUnsignedString(silent.next);
    if (witness == null) {
      failed(silent, DeliveryEnd.LAGGING, "peers have " + block, now);
      return;
    }
    selector.served(witness);
    if (witness.endpoint().equals(silent.orderer.endpoint())) {
      failed(silent, DeliveryEnd.CONNECTION_LOST, "the stream stalled at " + block, now);
    } else {
      failed(silent, DeliveryEnd.LAGGING, "other orderers have " + block, now);
    }
  }

  private void failed(Source failed, DeliveryEnd cause, String detail, Now now) {
    ends.merge(cause, 1L, Long::sum);
    problem = "%s: %s".formatted(failed.orderer.endpoint(), detail);
    problemKind = "%s: %s".formatted(failed.orderer.endpoint(), cause.describe());
    boolean isNew = selector.failed(failed.orderer, cause, now);
    owner.ended(failed.orderer, cause, detail, isNew);
  }

  /**
   * Handles the end of a delivery, as reported to an {@link
   * dev.hearsay.domain.port.OrdererListener}.
   */
  public void ended(long delivery, DeliveryEnd cause, String detail, Now now) {
    Source ended = source;
    if (ended == null || ended.delivery != delivery) {
      suspicion.watch().ifPresent(watch -> watch.ended(delivery, cause, now));
      return;
    }
    source = null;
    long bytes = ended.progress.incompleteBytes();
    boolean isBreak = cause == DeliveryEnd.CONNECTION_LOST && bytes > 0;
    if (!isBreak) {
      brokenBlock.unavailable(ended.orderer.endpoint());
    }
    if (isBreak
        && needsNext(ended)
        && brokenBlock.brokeOff(ended.next, ended.orderer.endpoint(), bytes)) {
      suspicion.cancelRequests();
      String advice =
          "block %s keeps breaking off, this time after %s KB; check whether a proxy or firewall limits the size or lifetime of connections (%s)"
              .formatted(Long.toUnsignedString(ended.next), bytes / 1000, detail);
      failed(ended, cause, advice, now);
    } else if (cause == DeliveryEnd.CONNECTION_LOST && isListed(ended) && hasServed(ended, now)) {
      problem = "";
      selector.served(ended.orderer);
      open(
          ended.orderer,
          ended.contact == Contact.CONFIRMED ? Contact.PRESUMED : Contact.DOUBTFUL,
          now);
    } else {
      suspicion.cancelRequests();
      failed(ended, cause, detail, now);
    }
    proceed(now);
  }

  private boolean needsNext(Source from) {
    return !isBelow(from.next, owner.height());
  }

  /** Returns whether the ledger needs a block that this orderer has repeatedly failed to finish. */
  private boolean keepsBreaking(Source from) {
    return needsNext(from)
        && brokenBlock.isLikelyToBreak(
            from.next, from.orderer.endpoint(), from.progress.incompleteBytes());
  }

  /**
   * Returns whether the orderer sent all available blocks and the connection stayed open for a
   * while. Losing such a connection is not a failure, because proxies close idle connections, often
   * before the first keepalive is sent. If a proxy cannot reach its orderer, either the client
   * reports {@link DeliveryEnd#UNREACHABLE}, or the next delivery is {@link Contact#DOUBTFUL}.
   */
  private boolean hasServed(Source ended, Now now) {
    return now.hasPassed(MIN_CONNECTION_LIFETIME, ended.openedNanos)
        && suspicion.isLevel(ended.next);
  }

  /**
   * Returns whether a delivery carries the stream's blocks, rather than another orderer's header.
   */
  public boolean carriesBlocks(long delivery) {
    return source != null && source.delivery == delivery;
  }

  /** Handles what the client has found out about the orderer of a delivery. */
  public void probed(long delivery, ProbeResult finding, Now now) {
    if (source == null || source.delivery != delivery) {
      return;
    }
    if (finding == ProbeResult.ENDPOINT_UNREACHABLE) {
      suspicion.unanswered(now);
    } else if (finding == ProbeResult.ANSWERED) {
      source.contact = Contact.CONFIRMED;
    } else if (source.contact != Contact.CONFIRMED) {
      source.contact = Contact.CONNECTED_BUT_SILENT;
      problem = "%s: %s".formatted(source.orderer.endpoint(), ProbeResult.SILENT_ORDERER_TEXT);
      problemKind = problem;
    }
  }

  /** Returns whether no orderer is known to be reachable, even if a delivery is still open. */
  public boolean isCutOff(Now now) {
    return source == null
        || !problem.isEmpty()
        || (suspicion.isUnanswered(now) && !suspicion.hasReachedOtherThan(source.orderer, now));
  }

  /**
   * Returns the address of the orderer that has failed last and the kind of failure, or an empty
   * string if an orderer is reachable. The result contains no remote text or exception message.
   */
  @InternalApi
  public String outage(Now now) {
    if (!problem.isEmpty()) {
      return problemKind;
    }
    return source != null && isCutOff(now) ? source.orderer.endpoint() + ": no answer" : "";
  }

  /**
   * Handles the progress of a large block.
   *
   * @return whether the current orderer is sending a block at the minimum rate
   */
  public boolean receiving(long delivery, int bytes, Now now) {
    if (source == null || source.delivery != delivery) {
      suspicion.watch().ifPresent(watch -> watch.receiving(delivery, bytes, now));
      return false;
    }
    source.contact = Contact.CONFIRMED;
    source.progress.advance(bytes, now);
    boolean isArriving = source.progress.isArriving(now);
    if (isArriving) {
      markServed(now);
    }
    return isArriving;
  }

  /**
   * Handles a block from an orderer.
   *
   * @param arrival the time when the block arrived, which may be earlier than {@code now} if it was
   *     queued
   */
  public void received(long delivery, Bytes block, Now arrival, Now now) {
    Source from = source;
    if (from == null || from.delivery != delivery) {
      suspicion.watch().ifPresent(watch -> watch.received(delivery, block, now));
      return;
    }
    long number = from.next;
    from.received(arrival);
    servedHeight = from.next;
    markServed(now);
    if (isBelow(from.next + MAX_REDUNDANT_BLOCKS, owner.height())
        && now.hasPassed(MIN_CONNECTION_LIFETIME, from.openedNanos)) {
      disconnect();
      open(from.orderer, Contact.PRESUMED, now);
      return;
    }
    requestNext(from, block.length(), now);
    if (isBelow(number, owner.height())) {
      return; // Another peer delivered this block first.
    }
    Optional<String> rejection = owner.add(number, block, from.hasOldBlocks);
    if (rejection.isPresent()) {
      disconnect();
      failed(from, DeliveryEnd.INVALID_BLOCK, rejection.get(), now);
      proceed(now);
    } else {
      blocks++;
      problem = "";
      lastBlock = now.wall();
      selector.served(from.orderer);
      leaveIfRemoved(now);
    }
  }

  /**
   * Switches orderers if the last block contained a configuration that removed the current orderer.
   * An owner that commits a block after {@link DeliveryOwner#add} has returned calls this again.
   */
  public void leaveIfRemoved(Now now) {
    readOrderers();
    if (source == null) {
      proceed(now);
    }
  }

  /** Lets the orderer send more blocks, now that the blocks received so far are stored. */
  public void stored(Now now) {
    if (source != null) {
      requestNext(source, 0, now);
    }
  }

  /** Returns a snapshot of the stream's status for operators. */
  public DeliveryView view() {
    Endpoint sender = source == null ? Endpoint.NONE : source.orderer.endpoint();
    String reason =
        orderers.orderers().isEmpty() ? "the channel configuration lists no orderers" : problem;
    return new DeliveryView(channel, sender, lastBlock, blocks, ends, reason);
  }
}
