// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.peer.delivery;

import dev.hearsay.application.base.ReorderBuffer.Item;
import dev.hearsay.application.eventloop.LoopScope;
import dev.hearsay.application.fetch.FetchedBlockVerifier;
import dev.hearsay.application.follower.ChannelGossip;
import dev.hearsay.application.follower.Follower;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.event.DeliveryEnd;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.peer.delivery.BlockStream;
import dev.hearsay.domain.peer.delivery.DeliveryOwner;
import dev.hearsay.domain.peer.delivery.DeliveryPorts;
import dev.hearsay.domain.peer.delivery.DeliverySettings;
import dev.hearsay.domain.peer.delivery.DeliveryTimer;
import dev.hearsay.domain.peer.delivery.DeliveryView;
import dev.hearsay.domain.peer.delivery.OrdererSelector;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.domain.port.OrdererListener.ProbeResult;
import dev.hearsay.domain.port.TlsFailure;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds a {@link Follower} from the {@link BlockStream} of one channel, until the delivery is
 * stopped, the stream gives up, or the follower stops. Each block is verified and committed before
 * the stream sees its next event. If block gossip is enabled, a {@link LeaderPublisher} follows at
 * its own pace. Confined to the follower's loop.
 */
@InternalApi
public final class ChannelDelivery {

  private static final Logger LOG = LoggerFactory.getLogger(ChannelDelivery.class);

  /** The minimum time between two status updates, so that a burst of blocks shares their cost. */
  private static final Duration REPORT_INTERVAL = Duration.ofMillis(50);

  /**
   * What the deliveries of all of a node's channels have in common.
   *
   * @param clients supplies orderer clients that have not been started
   * @param gossipsBlocks whether the node also publishes the blocks to its organization
   */
  public record Source(
      MessageCryptoService crypto,
      Supplier<OrdererClient> clients,
      DeliverySettings settings,
      boolean gossipsBlocks) {}

  /** The component on whose behalf blocks are fetched. Called on the follower's loop. */
  @FunctionalInterface
  public interface Supervisor {

    /** Called once if the delivery ends without a call to {@link ChannelDelivery#stop}. */
    void ended();

    /** Called when part of a large block has arrived. */
    default void receiving(int bytes) {}

    /** Called when a block has arrived. The block is not handled until {@code proceed} runs. */
    default void received(Runnable proceed) {
      proceed.run();
    }

    /** Called when a block has been verified, and no peer had delivered it before. */
    default void added() {}

    /** Returns the unverified, unsigned height that an orderer has reported, or 0 if none has. */
    default long reportedHeight() {
      return 0;
    }
  }

  private final Source source;
  private final Follower ledger;
  private final ChannelGossip gossip;
  private final Supplier<OrderingService> orderers;
  private final OrdererSelector selector;
  private final LoopScope scope;
  private final FetchedBlockVerifier verifier;

  private final DeliveryLog log;

  private DeliveryView view;
  private String reportedOutage = "";
  private @Nullable Attempt attempt;
  private long lastDelivery;
  private boolean wasStopped;

  /**
   * Creates a delivery without starting it.
   *
   * @param orderers supplies the orderers in the channel's newest configuration; called frequently
   */
  public ChannelDelivery(
      Source source, Follower ledger, ChannelGossip gossip, Supplier<OrderingService> orderers) {
    this(
        source,
        ledger,
        gossip,
        orderers,
        new OrdererSelector(source.settings(), ledger.scope().randomness()));
  }

  /** Creates a delivery that continues with what a selector has learned about the orderers. */
  ChannelDelivery(
      Source source,
      Follower ledger,
      ChannelGossip gossip,
      Supplier<OrderingService> orderers,
      OrdererSelector selector) {
    this.selector = selector;
    this.source = source;
    this.ledger = ledger;
    this.gossip = gossip;
    this.orderers = orderers;
    this.scope = ledger.scope().child(failureMessage());
    this.verifier = new FetchedBlockVerifier(gossip.channel(), source.crypto(), ledger);

    this.log = new DeliveryLog(gossip.channel(), gossip.metrics());
    this.view =
        new DeliveryView(gossip.channel(), Endpoint.NONE, scope.now().wall(), 0, Map.of(), "");
  }

  /**
   * Starts fetching blocks.
   *
   * @param isStatic whether to keep trying no matter how long the orderers are unreachable, and
   *     whatever fails
   * @param failed the peers that this node has taken over from; publishing does not wait for them
   */
  public void start(boolean isStatic, Set<PkiId> failed, Supervisor supervisor) {
    scope.onClose(() -> {
      if (!wasStopped) {
        supervisor.ended();
      }
    });
    if (isStatic) {
      scope.keepRunning(
          failureMessage(), own -> new Attempt(own, failed, supervisor).start(isStatic));
    } else {
      scope.run(() -> new Attempt(scope, failed, supervisor).start(isStatic));
    }
  }

  private String failureMessage() {
    return "channel '" + gossip.channel() + "': stopped fetching blocks";
  }

  /** Stops this delivery. Afterward, it adds no more blocks to the ledger. */
  public void stop() {
    wasStopped = true;
    scope.close();
  }

  /** Returns whether blocks have arrived that have not been published yet. */
  boolean isPublishing() {
    return attempt != null && (attempt.isBusy || attempt.publisher.isBusy());
  }

  /** Returns whether no orderer is known to be reachable. */
  public boolean isCutOff() {
    return attempt == null || attempt.stream == null || attempt.stream.isCutOff(scope.now());
  }

  /** See {@link BlockStream#outage}. */
  public String outage() {
    return attempt == null || attempt.stream == null ? "" : attempt.stream.outage(scope.now());
  }

  /** Returns the {@link #outage} as of the current {@link #view}. */
  public String reportedOutage() {
    return reportedOutage;
  }

