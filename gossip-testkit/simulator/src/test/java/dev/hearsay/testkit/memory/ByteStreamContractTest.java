// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.socket.StreamTransport;
import dev.hearsay.socket.TcpTransport;
import dev.hearsay.testkit.contracts.TransportContract;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** {@link TransportContract} finds each bug that is planted in the byte stream of TCP. */
@Tag("slow")
class ByteStreamContractTest {

  /** A bug and the contract test that finds it. */
  enum Bug {
    LISTEN_IGNORES_AN_ADDRESS_IN_USE("listenThrowsIfTheAddressIsInUse"),
    FAILED_LISTEN_CLOSES_THE_OTHER_SERVER("failedListenLeavesTheOtherServerReachable"),
    DIAL_HIDES_ITS_FAILURE("dialThrowsIfNothingIsListening"),
    DIAL_IGNORES_INTERRUPTS("blockedDialEndsWhenItsThreadIsInterrupted"),
    ACCEPT_WAITS_FOR_THE_FIRST_BYTE("acceptDoesNotWaitForTheFirstByte"),
    ACCEPT_WAITS_FOR_ITS_OWN_HANDSHAKE("silentTcpClientDoesNotDelayOtherClients"),
    REMOTE_ADDRESS_IS_THE_LOCAL_ONE("remoteAddressIdentifiesTheTcpClient"),
    SERVERS_SHARE_ONE_FIELD("oneInstanceServesSeveralNodesConcurrently"),
    SERVER_CLOSE_DOES_NOTHING("closingAServerMakesAcceptThrow"),
    SERVER_CLOSE_KEEPS_THE_ADDRESS("closingAServerFreesItsAddress"),
    SERVER_CLOSE_ENDS_CONNECTIONS("closingAServerLeavesItsConnectionsOpen"),
    SHORT_WRITE_DROPS_BYTES("everyWrittenByteArrivesInOrder"),
    WRITE_IGNORES_THE_POSITION("everyWrittenByteArrivesInOrder"),
    READ_DOES_NOT_BLOCK("readWaitsForBytesWithoutBlockingWrites"),
    READ_AND_WRITE_SHARE_A_LOCK("readWaitsForBytesWithoutBlockingWrites"),
    READ_RETURNS_ZERO_AT_THE_END("readReturnsTheLastBytesAndThenMinusOneAfterTheOtherSideCloses"),
    CLOSE_ENDS_ALL_CONNECTIONS("closingAConnectionLeavesOthersOpen"),
    CLOSE_DOES_NOTHING("closeReleasesABlockedRead"),
    CLOSE_WAITS_FOR_THE_WRITER("closeReleasesABlockedWrite");

    private final String test;

    Bug(String test) {
      this.test = test;
    }
  }

  @ParameterizedTest
  @EnumSource
  void contractFindsTheBug(Bug bug) {
    PlantedBug.assertFinds(Planted.class, bug, bug.test);
  }

  @Test
  void transportWithoutABugPassesTheSameTests() {
    PlantedBug.assertPassesWithoutABug(Planted.class, Stream.of(Bug.values()).map(bug -> bug.test));
  }

  @Test
  void brokenStreamSkipsTheTestsThatStartNodes() {
    Bug bug = Bug.READ_RETURNS_ZERO_AT_THE_END;

    TestExecutionSummary summary =
        PlantedBug.run(Planted.class, bug, Stream.of("dialToAnUnusedAddressFailsOnce", bug.test));

    assertThat(summary.getTestsFailedCount()).isOne();
    assertThat(summary.getTestsSkippedCount()).isOne();
  }

  /** The contract for a TCP transport with one planted bug. */
  static final class Planted extends TransportContract implements StreamTransport {
    private final TcpTransport tcp = new TcpTransport();
    private final List<Server> servers = new CopyOnWriteArrayList<>();
    private final Set<Endpoint> addresses = ConcurrentHashMap.newKeySet();
    private final List<SocketChannel> sockets = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> testEnded = new CompletableFuture<>();
    @RegisterExtension final PlantedBug planted = new PlantedBug();

    private boolean has(Bug bug) {
      return planted.get(Bug.class) == bug;
    }

    @AfterEach
    void releaseWhatTheBugHolds() throws IOException {
      testEnded.complete(null);
      closeAll(servers);
      closeAll(sockets);
    }

