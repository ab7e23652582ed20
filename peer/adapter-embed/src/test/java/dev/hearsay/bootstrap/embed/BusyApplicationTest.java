// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.DataMessage;
import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs two nodes in a JVM in which no virtual thread and no task of the common pool can run. */
@Tag("slow")
class BusyApplicationTest {

  @Test
  void nodesConnectStoreBlocksAndCloseWithoutTheSharedThreads(@TempDir Path directory) {
    CommandResult result =
        ChildProcess.jvm(
                BusyApplicationTest.class,
                "-Djdk.virtualThreadScheduler.parallelism=1",
                "-Djdk.virtualThreadScheduler.maxPoolSize=1",
                "-Djava.util.concurrent.ForkJoinPool.common.parallelism=2")
            .arguments(directory.toString())
            .timeout(Duration.ofMinutes(4))
            .run();

    assertThat(result.out()).contains("consumed 1 and 1, and closed");
  }

  /** Plays the application. The argument is a directory. */
  public static void main(String[] args) throws InterruptedException {
    occupySharedThreads();
    Path directory = Path.of(args[0]);
    SampleChannel network = SampleChannel.create(directory);
    BlockingQueue<Long> consumed = new LinkedBlockingQueue<>();
    try (EmbeddedNode source = network.first().channel(network.genesis()).start();
        EmbeddedNode node =
            network
                .second(source)
                .channel(
                    network.genesis(),
                    directory.resolve("blocks"),
                    block -> consumed.add(block.number()))
                .start()) {
      node.service()
          .accept(MessageFilter.blocksOf(ChannelId.of("mychannel")))
          .consume(message -> consumed.add(((DataMessage) message.content()).payload().number()));
      source.publish(network.orderer().next("data").serialized());
      String numbers = consumed.take() + " and " + consumed.take();
      node.service().close();
      node.termination().toCompletableFuture().join();
      System.out.println("consumed " + numbers + ", and closed");
    }
  }

  private static void occupySharedThreads() throws InterruptedException {
    CountDownLatch occupied = new CountDownLatch(3);
    Runnable forever =
        () -> {
          occupied.countDown();
          while (true) {
            if (Thread.currentThread().isVirtual()) {
              Thread.onSpinWait(); // Parking would release the carrier.
            } else {
              LockSupport.park();
            }
          }
        };
    Thread.startVirtualThread(forever);
    ForkJoinPool.commonPool().execute(forever);
    ForkJoinPool.commonPool().execute(forever);
    occupied.await();
  }
}
