// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.port.LinkInfo;
import dev.hearsay.domain.provider.TransportProvider;
import dev.hearsay.testkit.contracts.ByteStreams.Connection;
import dev.hearsay.testkit.contracts.ByteStreams.Server;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The part of {@link TransportContract} that tests a {@code StreamTransport} directly, without the
 * TLS and framing that would hide its bugs. Each call to the transport runs on its own thread and
 * has a deadline. The tests are skipped for other kinds of transports.
 */
@TestMethodOrder(ByteStreamFirst.class)
@ExtendWith(ByteStreamFirst.class)
abstract class ByteStreamContract extends CommContract {

  static final String HOST = "127.0.0.1";

  private static final int KIB = 1024;
  private static final int MIB = 1024 * KIB;

  /** The sizes of successive writes. The last size exceeds the usual socket buffers. */
  private static final List<Integer> WRITES = List.of(1, 100, 16 * KIB + 1, 70 * KIB, 8 * MIB);

  /** A call that makes no progress for this long is considered blocked. */
  private static final Duration QUIET = Duration.ofMillis(50);

  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private @Nullable ByteStreams streams;

  /** Returns the provider. Each call in one test returns the same instance. */
  abstract TransportProvider sharedProvider();

  /**
   * Returns how long a test waits for a call to the byte stream. The default is {@linkplain
   * dev.hearsay.testkit.contracts the contracts' timeout}.
   */
  protected Duration byteStreamTimeout() {
    return ContractTimeout.get();
  }

  // ---- listening and dialing

  @Test
  void listenThrowsIfTheAddressIsInUse() {
    Server server = listen();

    call("listen on an address in use", () -> streams().listen(server.address())).assertThrows();
  }

  @Test
  @DisplayName("a failed listen does not affect the server that has the address")
  void failedListenLeavesTheOtherServerReachable() {
    Server server = listen();
    connect(server);

    call("listen on an address in use", () -> streams().listen(server.address())).assertEnds();

    // The failed call may have connected to the server, to find out whether the address is in use.
    repeatUntilBlocked("accept", Thread.ofPlatform().daemon(), 8, () -> streams().accept(server));
    dial(server).result();
  }

  @Test
  void dialThrowsIfNothingIsListening() {
    Server server = listen();
    close(server.server());

    call("dial to a closed server", () -> streams().dial(server.address())).assertThrows();
  }

  /** A dial blocks if it waits for the server to accept, or if the server's backlog is small. */
  @Test
  void blockedDialEndsWhenItsThreadIsInterrupted() {
    Server server = listen();
    Call<?> dials =
        repeatUntilBlocked(
            "an interrupted dial", Thread.ofVirtual(), 64, () -> streams().dial(server.address()));

    dials.thread.interrupt();

    dials.assertEnds();
  }

  @Test
  void acceptDoesNotWaitForTheFirstByte() {
    Ends ends = connect(listen());

    assertCarries(ends.accepted(), ends.dialed());
  }

  @Test
  void silentTcpClientDoesNotDelayOtherClients() throws IOException {
    Server server = listenOnTcp();
    Socket silent = new Socket(InetAddress.getAllByName(HOST)[0], server.address().port());
    try (silent) {
      Callable<?> greet =
          () -> {
            ByteChannel client = streams().accept(server).bytes();
            return call("write", () -> write(client, ByteBuffer.allocate(1)));
          };
      repeatUntilBlocked("accept", Thread.ofPlatform().daemon(), 2, greet);

      ByteChannel second = dial(server).result().bytes();

      call("read while another client is silent", () -> read(second, 1)).result();
    }
  }

  @Test
  void remoteAddressIdentifiesTheTcpClient() {
    Server server = listenOnTcp();
    Call<Connection> accept = accept(server);
    dial(server).result();

    LinkInfo info = new LinkInfo(false, Bytes.EMPTY, Bytes.EMPTY, accept.result().remoteAddress());

    assertThat(info.remoteHost()).as("the remote host").containsAnyOf(HOST, "localhost");
    assertThat(info.remoteAddress()).doesNotEndWith(":" + server.address().port());
  }