    private static void closeAll(List<? extends Closeable> resources) throws IOException {
      for (Closeable resource : resources) {
        resource.close();
      }
    }

    @Override
    protected Duration byteStreamTimeout() {
      return planted.get(Bug.class) == null ? super.byteStreamTimeout() : Duration.ofMillis(250);
    }

    @Override
    protected TransportProvider provider() {
      return this;
    }

    @Override
    public String name() {
      return "planted";
    }

    @Override
    public Server listen(Endpoint address) throws IOException {
      if (!addresses.add(address) && has(Bug.FAILED_LISTEN_CLOSES_THE_OTHER_SERVER)) {
        closeAll(servers);
        throw new IOException("address in use");
      }
      if (servers.isEmpty() || !has(Bug.LISTEN_IGNORES_AN_ADDRESS_IN_USE)) {
        servers.add(tcp.listen(address));
      }
      Server server = servers.getLast();
      return new Server() {
        @Override
        public Connection accept() throws IOException {
          Connection client =
              (has(Bug.SERVERS_SHARE_ONE_FIELD) ? servers.getLast() : server).accept();
          Connection result =
              new Connection(
                  new Channel(client.bytes()),
                  has(Bug.REMOTE_ADDRESS_IS_THE_LOCAL_ONE)
                      ? address.text()
                      : client.remoteAddress());
          if (has(Bug.ACCEPT_WAITS_FOR_THE_FIRST_BYTE)
              || has(Bug.ACCEPT_WAITS_FOR_ITS_OWN_HANDSHAKE)) {
            client.bytes().read(ByteBuffer.allocate(1));
          }
          return result;
        }

        @Override
        public void close() throws IOException {
          if (has(Bug.SERVER_CLOSE_ENDS_CONNECTIONS)) {
            closeAll(sockets);
          }
          if (!has(Bug.SERVER_CLOSE_DOES_NOTHING)) {
            server.close();
          }
          if (has(Bug.SERVER_CLOSE_KEEPS_THE_ADDRESS) && testEnded.complete(null)) {
            servers.add(tcp.listen(address));
          }
        }
      };
    }

    @Override
    public Connection dial(Endpoint address) throws IOException {
      if (has(Bug.DIAL_IGNORES_INTERRUPTS)) {
        testEnded.join();
        throw new IOException("timeout");
      }
      Connection server =
          has(Bug.DIAL_HIDES_ITS_FAILURE)
              ? new Connection(SocketChannel.open(), "unconnected")
              : tcp.dial(address);
      if (has(Bug.ACCEPT_WAITS_FOR_ITS_OWN_HANDSHAKE)) {
        server.bytes().write(ByteBuffer.allocate(1));
      }
      return new Connection(new Channel(server.bytes()), server.remoteAddress());
    }

    private final class Channel implements ByteChannel {
      private final SocketChannel socket;
      private final Object writeLock = new Object();

      Channel(ByteChannel bytes) throws IOException {
        socket = (SocketChannel) bytes;
        socket.configureBlocking(!has(Bug.READ_DOES_NOT_BLOCK));
        sockets.add(socket);
      }

      @Override
      public int read(ByteBuffer target) throws IOException {
        if (has(Bug.READ_AND_WRITE_SHARE_A_LOCK)) {
          synchronized (writeLock) {
            return socket.read(target);
          }
        }
        int count = socket.read(target);
        return has(Bug.READ_RETURNS_ZERO_AT_THE_END) ? Math.max(count, 0) : count;
      }

      @Override
      public int write(ByteBuffer source) throws IOException {
        int start = source.position();
        int count = Math.min(source.remaining(), 64 * 1024);
        synchronized (writeLock) {
          socket.write(source.slice(has(Bug.WRITE_IGNORES_THE_POSITION) ? 0 : start, count));
        }
        source.position(has(Bug.SHORT_WRITE_DROPS_BYTES) ? source.limit() : start + count);
        return source.position() - start;
      }

      @Override
      public boolean isOpen() {
        return socket.isOpen();
      }

      @Override
      public void close() throws IOException {
        if (has(Bug.CLOSE_WAITS_FOR_THE_WRITER)) {
          synchronized (writeLock) {
            socket.close();
          }
        } else if (has(Bug.CLOSE_ENDS_ALL_CONNECTIONS)) {
          closeAll(sockets);
        } else if (!has(Bug.CLOSE_DOES_NOTHING)) {
          socket.close();
        }
      }
    }
  }
}
