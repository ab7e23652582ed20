// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.domain.id.Bytes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

/**
 * Starts, uses and closes two nodes in random order, with callbacks that misbehave. Each node
 * reuses the port and block log of its predecessor, so it cannot start if either has leaked. Uses
 * only the public API.
 */
public final class UnrulyApplication implements Runnable {
  private static final int STEPS = 80;

  private final SplittableRandom random;
  private final Path directory;
  private final SampleChannel network;
  private final Queue<String> violations = new ConcurrentLinkedQueue<>();

  public UnrulyApplication(Path directory, long seed) {
    this.random = new SplittableRandom(seed);
    this.directory = directory;
    this.network = SampleChannel.create(directory);
  }

  @Override
  public void run() {
    BlockMaker orderer = network.orderer();
    List<Bytes> chain = new ArrayList<>();
    List<Instance> nodes = new ArrayList<>(List.of(new Instance(0, freeEndpoint())));
    nodes.add(new Instance(1, freeEndpoint(), nodes.getFirst().node.endpoint()));
    for (int step = 0; step < STEPS; step++) {
      int peer = random.nextInt(2);
      Instance instance = nodes.get(peer);
      if (random.nextInt(3) > 0) {
        chain.add(orderer.next("data").serialized());
        instance.publish(List.copyOf(chain));
      } else {
        instance.close();
        nodes.set(
            peer,
            new Instance(peer, instance.node.endpoint(), nodes.get(1 - peer).node.endpoint()));
      }
    }
    nodes.forEach(Instance::close);
    if (!violations.isEmpty()) {
      throw new AssertionError(violations);
    }
  }

  /**
   * Returns an endpoint below the ephemeral port range. The operating system could give an
   * ephemeral port to another test while the node restarts.
   */
  private static String freeEndpoint() {
    return "localhost:"
        + IntStream.range(32_100, 32_700)
            .filter(UnrulyApplication::isFree)
            .findFirst()
            .orElseThrow();
  }

  private static boolean isFree(int port) {
    try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return probe.isBound();
    } catch (IOException taken) {
      return false;
    }
  }

  private final class Instance {
    private final CompletableFuture<EmbeddedNode> self = new CompletableFuture<>();
    private final List<CompletableFuture<?>> calls = new ArrayList<>();
    private final EmbeddedNode node;
    private volatile boolean isClosed;

    Instance(int peer, String endpoint, String... bootstrap) {
      SplittableRandom consumer = random.split();
      SplittableRandom listener = random.split();
      node =
          EmbeddedNode.member("Org1MSP", network.peer(peer))
              .endpoint(endpoint)
              .bootstrap(bootstrap)
              .settings(NodeSettings.defaults().faster(10))
              .channel(
                  network.genesis(),
                  directory.resolve(peer + ".blocks"),
                  block -> misbehave(consumer.nextInt(16)))
              .metrics(event -> misbehave(listener.nextInt(100)))
              .start();
      self.complete(node);
      calls.add(
          node.termination().toCompletableFuture().whenComplete((done, failure) -> node.close()));
    }

    private void misbehave(int choice) {
      if (isClosed) {
        violations.add("a callback ran after close() had returned");
      }
      switch (choice) {
        case 0 -> throw new IllegalStateException("a bug in a callback");
        case 1 -> self.join().close();
        case 2 -> self.join().publish(Bytes.EMPTY);
        case 3, 4 -> self.join().service().queuedMessages().toCompletableFuture().join();
        case 5, 6 -> Thread.currentThread().interrupt();
        default -> {}
      }
    }

    void publish(List<Bytes> blocks) {
      calls.add(
          CompletableFuture.runAsync(
              () -> blocks.forEach(node::publish), Thread::startVirtualThread));
      if (random.nextBoolean()) {
        awaitOutcome(calls.getLast());
      }
    }

    void close() {
      if (random.nextBoolean()) {
        calls.add(CompletableFuture.runAsync(node::close, Thread::startVirtualThread));
      }
      boolean interrupts = random.nextBoolean();
      if (interrupts) {
        Thread.currentThread().interrupt();
      }
      node.close();
      isClosed = true;
      if (Thread.interrupted() != interrupts) {
        violations.add("close() changed the interrupt flag");
      }
      calls.forEach(UnrulyApplication::awaitOutcome);
    }
  }

  /** A call may fail because the node has stopped, but it must not hang. */
  private static void awaitOutcome(CompletableFuture<?> call) {
    call.handle((result, failure) -> true).join();
  }
}
