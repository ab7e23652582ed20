// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.delivery;

import static dev.hearsay.domain.id.BlockNumbers.higher;
import static dev.hearsay.domain.id.BlockNumbers.isBelow;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.DeliveryEnd;
import dev.hearsay.domain.port.OrdererClient.Content;
import dev.hearsay.domain.port.OrdererClient.DeliverRequest;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one orderer sending the blocks of a channel, from the height of the ledger on. Another one
 * replaces it when it fails, sends a wrong block, or sends nothing although others have more.
 *
 * <p>There is no position but the height of the ledger, which also grows by blocks of other peers.
 *
 * <p>Used by one thread.
 */
@InternalApi
public final class BlockStream {

  /** How often the stream checks at least whether its orderer lags behind. */
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  /** When a dynamic leader gives up if others do get blocks. */
  private static final Duration GIVE_UP_IF_BEHIND = Duration.ofSeconds(30);

  /** An orderer that sends nothing for so long has no further blocks. */
  private static final Duration IDLE_TIME = Duration.ofMillis(100);

  /** A connection that ends sooner has failed, even if no block is missing. */
  private static final Duration MIN_CONNECTION_LIFETIME = Duration.ofSeconds(2);

  private static final int MAX_DOUBLINGS = 5;
  private static final int SILENCES_PER_TIMEOUT = 3;

  /** The consensus type of channels in which some orderers may cheat. */
  private static final String BYZANTINE_FAULT_TOLERANT = "BFT";

  private final ChannelId channel;
  private final DeliverySettings settings;
  private final boolean isStatic;
  private final DeliveryOwner owner;
  private final DeliveryPorts ports;
  private final OrdererSelector choice;
  private final CensorshipMonitor headers;
  private final Map<DeliveryEnd, Long> ends = new EnumMap<>(DeliveryEnd.class);
  private OrderingService orderers = OrderingService.NONE;
  private @Nullable Source source;
  private boolean stopped;
  private long lastTimer;
  private long blocks;
  private Instant lastBlock;

  /** When an orderer was last known to serve this node. */
  private long servedNanos;

  /** Why the last orderer that failed did; empty since one was reached. */
  private String problem = "";

  /**
   * Whether orderers are asked for the last stored block, too. They send it at once, unless there
   * is only a proxy that cannot reach them.
   */
  private boolean isProofNeeded;

  /** How many orderers in a row were left because others had more blocks, and none sent any. */
  private int vainChanges;

  /** An orderer that sends blocks. */
  private static final class Source {
    private final Orderer orderer;
    private final long delivery;
    private final long openedNanos;
    private final DeliveryWindow window = new DeliveryWindow();

    /** The number of the next block that it sends. */
    private long next;

    /** When it last sent a block, or was permitted to; null before the first block. */
    private @Nullable Long busyNanos;

    private boolean hasOldBlocks = true;

    /** When the last block came, or the delivery began. */
    private long receivedNanos;

    /** When it was last seen to have as many blocks as others. */
    private long upToDateNanos;

    Source(Orderer orderer, long delivery, long next, Now now) {
      this.orderer = orderer;
      this.delivery = delivery;
      this.next = next;
      this.openedNanos = now.elapsedNanos();
      this.receivedNanos = now.elapsedNanos();
      this.upToDateNanos = now.elapsedNanos();
    }

    /** Blocks that have waited here are older than the last permission to send more. */
    void markBusy(Now now) {
      busyNanos = busyNanos == null ? now.elapsedNanos() : Math.max(busyNanos, now.elapsedNanos());
    }

    /** Counts a block, and finds out whether it was created just now. */
    void received(Bytes block, Now arrival, Now now) {
      next++;
      window.received(block.length());
      hasOldBlocks &= busyNanos == null || !arrival.hasPassed(IDLE_TIME, busyNanos);
      markBusy(arrival);
      receivedNanos = now.elapsedNanos();
      upToDateNanos = now.elapsedNanos();
    }
  }

