// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.history;

import dev.hearsay.application.commit.ChannelManager.JoinedChannel;
import dev.hearsay.application.delivery.BlockHandler;
import dev.hearsay.application.loop.SecureRandomness;
import dev.hearsay.application.loop.SystemScheduler;
import dev.hearsay.application.loop.SystemTime;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@link ChannelHistory} of one channel on a virtual thread, next to a running node. */
final class HistoryThread implements HistoryPorts {

  private static final Logger LOG = LoggerFactory.getLogger("hearsay.node");
  private static final Duration LAST_BLOCK_TIMEOUT = Duration.ofSeconds(10);

  private final GossipService service;
  private final MessageCryptoService crypto;
  private final JoinedChannel joined;
  private final ChannelId channel;
  private final Supplier<OrdererClient> clients;
  private final Scheduler<Runnable> timers;
  private final BlockHandler blocks;
  private final BackfillLog log;
  private final Supplier<Now> clock = new SystemTime();
  private final Randomness randomness = new SecureRandomness();

  /** The pending actions. Their number is limited by the size of the batches in progress. */
  private final BlockingQueue<Runnable> actions = new LinkedBlockingQueue<>();

  private volatile BackfillStatus status = BackfillStatus.NONE;
  private volatile boolean stopping;
  private volatile @Nullable Thread thread;

  HistoryThread(
      GossipService service,
      MessageCryptoService crypto,
      JoinedChannel joined,
      Supplier<OrdererClient> clients,
      SystemScheduler scheduler) {
    this.service = service;
    this.crypto = crypto;
    this.joined = joined;
    this.channel = joined.follower().channel();
    this.clients = clients;
    this.timers = scheduler.into(this::enqueue, joined.follower()::abort);
    this.blocks = new BlockHandler(service, crypto, joined.follower(), /* gossipsBlocks= */ false);
    this.log = new BackfillLog(channel);
  }

  /** Runs a history until {@link #stop} is called or the channel's ledger stops. */
  void start(ChannelHistory history) {
    var ignored = joined.follower().termination().whenComplete((ended, failure) -> requestStop());
    thread = Thread.ofVirtual().name("hearsay-history-" + channel).start(() -> run(history));
  }

  private void run(ChannelHistory history) {
    try {
      history.start();
      while (!stopping) {
        actions.take().run();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException failure) {
      if (joined.failure().isEmpty() && !stopping) {
        LOG.error("channel '{}': stopped fetching old blocks", channel, failure);
      }
    } catch (Error fatal) {
      joined.follower().abort(fatal);
    } finally {
      stopping = true;
      actions.clear();
      history.stop();
    }
  }

  private void requestStop() {
    stopping = true;
    actions.add(() -> {});
  }

  /** Stops the history and waits, with a timeout, until it has stored its last block. */
  void stop() {
    requestStop();
    Thread running = thread;
    try {
      if (running != null && !running.join(LAST_BLOCK_TIMEOUT)) {
        LOG.error("channel '{}': timed out waiting for the last old block to be stored", channel);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the progress of backfilling. Thread-safe. */
  BackfillStatus status() {
    return status;
  }

  private void enqueue(Runnable action) {
    if (!stopping) {
      actions.add(action);
    }
  }

  // ---- The ports

  @Override
  public Now now() {
    return clock.get();
  }

  @Override
  public Randomness randomness() {
    return randomness;
  }

  @Override
  public void after(Duration delay, Runnable action) {
    if (delay.isZero()) {
      enqueue(action);
    } else {
      timers.schedule(delay, action);
    }
  }

  @Override
  public NodeView view() {
    return service.view();
  }

  @Override
  public MessageCryptoService crypto() {
    return crypto;
  }

  @Override
  public GossipMetrics metrics() {
    return service.metrics();
  }

  @Override
  public void request(
      PeerAddress peer, RemoteStateRequest range, Consumer<List<Payload>> response) {
    var ignored =
        service
            .fetchBlocks(channel, peer, range)
            .thenAccept(payloads -> enqueue(() -> response.accept(payloads)));
  }

  @Override
  public OrdererClient newOrdererClient() {
    return clients.get();
  }

  @Override
  public Optional<String> commit(long number, Bytes block) {
    return blocks.add(number, block, /* isOld= */ true);
  }

  @Override
  public void force() {
    blocks.force();
  }

  @Override
  public void adoptMissedConfigurations() {
    joined.adoptMissedConfigurations(service);
  }

  @Override
  public void report(BackfillStatus current) {
    status = current;
    service.metrics().backfilling(channel, current.remaining());
    log.report(current, now());
  }
}
