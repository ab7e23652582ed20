// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.base.Closer;
import dev.hearsay.application.base.Shutdown;
import dev.hearsay.application.log.ExpiryReminder;
import dev.hearsay.application.loop.InputQueue;
import dev.hearsay.application.loop.SystemTime;
import dev.hearsay.application.node.DrivenNode;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.Ingress;
import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeEnvironment;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.discovery.SelfDescription;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.port.AdapterException;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.Scheduler;
import dev.hearsay.domain.port.SecurityAdvisor;
import dev.hearsay.domain.time.Now;
import dev.hearsay.platform.Deadline;
import dev.hearsay.platform.TaskLimit;
import dev.hearsay.platform.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node that runs on its own thread and uses the shared threads of a {@link NodeRuntime} for slow
 * work. Start one with {@link #start}. The thread takes the node's inputs from a queue and passes
 * them to {@link GossipNode#step} until the node has stopped.
 *
 * <p>If a step or an offloaded job throws anything, including an {@link Error}, the node stops. It
 * logs the failure, closes its links, and fails the pending commands. It then completes {@link
 * #termination()} with the failure, even if one of those cleanup actions has thrown an exception.
 * The node never terminates the JVM. The application's arguments and callbacks cannot cause such a
 * failure. An exception from the crypto or transport adapter causes one only if the node cannot
 * safely continue, for example because it would keep trusting a channel that it has left.
 */
public final class RunningNode extends NodeApi implements GossipService {

  private static final Logger LOG = LoggerFactory.getLogger(RunningNode.class);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

  /** How long {@link #close} gives the accepted messages to leave. */
  private static final Duration SEND_TIMEOUT = Duration.ofSeconds(2);

  /** How long a subscription's consumer can use a closing node, for example to acknowledge. */
  private static final Duration CONSUMER_GRACE = Duration.ofSeconds(1);

  /** The further wait for that consumer. It is short, because a consumer is never interrupted. */
  private static final Duration CONSUMER_TIMEOUT = Duration.ofSeconds(4);

  /** The maximum number of steps between updates of the view. */
  private static final int MAX_STEPS_PER_VIEW_UPDATE = 32;

  private static final SystemTime CLOCK = new SystemTime();

  /** Created in advance, because a failing node may be out of memory. */
  private static final Input STOP = new Input.Commanded(0, new Command.Stop());

  private final NodeRuntime runtime;
  private final DrivenNode node;
  private final InputQueue<Input> queue = new InputQueue<>(CLOCK::elapsedNanos);
  private final CommandBacklog backlog = new CommandBacklog(Duration.ofSeconds(1));
  private final Thread thread;
  private final AtomicBoolean isTransportClosed = new AtomicBoolean();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  /** Completes when the node's thread has run its last step and cleaned up. */
  private final CompletableFuture<Void> loopEnded = new CompletableFuture<>();

  private final CompletionStage<Void> termination = ended.minimalCompletionStage();
  private final EventListeners listeners;
  private final List<ExpiryReminder> reminders;
  private final Shutdown shutdown = newShutdown();
  private volatile Runnable lastStep = () -> {};
  private volatile boolean closed;
  private volatile boolean failed;

  /** Completes when the view reflects the current batch of steps. */
  private volatile CompletableFuture<Void> batch = new CompletableFuture<>();

  /** The first failure on another thread, such as an offload thread. */
  private volatile @Nullable Throwable externalFailure;

  /** The failure with which the node's thread has ended. */
  private volatile @Nullable Throwable loopFailure;

  /**
   * Starts a node. The node is accepting connections when this method returns.
   *
   * <p>If the heap is smaller than 1 GiB, the byte limits in the settings are lowered to fit.
   *
   * <p>The node logs its events for the operator. Unless {@code ports} names a logger, the logger
   * name is {@code hearsay.node.} followed by the name in the node's certificate. Dots in that name
   * become hyphens, because log formats abbreviate everything before the last dot.
   *
   * <p>A warning is always logged when the node's identity is about to expire.
   *
   * <p>The node owns the transport in {@code ports}, and also closes it if the start fails.
   *
   * @param self the node's description of itself
   * @throws IllegalArgumentException if an argument is null or cannot be used
   * @throws dev.hearsay.domain.port.CommException if the transport cannot start
   */
  public static RunningNode start(
      NodeSettings settings, SelfDescription self, NodePorts ports, NodeRuntime runtime) {
    return launch(settings, self, ports, runtime, GossipNode::new, LoopPorts.defaults(runtime));
  }

  /**
   * Starts a node like {@link #start}, for wiring that records the node or binds its loop's ports.
   */
  @InternalApi
  public static RunningNode launch(
      NodeSettings settings,
      SelfDescription self,
      NodePorts ports,
      NodeRuntime runtime,
      NodeMaker maker,
      LoopPorts loop) {
    Arguments.requirePresent("ports", ports);
    Arguments.requirePresent("ports.comm", ports.comm());
    GuardedComm comm = new GuardedComm(ports.comm(), CLOCK::elapsedNanos);
    RunningNode running;
    try {
      Arguments.requirePresent("settings", settings);
      Arguments.requireComplete("self", self);
      Arguments.requirePresent("ports", ports);
      requireAdapters(ports);
      Arguments.requirePresent("runtime", runtime);
      Arguments.requirePresent("maker", maker);
      Arguments.requireComplete("loop", loop);
      running = create(settings, self, ports, comm, runtime, maker, loop);
    } catch (Throwable refused) {
      Closer.closeAfter(refused, ports.comm());
      throw refused;
    }
    running.begin(comm);
    return running;
  }

  private static RunningNode create(
      NodeSettings settings,
      SelfDescription self,
      NodePorts ports,
      GuardedComm comm,
      NodeRuntime runtime,
      NodeMaker maker,
      LoopPorts loop) {

    AdvertisedEndpoints.warnAboutWildcards(self);
    HeapLimits heap = HeapLimits.ofThisProcess();
    TimedSigner crypto = new TimedSigner(new GuardedCrypto(ports.crypto()), CLOCK::elapsedNanos);
    NodePorts guarded =
        ports
            .wrap(Comm.class, adapter -> comm)
            .wrap(MessageCryptoService.class, adapter -> crypto)
            .wrap(
                SecurityAdvisor.class, adapter -> new GuardedAdvisor(adapter, CLOCK::elapsedNanos));
    EventListeners listeners =
        EventListeners.of(guarded, self.identity().pkiId(), CLOCK::elapsedNanos);
    RunningNode running =
        new RunningNode(
            heap.applyTo(settings), self, guarded, crypto, listeners, runtime, maker, loop);
    running.commands.send(new Command.LimitStoredBlocks(heap.storedBlocks()));
    running.commands.send(heap.asCommand());
    // Endorsers would choose a visible node for private data, which the service does not store.
    running.commands.send(new Command.ListInServiceDiscovery(false));
    return running;
  }

  private void begin(GuardedComm comm) {
    Ingress ingress =
        new Ingress(ports.codec(), this::put, listeners, this::onDeliverCall, comm::acceptFailed);
    try {
      comm.start(ingress);
    } catch (IllegalStateException alreadyStarted) {
      throw alreadyStarted; // The transport may belong to another node.
    } catch (Throwable refused) {
      Closer.closeAfter(refused, ports.comm());
      throw refused;
    }
    try {
      thread.start();
      listeners.start(() -> batch.join(), this::fail);
    } catch (OutOfMemoryError noThread) {
      Closer.closeAfter(noThread, this);
      throw noThread;
    }
  }

  private RunningNode(
      NodeSettings settings,
      SelfDescription self,
      NodePorts adapters,
      TimedSigner signer,
      EventListeners listeners,
      NodeRuntime runtime,
      NodeMaker maker,
      LoopPorts loop) {
    super(settings, adapters.withMetrics(listeners), CLOCK);
    this.listeners = listeners;
    this.runtime = runtime;
    this.reminders =
        runtime.remindsOfExpiry()
            ? ExpiryReminder.of(self.identity(), adapters.crypto())
            : List.of();
    NodeInbox inbox = new Inbox(self.identity().pkiId(), signer);
    NodeEnvironment environment =
        new NodeEnvironment(
            loop.offload().create(inbox),
            loop.timers().create(inbox),
            loop.randomness(),
            this::route);
    this.node = maker.make(settings, self, ports, environment, CLOCK.get());
    node.readBlocksFrom(ledgers::of);
    this.thread = Threads.unstarted("node-" + inbox.node(), this::run);
  }

  // ---- The node's thread

  private void run() {
    Throwable bug;
    try {
      runSteps();
      bug = externalFailure;
    } catch (Throwable thrown) {
      bug = externalFailure == null ? thrown : externalFailure;
    }
    try {
      if (bug != null) {
        onBug(bug);
      }
    } finally {
      endLoop(bug);
    }
  }

  /** Reports a failure last, because a dependent stage may close the node on this thread. */
  private void endLoop(@Nullable Throwable bug) {
    try {
      batch.complete(null);
      queue.close();
      backlog.close();
    } finally {
      loopFailure = bug;
      loopEnded.complete(null);
      if (bug != null) {
        ended.completeExceptionally(bug);
      }
    }
  }

  private void runSteps() {
    node.start(CLOCK.get());
    while (!node.view().stopped()) {
      batch.complete(null);
      queue.setEager(node.isHeightAwaited());
      runBatch(externalFailure == null ? queue.take() : STOP);
    }
  }

  /** Handles an input and the ones that are queued behind it, and then updates the view. */
  private void runBatch(Input first) {
    batch = new CompletableFuture<>();
    Input next = first;
    for (int steps = 1; next != null && !node.view().stopped(); steps++) {
      Now now = CLOCK.get();
      for (ExpiryReminder reminder : reminders) {
        reminder.check(now.wall());
      }
      node.step(externalFailure == null ? next : STOP, now);
      if (next instanceof Input.Commanded handled) {
        backlog.remove(handled.command());
      }
      next = steps < MAX_STEPS_PER_VIEW_UPDATE ? queue.poll() : null;
    }
    node.show();
  }

  // ---- Inputs

  private final class Inbox implements NodeInbox {
    private final PkiId self;
    private final TimedSigner signer;

    Inbox(PkiId self, TimedSigner signer) {
      this.self = self;
      this.signer = signer;
    }

    @Override
    public PkiId node() {
      return self;
    }

    @Override
    public void put(Input input) {
      signer.observe(input);
      RunningNode.this.put(input);
    }

    @Override
    public boolean isEmpty() {
      return queue.isEmpty();
    }

    @Override
    public void fail(Throwable bug) {
      RunningNode.this.fail(bug);
    }

    @Override
    public Scheduler<Input.TimerDue> timers() {
      return queue.mapping(timer -> timer);
    }
  }

  @Override
  void submit(Input.Commanded command) {
    admit(command);
    queue.put(command);
  }

  private void admit(Input.Commanded command) {
    if (!isNodeThread()) {
      backlog.awaitRoom();
    }
    backlog.add(command.command());
  }

  private boolean isNodeThread() {
    return Thread.currentThread().equals(thread);
  }

  private void put(Input input) {
    if (input.isUrgent()) {
      queue.putUrgent(input);
    } else if (input instanceof Input.Receiving) {
      queue.putLazily(input); // On a fast link, the complete message follows immediately.
    } else {
      queue.put(input);
    }
  }

  @InternalApi
  @Override
  public void ledgerGrew(Command.UpdateLedgerHeight update) {
    Input.Commanded command = new Input.Commanded(0, update);
    admit(command);
    queue.putLazily(command);
  }

  // ---- Stopping

  /** Stops the node because of a failure on another thread. */
  private void fail(Throwable bug) {
    markFailed();
    if (externalFailure == null) {
      externalFailure = bug;
    }
    try {
      queue.putUrgent(STOP);
    } catch (OutOfMemoryError notQueued) {
      // The next timer will wake the node's thread, which will then notice the failure.
    }
  }

  /** Marks the node as failed without allocating memory. */
  private void markFailed() {
    failed = true;
    runtime.releaseMemoryReserve();
  }

  private void onBug(Throwable bug) {
    markFailed();
    try {
      try {
        if (TaskLimit.caused(bug)) {
          LOG.error(
              "node {} stopped: unable to create native thread: {}",
              node.view().self().pkiId(),
              TaskLimit.ADVICE);
        } else if (bug instanceof AdapterException) {
          LOG.error(
              "node {} stopped because of an adapter: {}",
              node.view().self().pkiId(),
              bug.getMessage(),
              bug);
        } else {
          LOG.error("node {} stopped because of a bug", node.view().self().pkiId(), bug);
        }
      } finally {
        closeAfterBug();
      }
    } catch (Throwable secondary) {
      if (!secondary.equals(bug)) {
        bug.addSuppressed(secondary);
      }
    }
  }

  private void closeAfterBug() {
    try {
      closed = true;
      closeTransport();
    } finally {
      subscriptions.endAll();
      commands.failAll();
    }
  }

  private void closeTransport() {
    if (isTransportClosed.compareAndSet(false, true)) {
      ports.comm().close();
    }
  }

  @Override
  boolean hasEnded() {
    return closed || node.view().stopped();
  }

  @Override
  public NodeView view() {
    return node.view();
  }

  @Override
  public CompletionStage<Void> termination() {
    return termination;
  }

  @Override
  public boolean hasFailed() {
    return failed;
  }

  /** Returns the node's listeners, for a caller that closes other components before the node. */
  @InternalApi
  public EventListeners listeners() {
    return listeners;
  }

  /**
   * Keeps {@link #close} from waiting for the consumer or dependent stage that calls this method,
   * because that callback is about to wait for the node to close.
   */
  @InternalApi
  public void stopWaitingForCaller() {
    consumers.stopWaitingForCaller();
    followed.stopWaitingForCaller();
    commands.stopWaitingForCaller();
  }

  /**
   * Sets the last step of {@link #close}, which releases resources that only this node has used.
   */
  @InternalApi
  public void closeLast(Runnable step) {
    lastStep = step;
  }

  @Override
  public void close() {
    boolean isInStep = isNodeThread() && !loopEnded.isDone();
    if (isInStep || listeners.isCurrentThread()) {
      shutdown.runInBackground();
    } else {
      stopWaitingForCaller();
      shutdown.run();
    }
  }

  private Shutdown newShutdown() {
    CompletableFuture<Void> closing = new CompletableFuture<>();
    var _ =
        closing.whenComplete((done, failure) ->
            Optional.ofNullable(loopFailure)
                .or(() -> Optional.ofNullable(failure))
                .ifPresentOrElse(ended::completeExceptionally, () -> ended.complete(null)));
    return new Shutdown(closingSteps(), closing);
  }

  private static void requireAdapters(NodePorts ports) {
    Arguments.requirePresent("ports.codec", ports.codec());
    Arguments.requirePresent("ports.crypto", ports.crypto());
    Arguments.requirePresent("ports.advisor", ports.advisor());
    Arguments.requirePresent("ports.channels", ports.channels());
    Arguments.requirePresent("ports.tls", ports.tls());
    Arguments.requirePresent("ports.metrics", ports.metrics());
    Arguments.requirePresent("ports.compressor", ports.compressor());
  }

  private Closer closingSteps() {
    Closer steps = new Closer();
    List<AutoCloseable> inOrder =
        List.of(
            this::endConsumers,
            () -> listeners.dropBacklogs(),
            this::stopLoop,
            this::closeTransport,
            subscriptions::endAll,
            commands::failAll,
            this::awaitCallbacks,
            () -> listeners.close(),
            () -> lastStep.run());
    inOrder.reversed().forEach(steps::register); // The last one registered runs first.
    return steps;
  }

  /** Consumers get their last moment while they can still use the node. */
  private void endConsumers() {
    subscriptions.endConsumers();
    Deadline grace = Deadline.after(CONSUMER_GRACE);
    followed.close();
    consumers.awaitTasks(grace);
  }

  private void stopLoop() {
    closed = true;
    // Queue the stop command directly, because the command sender now rejects all commands.
    put(new Input.Commanded(0, new Command.Stop(SEND_TIMEOUT)));
    if (!awaitLoop(Deadline.after(STOP_TIMEOUT))) {
      batch.complete(null); // An adapter hangs, and the listeners must not wait for the view.
    }
  }

  /**
   * Waits until the node's thread has ended or has reported a failure. In the latter case, the
   * thread may be running a dependent stage that waits for the caller.
   */
  private boolean awaitLoop(Deadline deadline) {
    if (thread.isAlive() && !deadline.awaitDone(loopEnded)) {
      return false;
    }
    return loopFailure != null || deadline.awaitEnd(thread);
  }

  private void awaitCallbacks() {
    Deadline deadline = Deadline.after(EventListeners.CALLBACK_TIMEOUT);
    if (!consumers.awaitTasks(Deadline.after(CONSUMER_TIMEOUT))) {
      EventListeners.warnOfAbandonedCallback(CONSUMER_GRACE.plus(CONSUMER_TIMEOUT));
    }
    listeners.awaitRunning(deadline);
  }
}