  @Test
  void oneInstanceServesSeveralNodesConcurrently() {
    List<Server> servers = List.of(listen(), listen(), listen());
    List<Ends> all = new ArrayList<>();
    for (int round = 0; round < 2; round++) {
      List<Call<Connection>> accepts = servers.stream().map(this::accept).toList();
      accepts.getLast().assertBlocks();
      List<Call<Connection>> dials = servers.stream().map(this::dial).toList();
      for (int i = 0; i < servers.size(); i++) {
        all.add(new Ends(dials.get(i).result().bytes(), accepts.get(i).result().bytes()));
      }
    }

    all.forEach(ends -> assertCarries(ends.dialed(), ends.accepted()));
  }

  // ---- closing a server

  @Test
  void closingAServerMakesAcceptThrow() {
    Server server = listen();
    Call<?> blocked = call("accept on a closed server", () -> streams().accept(server));
    blocked.assertBlocks();

    close(server.server());

    blocked.assertThrows();
    call(blocked.what, () -> streams().accept(server)).assertThrows();
  }

  @Test
  void closingAServerFreesItsAddress() {
    Server server = listen();

    close(server.server());

    Server next = call("listen after close", () -> streams().listen(server.address())).result();
    connect(next);
  }

  @Test
  void closingAServerLeavesItsConnectionsOpen() {
    Server server = listen();
    Ends ends = connect(server);
    assertCarries(ends.dialed(), ends.accepted());

    close(server.server());

    assertCarries(ends.dialed(), ends.accepted());
    assertCarries(ends.accepted(), ends.dialed());
  }

  // ---- reading and writing

  /** The readers start late, so that full buffers cause short writes. */
  @Test
  void everyWrittenByteArrivesInOrder() {
    Ends ends = connect(listen());
    byte[] sent = new byte[WRITES.stream().mapToInt(Integer::intValue).sum()];
    new SplittableRandom(1).nextBytes(sent);
    List<Call<?>> writes =
        List.of(
            call("write", () -> writeInPieces(ends.dialed(), sent)),
            call("write", () -> writeInPieces(ends.accepted(), sent)));
    writes.getFirst().endsWithin(QUIET);

    for (int at = 0; at < sent.length; at += MIB) { // Each piece has the whole timeout.
      byte[] piece = Arrays.copyOfRange(sent, at, Math.min(at + MIB, sent.length));
      List<Call<byte[]>> reads =
          List.of(
              call("reading all written bytes", () -> read(ends.accepted(), piece.length)),
              call("reading all written bytes", () -> read(ends.dialed(), piece.length)));
      for (Call<byte[]> read : reads) {
        assertThat(Arrays.mismatch(read.result(), piece))
            .as("the first mismatch after byte %d", at)
            .isNegative();
      }
    }
    writes.forEach(Call::result);
  }

  @Test
  void readWaitsForBytesWithoutBlockingWrites() {
    onBothEnds((local, remote) -> {
      Call<Integer> read = call("read", () -> local.read(ByteBuffer.allocate(KIB)));
      read.assertBlocks();

      assertCarries(local, remote);
      call("write", () -> write(remote, ByteBuffer.allocate(1))).result();

      assertThat(read.result()).as("the result of read").isOne();
    });
  }

  // ---- closing a connection

  @Test
  void readReturnsTheLastBytesAndThenMinusOneAfterTheOtherSideCloses() {
    onBothEnds((local, remote) -> {
      assertCarries(local, remote);
      call("write", () -> write(remote, ByteBuffer.allocate(KIB))).result();

      close(remote);

      call("reading the last bytes", () -> read(local, KIB)).result();
      Call<Integer> end = call("read at the end", () -> local.read(ByteBuffer.allocate(1)));
      assertThat(end.result()).as("the result of read at the end of the stream").isEqualTo(-1);
    });
  }