  /**
   * Starts to fetch blocks.
   *
   * @param isStatic whether the node goes on however long no orderer can be reached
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
    this.choice = new OrdererSelector(settings, ports.randomness());
    this.headers = new CensorshipMonitor(channel, owner, ports);
    this.lastBlock = now.wall();
    this.servedNanos = now.elapsedNanos();
    proceed(now);
  }

  /** Stops for good. The owner hears no more of this stream. */
  public void stop() {
    stopped = true;
    leave();
  }

  private void leave() {
    headers.stop();
    if (source != null) {
      ports.client().cancel(source.delivery);
      source = null;
    }
  }

  /** A timer has expired. */
  public void wake(DeliveryTimer timer, Now now) {
    if (timer.number() == lastTimer) {
      proceed(now);
    }
  }

  /** Does what is due, and sets the next timer. */
  private void proceed(Now now) {
    if (stopped) {
      return;
    }
    readOrderers();
    if (source != null) {
      check(source, now);
    }
    if (source == null) {
      choice.next(now).ifPresent(orderer -> open(orderer, now));
    }
    if (!isStatic && now.hasPassed(giveUpTimeout(), servedNanos)) {
      stop();
      owner.gaveUp();
    } else {
      Duration pause = choice.shortestPause(now).orElse(CHECK_INTERVAL);
      boolean isWaiting = source == null && pause.compareTo(CHECK_INTERVAL) < 0;
      ports
          .scheduler()
          .schedule(isWaiting ? pause : CHECK_INTERVAL, new DeliveryTimer(++lastTimer));
    }
  }

  /** An orderer that is no longer in the configuration is left. */
  private void readOrderers() {
    OrderingService newest = owner.orderers();
    if (!newest.equals(orderers)) {
      orderers = newest;
      choice.replace(newest.orderers());
      if (source != null && !isListed(source.orderer.endpoint())) {
        leave();
      }
    }
  }

  private boolean isListed(Endpoint endpoint) {
    return orderers.orderers().stream().anyMatch(orderer -> orderer.endpoint().equals(endpoint));
  }

  private Duration giveUpTimeout() {
    boolean isBehind = isBelow(owner.height(), owner.statedHeight());
    boolean isShort = settings.giveUpAfter().compareTo(GIVE_UP_IF_BEHIND) < 0;
    return isBehind && !isShort ? GIVE_UP_IF_BEHIND : settings.giveUpAfter();
  }

  private void open(Orderer orderer, Now now) {
    long delivery = ports.deliveryNumbers().getAsLong();
    long height = owner.height();
    long first = isProofNeeded && height != 0 ? height - 1 : height;
    Source opened = new Source(orderer, delivery, first, now);
    source = opened;
    ports.client().deliver(delivery, orderer, new DeliverRequest(channel, first, Content.BLOCKS));
    ports.client().request(delivery, opened.window.take());
  }

  /** Leaves the orderer if it has sent nothing for too long although others have more blocks. */
  private void check(Source current, Now now) {
    boolean isReached =
        now.hasPassed(settings.connectTimeout().plus(CHECK_INTERVAL), current.openedNanos);
    problem = isReached ? "" : problem;
    boolean wereAllTried = vainChanges >= orderers.orderers().size();
    if (isReached && !wereAllTried) {
      servedNanos = now.elapsedNanos();
    }
    boolean isSilent = now.hasPassed(silence(), current.receivedNanos);
    if (isSilent && orderers.consensusType().equals(BYZANTINE_FAULT_TOLERANT)) {
      headers.watch(current.next, current.orderer, orderers.orderers(), silence(), now);
    }
    long others = heightOfOthers(current);
    if (!isBelow(current.next, others)) {
      current.upToDateNanos = now.elapsedNanos();
      vainChanges = 0;
    } else if (now.hasPassed(lagTimeout(), current.upToDateNanos)) {
      vainChanges++;
      leave();
      String detail = "others have block " + Long.toUnsignedString(others - 1);
      failed(current, DeliveryEnd.LAGGING, detail, now);
    }
  }

