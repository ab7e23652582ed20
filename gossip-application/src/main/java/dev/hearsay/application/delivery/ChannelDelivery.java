// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.application.delivery;

import dev.hearsay.application.ledger.ChannelGossip;
import dev.hearsay.application.ledger.Follower;
import dev.hearsay.application.ledger.ReorderBuffer.Item;
import dev.hearsay.application.loop.LoopScope;
import dev.hearsay.application.service.ForkedBlockException;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.config.OrderingService.Orderer;
import dev.hearsay.domain.delivery.BlockStream;
import dev.hearsay.domain.delivery.DeliveryOwner;
import dev.hearsay.domain.delivery.DeliveryPorts;
import dev.hearsay.domain.delivery.DeliverySettings;
import dev.hearsay.domain.delivery.DeliveryTimer;
import dev.hearsay.domain.delivery.DeliveryView;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.DeliveryEnd;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.OrdererListener;
import dev.hearsay.domain.time.Now;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds a {@link Follower} from the {@link BlockStream} of one channel, until the delivery is
 * stopped, the stream gives up, or the follower stops. Each block is verified, published if block
 * gossip is enabled, and committed before the stream sees its next event. Confined to the
 * follower's loop, except for {@link #view}.
 */
@InternalApi
public final class ChannelDelivery {

  private static final Logger LOG = LoggerFactory.getLogger(OrdererDelivery.class);

  /** The maximum number of events to handle before making their blocks durable. */
  private static final int MAX_GROUP = 64;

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

  private final Source source;
  private final Follower ledger;
  private final ChannelGossip gossip;
  private final Supplier<OrderingService> orderers;
  private final LoopScope scope;
  private final FetchedBlockVerifier verifier;
  private final PublishThrottle throttle;
  private final DeliveryLog log;

  /** The pending events. Their number is limited by the blocks requested from the orderer. */
  private final Queue<Consumer<BlockStream>> events = new ArrayDeque<>();

  private @Nullable BlockStream stream;
  private volatile DeliveryView view;
  private long lastDelivery;
  private int eventsInGroup;

  /** Whether an event is being handled, or its block is still on its way into the ledger. */
  private boolean isBusy;

  private boolean hasBlockInProgress;
  private boolean wasStopped;

  /**
   * Creates a delivery without starting it.
   *
   * @param orderers supplies the orderers in the channel's newest configuration; called frequently
   */
  public ChannelDelivery(
      Source source, Follower ledger, ChannelGossip gossip, Supplier<OrderingService> orderers) {
    this.source = source;
    this.ledger = ledger;
    this.gossip = gossip;
    this.orderers = orderers;
    this.scope =
        ledger.scope().child("channel '" + gossip.channel() + "': stopped fetching blocks");
    this.verifier = new FetchedBlockVerifier(gossip.channel(), source.crypto(), ledger);
    this.throttle = new PublishThrottle(gossip, scope);
    this.log = new DeliveryLog(gossip.channel(), gossip.metrics());
    this.view =
        new DeliveryView(gossip.channel(), Endpoint.NONE, scope.now().wall(), 0, Map.of(), "");
  }

  /**
   * Starts fetching blocks.
   *
   * @param isStatic whether to keep trying no matter how long the orderers are unreachable
   * @param onEnd called once if the delivery ends without a call to {@link #stop}
   */
  public void start(boolean isStatic, Runnable onEnd) {
    scope.onClose(() -> {
      if (!wasStopped) {
        onEnd.run();
      }
    });
    scope.run(() -> {
      OrdererClient client = source.clients().get();
      scope.onClose(client::close);
      client.start(new Events());
      DeliveryPorts ports =
          new DeliveryPorts(
              client,
              () -> ++lastDelivery,
              scope.<DeliveryTimer>timers(timer -> enqueue(to -> to.wake(timer, scope.now()))),
              scope.randomness());
      BlockStream started =
          new BlockStream(
              gossip.channel(), source.settings(), isStatic, new Owner(), ports, scope.now());
      stream = started;
      scope.onClose(() -> {
        started.stop();
        log.report(started.view());
        ledger.force();
      });
    });
  }

  /** Stops this delivery. Afterward, it adds no more blocks to the ledger. */
  public void stop() {
    wasStopped = true;
    scope.close();
  }