  @Test
  @DisplayName("closing a connection does not affect other connections to the same server")
  void closingAConnectionLeavesOthersOpen() {
    Server server = listen();
    Ends closed = connect(server);
    Ends open = connect(server);
    assertCarries(open.dialed(), open.accepted());

    close(closed.dialed());
    close(closed.accepted());

    assertCarries(open.dialed(), open.accepted());
    assertCarries(open.accepted(), open.dialed());
  }

  @Test
  void closeReleasesABlockedRead() {
    onBothEnds((local, remote) -> {
      Call<?> read = call("read on a closed channel", () -> local.read(ByteBuffer.allocate(1)));
      read.assertBlocks();

      close(local);

      read.assertEnds();
    });
  }

  @Test
  void closeReleasesABlockedWrite() {
    onBothEnds((local, remote) -> {
      Call<?> writes =
          repeatUntilBlocked(
              "write on a closed channel",
              Thread.ofPlatform().daemon(),
              2 * KIB,
              () -> write(local, ByteBuffer.allocate(16 * KIB)));

      close(local);

      writes.assertEnds();
    });
  }

  // ---- the fixture

  /** Starts no nodes for the tests of this class, because a broken stream could block them. */
  @BeforeEach
  @Override
  void startTwoStations(TestInfo test) {
    if (test.getTestMethod().filter(ByteStreamFirst::testsTheStream).isEmpty()) {
      super.startTwoStations(test);
      return;
    }
    added(newStation("alice")); // A transport may read its settings when it creates a node.
    assumeTrue(ByteStreams.isStreamTransport(sharedProvider()), "not a StreamTransport");
    streams = new ByteStreams(sharedProvider());
  }

  /** Does not fail if a close fails, because other tests cover that. */
  @AfterEach
  void closeByteStreams() {
    if (streams != null) {
      streams.opened().forEach(resource -> closing(resource).endsWithin(QUIET));
    }
    threads.forEach(Thread::interrupt);
  }

  private ByteStreams streams() {
    return Objects.requireNonNull(streams);
  }

  /** Listens on a random port, as a node does. The port was free for TCP before the call. */
  private Server listen() {
    Callable<Server> onAnyPort =
        () -> {
          IOException failure = new IOException("no TCP port is free");
          for (int attempt = 0; attempt < 50; attempt++) {
            int port = ThreadLocalRandom.current().nextInt(49_152, 65_536);
            try {
              if (isFreeForTcp(port)) {
                return streams().listen(Endpoint.of(HOST, port));
              }
            } catch (IOException e) {
              failure = e;
            }
          }
          throw failure;
        };
    return call("listen", onAnyPort).result();
  }

  private Server listenOnTcp() {
    Server server = listen();
    assumeFalse(isFreeForTcp(server.address().port()), "the transport does not listen on TCP");
    return server;
  }

  private static boolean isFreeForTcp(int port) {
    try {
      new ServerSocket(port, 1, InetAddress.getAllByName(HOST)[0]).close();
      return true;
    } catch (IOException inUse) {
      return false;
    }
  }

  private Call<Connection> accept(Server server) {
    return call("accept with a silent client", () -> streams().accept(server));
  }

  private Call<Connection> dial(Server server) {
    return call("dial", () -> streams().dial(server.address()));
  }

  /** The two ends of a connection. */
  private record Ends(ByteChannel dialed, ByteChannel accepted) {}

  private Ends connect(Server server) {
    Call<Connection> accept = accept(server);
    return new Ends(dial(server).result().bytes(), accept.result().bytes());
  }

  /** Runs a test on the dialed end of one connection and on the accepted end of another. */
  private void onBothEnds(BiConsumer<ByteChannel, ByteChannel> test) {
    Server server = listen();
    Ends first = connect(server);
    test.accept(first.dialed(), first.accepted());
    Ends second = connect(server);
    test.accept(second.accepted(), second.dialed());
  }

  private void assertCarries(ByteChannel from, ByteChannel to) {
    byte[] sent = {1, 2, 3};
    Call<?> write = call("write", () -> write(from, ByteBuffer.wrap(sent.clone())));
    assertThat(call("reading the written bytes", () -> read(to, sent.length)).result())
        .isEqualTo(sent);
    write.result();
  }