  private long heightOfOthers(Source current) {
    long proved = headers.isProved() ? current.next + 1 : 0;
    return higher(proved, higher(owner.height(), owner.statedHeight()));
  }

  /** When to ask other orderers whether there are blocks that this one does not send. */
  private Duration silence() {
    return settings.lagTimeout().dividedBy(SILENCES_PER_TIMEOUT);
  }

  /** Longer after all orderers were tried: then the others may be wrong. */
  private Duration lagTimeout() {
    int doublings = Math.clamp(vainChanges - orderers.orderers().size(), 0, MAX_DOUBLINGS);
    return settings.lagTimeout().multipliedBy(1L << doublings);
  }

  private void failed(Source failed, DeliveryEnd cause, String detail, Now now) {
    ends.merge(cause, 1L, Long::sum);
    problem = "%s: %s".formatted(failed.orderer.endpoint(), detail);
    boolean isNew = choice.failed(failed.orderer, cause, now);
    owner.ended(failed.orderer, cause, detail, isNew);
  }

  /** A delivery has ended, as an {@link dev.hearsay.domain.port.OrdererListener} reports it. */
  public void ended(long delivery, DeliveryEnd cause, String detail, Now now) {
    headers.ended(delivery);
    Source ended = source;
    if (ended != null && ended.delivery == delivery) {
      boolean wasIdle = cause == DeliveryEnd.CONNECTION_LOST && hasServed(ended, now);
      headers.stop();
      source = null;
      if (wasIdle) {
        isProofNeeded = true;
        problem = "";
        choice.served(ended.orderer);
        open(ended.orderer, now);
      } else {
        failed(ended, cause, detail, now);
      }
      proceed(now);
    }
  }

  /**
   * Whether an orderer has sent all that there is, and the connection was open for a while. Proxies
   * end connections on which nothing is sent, often before the first keepalive.
   */
  private boolean hasServed(Source ended, Now now) {
    return now.hasPassed(MIN_CONNECTION_LIFETIME, ended.openedNanos)
        && !isBelow(ended.next, heightOfOthers(ended));
  }

  /**
   * A block has arrived.
   *
   * @param arrival when it arrived; it may have waited since
   */
  public void received(long delivery, Bytes block, Now arrival, Now now) {
    Source from = source;
    if (from == null || from.delivery != delivery) {
      headers.received(delivery, block);
      return;
    }
    headers.stop();
    isProofNeeded = false;
    long number = from.next;
    from.received(block, arrival, now);
    servedNanos = now.elapsedNanos();
    vainChanges = 0;
    if (isBelow(number, owner.height())) {
      return; // another peer was faster
    }
    Optional<String> rejection = owner.add(number, block, from.hasOldBlocks);
    if (rejection.isPresent()) {
      leave();
      failed(from, DeliveryEnd.INVALID_BLOCK, rejection.get(), now);
      proceed(now);
    } else {
      blocks++;
      problem = "";
      lastBlock = now.wall();
      choice.served(from.orderer);
      leaveIfRemoved(now);
    }
  }

  /** The block may have had a configuration without this orderer. */
  private void leaveIfRemoved(Now now) {
    readOrderers();
    if (source == null) {
      proceed(now);
    }
  }

  /** The blocks that arrived are stored, so the orderer may send more. */
  public void stored(Now now) {
    if (source != null) {
      int more = source.window.take();
      if (more > 0) {
        if (source.busyNanos != null) {
          source.markBusy(now);
        }
        ports.client().request(source.delivery, more);
      }
    }
  }

  /** What operators want to know. */
  public DeliveryView view() {
    Endpoint sender = source == null ? Endpoint.NONE : source.orderer.endpoint();
    String reason = orderers.orderers().isEmpty() ? "the channel names no orderer" : problem;
    return new DeliveryView(channel, sender, lastBlock, blocks, ends, reason);
  }
}