  /** Returns the current delivery status. */
  public DeliveryView view() {
    return view;
  }

  /** One stream, its client and its publisher. An unexpected exception ends all three. */
  private final class Attempt implements OrdererListener, DeliveryOwner {
    private final LoopScope loop;
    private final Supervisor supervisor;
    private final LeaderPublisher publisher;
    private final Consumer<Duration> reportAfter;

    /** The pending events. At most one of them holds a block from the current orderer. */
    private final Queue<Consumer<BlockStream>> events = new ArrayDeque<>();

    private @Nullable BlockStream stream;
    private boolean isBusy;
    private boolean hasNewBlock;
    private long nextReportNanos;

    Attempt(LoopScope loop, Set<PkiId> failed, Supervisor supervisor) {
      this.supervisor = supervisor;
      this.loop = loop;
      this.reportAfter = loop.singleTimer(this::report);
      this.publisher =
          new LeaderPublisher(
              ledger, gossip, loop, failed, () -> enqueue(to -> to.stored(loop.now())));
      this.nextReportNanos = loop.now().elapsedNanos();
    }

    void start(boolean isStatic) {
      attempt = this;
      OrdererClient client = source.clients().get();
      loop.onClose(client::close);
      client.start(this);
      DeliveryPorts ports =
          new DeliveryPorts(
              client,
              () -> ++lastDelivery,
              loop.<DeliveryTimer>timers(timer -> enqueue(to -> to.wake(timer, loop.now()))),
              selector);
      BlockStream started =
          new BlockStream(gossip.channel(), source.settings(), isStatic, this, ports, loop.now());
      stream = started;
      loop.onClose(() -> {
        started.stop();
        ledger.force();
        report();
      });
    }

    // ---- Events

    @Override
    public void received(long delivery, Bytes block) {
      Now arrival = loop.now();
      Runnable handle = () -> enqueue(to -> to.received(delivery, block, arrival, loop.now()));
      loop.execute(() -> {
        if (Objects.requireNonNull(stream).carriesBlocks(delivery)) {
          // Even a block that a peer has supplied first shows that no other source is needed.
          var _ = gossip.request(new Command.OrdererDelivers(gossip.channel()));
          supervisor.received(() -> loop.run(handle));
        } else {
          handle.run();
        }
      });
    }

    @Override
    public void probed(long delivery, ProbeResult finding) {
      loop.execute(() -> enqueue(to -> to.probed(delivery, finding, loop.now())));
    }

    @Override
    public void receiving(long delivery, int bytes) {
      loop.execute(() -> {
        if (Objects.requireNonNull(stream).receiving(delivery, bytes, loop.now())) {
          ledger.markArriving();
          supervisor.receiving(bytes);
        }
      });
    }

    @Override
    public void ended(long delivery, DeliveryEnd cause, String detail) {
      LOG.debug("channel '{}': a connection to an orderer closed: {}", gossip.channel(), detail);
      loop.execute(() -> enqueue(to -> to.ended(delivery, cause, detail, loop.now())));
    }

    @Override
    public void ended(Orderer orderer, DeliveryEnd cause, String detail, boolean isNew) {
      log.ended(orderer, cause, detail, isNew);
    }

    private void enqueue(Consumer<BlockStream> event) {
      events.add(event);
      if (!isBusy) {
        next();
      }
    }

    /** Finishes the previous event, and handles the next one. */
    private void next() {
      isBusy = true;
      if (ledger.isWaitingForNode()) {
        // The ledger's height and the configuration that verifies its next block do not match yet.
        ledger.then(() -> loop.execute(this::next));
        return;
      }
      BlockStream current = Objects.requireNonNull(stream);
      if (hasNewBlock) {
        hasNewBlock = false;
        current.leaveIfRemoved(loop.now());
      }
      current.stored(loop.now());
      isBusy = !events.isEmpty() && loop.isOpen();
      if (isBusy) {
        events.remove().accept(current);
        loop.execute(this::next);
        reportAfter.accept(
            Duration.ofNanos(Math.max(0, nextReportNanos - loop.now().elapsedNanos())));
      }
    }

    private void report() {
      reportedOutage = outage();
      view = Objects.requireNonNull(stream).view();
      log.report(view);
      nextReportNanos = loop.now().elapsedNanos() + REPORT_INTERVAL.toNanos();
    }

    // ---- The stream's view of the ledger

    @Override
    public long height() {
      return ledger.height();
    }

    @Override
    public OrderingService orderers() {
      OrderingService newest = orderers.get();
      log.read(newest);
      return newest;
    }

    @Override
    public long maxFetchedBytes() {
      return publisher.makeRoom();
    }

    @Override
    public long statedHeight() {
      return gossip.advertisedHeight();
    }

    @Override
    public long reportedHeight() {
      return supervisor.reportedHeight();
    }

    @Override
    public Optional<String> add(long number, Bytes block, boolean isOld) {
      Optional<String> problem = verifier.problemWith(number, block);
      hasNewBlock = problem.isEmpty();
      if (hasNewBlock) {
        supervisor.added();
        try {
          if (source.gossipsBlocks()) {
            publisher.add(number, block, isOld);
          }
        } finally {
          ledger.add(new Item(number, block));
          ledger.forceSoon();
        }
      }
      return problem;
    }

    @Override
    public boolean isHeaderOfNext(long number, Bytes header) {
      return verifier.isHeaderOfNext(number, header);
    }

    @Override
    public void gaveUp() {
      LOG.warn(
          "channel '{}': no orderer serves this node, so another peer may take over as leader",
          gossip.channel());
      scope.close();
    }

    @Override
    public void tlsFailed(long delivery, TlsFailure cause) {}
  }
}