  private void close(Closeable resource) {
    closing(resource).result();
  }

  private Call<?> closing(Closeable resource) {
    return call(
        "close",
        () -> {
          resource.close();
          return resource;
        });
  }

  /** Writes from the middle of an array, and overwrites the array after each piece, as TLS does. */
  private static ByteChannel writeInPieces(ByteChannel channel, byte[] bytes) throws IOException {
    ByteBuffer rest = ByteBuffer.wrap(bytes);
    for (int size : WRITES) {
      byte[] piece = new byte[size + 2];
      rest.get(piece, 1, size);
      write(channel, ByteBuffer.wrap(piece, 1, size));
      Arrays.fill(piece, (byte) 0);
    }
    return channel;
  }

  private static ByteChannel write(ByteChannel channel, ByteBuffer source) throws IOException {
    while (source.hasRemaining()) {
      int before = source.position();
      assertProgress("write", channel.write(source), source.position() - before);
    }
    return channel;
  }

  /** Reads into buffers that start at one byte and grow, so that most cannot hold a whole write. */
  private static byte[] read(ByteChannel channel, int length) throws IOException {
    byte[] bytes = new byte[length];
    for (int at = 0; at < length; ) {
      int size = Math.min(length - at, Math.clamp(at, 1, 10_000));
      ByteBuffer target = ByteBuffer.wrap(bytes, at, size);
      assertProgress("read", channel.read(target), target.position() - at);
      at = target.position();
    }
    return bytes;
  }

  private static void assertProgress(String method, int result, int moved) {
    assertThat(result)
        .as("the result of %s, which must advance the buffer by that many bytes", method)
        .isPositive()
        .isEqualTo(moved);
  }

  // ---- calls with a deadline

  private <T> Call<T> call(String what, Callable<T> task) {
    return startCall(what, Thread.ofPlatform().daemon(), task);
  }

  /** Repeats a step on another thread, and returns when it blocks or has run {@code times}. */
  private Call<?> repeatUntilBlocked(
      String what, Thread.Builder thread, int times, Callable<?> step) {
    AtomicInteger steps = new AtomicInteger();
    Call<?> call =
        startCall(
            what,
            thread,
            () -> {
              while (steps.incrementAndGet() <= times) {
                step.call();
              }
              return steps;
            });
    int before;
    do {
      before = steps.get();
    } while (!call.endsWithin(QUIET) && steps.get() > before);
    return call;
  }

  /** A call to the transport that runs on its own thread. */
  private final class Call<T> {
    private final String what;
    private final FutureTask<T> task;
    private final Thread thread;

    Call(String what, Thread.Builder builder, Callable<T> callable) {
      this.what = what;
      this.task = new FutureTask<>(callable);
      this.thread = builder.name("contract: " + what).unstarted(task);
    }

    boolean endsWithin(Duration time) {
      return FailFast.waiting(what, () -> thread.join(time));
    }

    void assertBlocks() {
      if (endsWithin(QUIET)) {
        throw new AssertionError(what + " must block, but returned " + result());
      }
    }

    /** Asserts that the call returns or throws, and that no assertion in it has failed. */
    void assertEnds() {
      if (!endsWithin(byteStreamTimeout())) {
        throw new ContractTimeout.Expired(what + " is still blocked", byteStreamTimeout());
      }
      if (hasThrown() && task.exceptionNow() instanceof AssertionError failed) {
        throw failed;
      }
    }

    void assertThrows() {
      assertEnds();
      assertThat(hasThrown()).as("whether %s throws", what).isTrue();
    }

    T result() {
      assertEnds();
      if (hasThrown()) {
        throw new AssertionError(what + " failed", task.exceptionNow());
      }
      return task.resultNow();
    }

    private boolean hasThrown() {
      return task.state() == Future.State.FAILED;
    }
  }

  private <T> Call<T> startCall(String what, Thread.Builder builder, Callable<T> callable) {
    Call<T> call = new Call<>(what, builder, callable);
    threads.add(call.thread);
    call.thread.start();
    return call;
  }
}