  /** Returns the current delivery status. Thread-safe. */
  public DeliveryView view() {
    return view;
  }

  // ---- Events

  /** Moves the client's events to the loop. */
  private final class Events implements OrdererListener {
    @Override
    public void received(long delivery, Bytes block) {
      Now arrival = scope.now();
      scope.execute(() -> enqueue(to -> to.received(delivery, block, arrival, scope.now())));
    }

    @Override
    public void receiving(long delivery, int bytes) {
      scope.execute(() -> {
        if (Objects.requireNonNull(stream).receiving(delivery, bytes, scope.now())) {
          ledger.markArriving();
        }
      });
    }

    @Override
    public void ended(long delivery, DeliveryEnd cause, String detail) {
      LOG.debug("channel '{}': a connection to an orderer closed: {}", gossip.channel(), detail);
      scope.execute(() -> enqueue(to -> to.ended(delivery, cause, detail, scope.now())));
    }
  }

  private void enqueue(Consumer<BlockStream> event) {
    events.add(event);
    if (!isBusy) {
      isBusy = true;
      scope.execute(this::next);
    }
  }

  /** Handles the next event. Blocks that arrive together share the cost of being made durable. */
  private void next() {
    if (ledger.isWaitingForNode()) {
      // The ledger's height and the configuration that verifies its next block do not match yet.
      ledger.then(() -> scope.execute(this::next));
      return;
    }
    BlockStream current = Objects.requireNonNull(stream);
    if (events.isEmpty() || eventsInGroup == MAX_GROUP) {
      eventsInGroup = 0;
      ledger.force();
      current.stored(scope.now());
      view = current.view();
      log.report(view);
    }
    isBusy = !events.isEmpty();
    if (isBusy && scope.isOpen()) {
      eventsInGroup++;
      events.remove().accept(current);
      if (!hasBlockInProgress) {
        scope.execute(this::next);
      }
    }
  }

  // ---- One block

  private void publish(long number, Bytes block) {
    scope.when(
        gossip.publish(number, block),
        published -> commit(number, block),
        failure -> {
          switch (failure) {
            // The organization is not a member at this height, but a later block may add it.
            case UnknownChannelException outside -> {}
            // The node has seen another block with this number, which the ledger has not taken.
            case ForkedBlockException fork -> warnUnpublished(number, fork);
            case RejectedExecutionException busy -> warnUnpublished(number, busy);
            default -> throw failure;
          }
          commit(number, block);
        });
  }

  private void warnUnpublished(long number, RuntimeException reason) {
    LOG.warn(
        "channel '{}': block {} is stored but not published: {}",
        gossip.channel(),
        Long.toUnsignedString(number),
        reason.getMessage());
  }

  private void commit(long number, Bytes block) {
    ledger.add(new Item(number, block));
    ledger.then(() -> scope.execute(this::finish));
  }

  private void finish() {
    hasBlockInProgress = false;
    Objects.requireNonNull(stream).leaveIfRemoved(scope.now());
    next();
  }

  /** The stream's view of the ledger. */
  private final class Owner implements DeliveryOwner {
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
      return gossip.fetchShareBytes();
    }

    @Override
    public long statedHeight() {
      return gossip.advertisedHeight();
    }

    @Override
    public Optional<String> add(long number, Bytes block, boolean isOld) {
      Optional<String> problem = verifier.problemWith(number, block);
      hasBlockInProgress = problem.isEmpty();
      if (hasBlockInProgress && source.gossipsBlocks()) {
        // Other peers can read the blocks added so far while this node waits for them.
        throttle.whenReady(number, isOld, ledger::force, () -> publish(number, block));
      } else if (hasBlockInProgress) {
        commit(number, block);
      }
      return problem;
    }

    @Override
    public boolean isHeaderOfNext(long number, Bytes header) {
      return verifier.isHeaderOfNext(number, header);
    }

    @Override
    public void ended(Orderer orderer, DeliveryEnd cause, String detail, boolean isNew) {
      log.ended(orderer, cause, detail, isNew);
    }

    @Override
    public void gaveUp() {
      LOG.warn(
          "channel '{}': no orderer is reachable, so another peer may take over as leader",
          gossip.channel());
      scope.close();
    }
  }
}
