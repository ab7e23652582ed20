// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.socket.StreamTransport.Connection;
import dev.hearsay.socket.StreamTransport.Server;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

final class AcceptorTest {

  private final List<Endpoint> addresses = new CopyOnWriteArrayList<>();
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private final Semaphore closedServers = new Semaphore(0);
  private final CountDownLatch reached = new CountDownLatch(1);

  private Server server(Runnable onAccept) {
    return server(onAccept, new IOException("the subscription has ended"));
  }

  private Server server(Runnable onAccept, IOException failure) {
    return new Server() {
      @Override
      public Connection accept() throws IOException {
        onAccept.run();
        throw failure;
      }

      @Override
      public void close() {
        closedServers.release();
      }
    };
  }

  private Acceptor start(IntFunction<Server> byAttempt) {
    StreamTransport broker =
        new StreamTransport() {
          @Override
          public String name() {
            return "broker";
          }

          @Override
          public Server listen(Endpoint address) {
            addresses.add(address);
            return byAttempt.apply(addresses.size());
          }

          @Override
          public Connection dial(Endpoint address) throws IOException {
            throw new IOException("only listens");
          }
        };
    return Acceptor.start(
        broker,
        "localhost",
        0,
        StreamSettings.defaults(),
        (reason, host, detail) -> {},
        failures::add,
        (connection, host) -> {});
  }

  private void blockUntilInterrupted() {
    reached.countDown();
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException swallowedLikeSomeClientsDo) {
      // The acceptor must stop anyway.
    }
  }

  @Test
  void brokenServerIsReplacedOnTheSamePort() throws InterruptedException {
    Acceptor acceptor =
        start(attempt ->
            switch (attempt) {
              case 1 -> server(() -> {});
              case 2 -> throw new IllegalStateException("the broker is down");
              default -> server(this::blockUntilInterrupted);
            });
    reached.await();
    assertThat(closedServers.availablePermits()).isOne();

    acceptor.close();

    assertThat(closedServers.availablePermits()).isEqualTo(2);
    assertThat(failures.getFirst()).contains("'broker'", "the subscription has ended");
    assertThat(failures.getLast()).contains("the broker is down");
    assertThat(addresses).hasSize(3).containsOnly(Endpoint.of("localhost", acceptor.port()));
  }

  @Test
  void socketThatIsStillListeningIsKept() throws InterruptedException {
    IOException exhausted = new IOException("Too many open files");
    Runnable tenFailures =
        () -> {
          if (failures.size() == 10) {
            blockUntilInterrupted();
          }
        };
    Acceptor acceptor =
        start(attempt -> server(tenFailures, new ChannelServer.StillListeningException(exhausted)));
    reached.await();

    acceptor.close();

    assertThat(addresses).hasSize(1);
    assertThat(failures).hasSize(10).allMatch(line -> line.endsWith(exhausted.toString()));
  }

  @Test
  void serverThatOpensDuringCloseIsClosed() throws InterruptedException {
    Acceptor acceptor =
        start(attempt -> {
          if (attempt == 2) {
            blockUntilInterrupted();
          }
          return server(() -> {});
        });
    reached.await();

    acceptor.close();

    closedServers.acquire(2);
    assertThat(addresses).hasSize(2);
  }
}
