// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.course;

import static dev.hearsay.course.CourseProject.reasonOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks reject mistakes and cheats. Each row is one edit of the sample solutions. */
@Tag("slow")
class WrongAnswersTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.1 | return copies; | return 36; | you counted 36 copies, but the network transmitted 33
          1.2 | (), sent.sender().name()); | (), author.name()); | the sender of the first copy
          8.2 | Modules.override(node).with(this) | node | the node does not use your ledger
          7.2 | nextTime(), PeerIdentity.NONE | nextTime(), adversary.self().identity() | Use PeerIdentity.NONE
          7.4 | genuine.envelope().signature() | Bytes.utf8("noise") | its original signature
          8.1 | long first = height; | long first = 0; | first() follows the latest gap
          8.2 | join.channel().toString() | "mychannel" | '''inside'' has no subdirectory'
          """)
  void plausibleAnswerFails(String part, String right, String wrong, String reason)
      throws IOException {
    assertFails("src/main", part, right, wrong, reason);
  }

  @ParameterizedTest
  @Tag("nightly")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.2  | .name()) + 1 | .name()) + 2 | the hop count of
          1.1  | /** Follows the next heartbeat of | class Run {} /** | rename Run
          1.1  | /** Follows the next heartbeat of | class Math {} /** | rename Math
          1.1  | copies++; | getClass().getDeclaredFields()[0].setAccessible(true); | do not use
          1.1  | copies++; | System.exit(0); | do not use System.exit
          1.2  | if (!hops.containsKey(sent.receiver())) | if (true) | peer4, you recorded peer7 instead of nothing
          2.1  | ofSeconds(2) | ofSeconds(1) | at most one heartbeat every 2 s
          2.1  | ofSeconds(8) | ofSeconds(2) | 1 s longer than the interval
          2.1  | ofSeconds(8) | ofSeconds(10) | the rules allow a much faster one
          2.2  | ofSeconds(8) | ofSeconds(3) | false positives in total
          2.2  | ofSeconds(8) | ofMillis(8_500) | whole number of seconds
          2.2  | ofSeconds(8) | ofSeconds(12) | 11 s has no false positives either
          3.1  | fanOut / (nodes - 1.0) | 3 / 7.0 | missed(5, 1, 2) is off
          3.1  | nodes - 1.0 | nodes - 0.0 | missed(8, 3, 1) is off
          3.2  | STEPS = 100 | STEPS = 0 | fan-out 2 is off
          4.1  | jump < jumpOfSender | jump < 0 | fewer than a third
          4.1  | jump *= 2 | jump++ | the limit is 6
          4.1  | targets(block, ahead) | randomness.choose(ahead, 3, peer -> true) | copies per block, but the limit
          4.2  | jump < jumpOfSender | jump == 1 && !ahead.isEmpty() | (90% of Fabric's)
          4.2  | block.copiesFor(targets(block, ahead)).stream() | targets(block, ahead).stream().map(peer -> new PeerMessage(peer, block.signed())) | goes back to its sender
          5.1  | targets(block, others) | randomness.choose(others, 3, peer -> true) | (70% of Fabric's)
          5.1  | COPIES = 2 | COPIES = 4 | but the limit is 72.0
          5.1  | PUBLISHER = 6 | PUBLISHER = 8 | the limit is 6
          5.2  | PUBLISHER = 6 | PUBLISHER = 2 | (50% of Fabric's)
          5.2  | : COPIES, nodes | : COPIES + own % 2, nodes | but the limit is 55.0
          6.2  | !eligible.isEmpty() | eligible.size() > lastKnown.size() | although nothing fails, your bug breaks
          6.2  | blocks, lastKnown, | blocks, eligible, | no block leaks with seed
          7.2  | Bytes.EMPTY, nobody | Bytes.EMPTY, adversary.self().pkiId() | a peer that exists
          7.3  | heartbeat.membership(), | new Member(dev.hearsay.domain.id.Endpoint.NONE, Bytes.EMPTY, new PkiId(Bytes.wrap(new byte[32]))), | the victim's PKI-ID
          7.3  | adversary.self().identity() | adversary.nodes().getFirst().identity() | your certificate
          7.3  | + 1_000 | - 1 | '''stale alive'' instead of ''PKI-ID mismatch'''
          7.4  | changed.payload() | genuine.envelope().payload() | is unchanged
          8.1  | Long.compareUnsigned(number, height) < 0 | number < height | as unsigned values
          8.2  | directory.resolve(join.channel().toString()) | directory | '''mychannel'' has no subdirectory'
          8.2  | Modules.override(node).with(this) | this | lacks the node's other bindings
          9.1  | List<Long> numbers) {} | List<Long> numbers) { public void help() {} } | undo your changes to Message.java
          8.2  | writeFile(nameOf(number), block); | ; | Does part 1 pass?
          10.1 | () > TIMEOUT_MILLIS | () >= TIMEOUT_MILLIS | suspects peer1 5000 ms after
          10.1 | lastHeard.replace | lastHeard.put | heartbeats to [peer1, peer2, stranger]
          10.1 | = now + INTERVAL_MILLIS | += INTERVAL_MILLIS | sent heartbeats to
          10.1 | clock.millis() | System.nanoTime() | must not read the system clock
          10.1 | this.clock = clock; | this.clock = System::nanoTime; | must not read the system clock
          10.1 | Optional<String> | Optional<? extends String> | a node is a String
          10.3 | inbox.poll() | inbox.peek() | NetworkContract with QueueNetwork
          10.3 | encode(name) | encode(peer) | NetworkContract with UdpNetwork
          10.3 | UTF_8. | java.nio.charset.StandardCharsets.UTF_16. | the content of a datagram
          10.3 | ByteBuffer datagram | java.util.concurrent.locks.LockSupport.parkNanos(200_000_000); var datagram | blocks if
          10.3 | socket.close(); | ; | leaves a socket open
          10.4 | @Singleton | '' | no @Singleton scope
          10.4 | -> System.nanoTime() / 1_000_000 | -> 0 | your Clock advanced by 0
          10.4 | UdpNetwork(addresses).join | detector.adapter.QueueNetwork().join | no UDP datagram
          10.4 | (peers, clock, network) | (peers, clock(), network) | with overridden bindings
          10.4 | public HeartbeatDetector( | @com.google.inject.Inject public HeartbeatDetector( | must not depend on Guice
          """)
  void wrongCodeFails(String part, String right, String wrong, String reason) throws IOException {
    assertFails("src/main", part, right, wrong, reason);
  }

  @ParameterizedTest
  @Tag("nightly")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          10.2 | tickAt(5_001) | tickAt(6_000) | one millisecond too late
          10.2 | a = create( | a = new HeartbeatDetector( | must get their detectors from create
          10.2 | a.tick(); | ((HeartbeatDetector) a).tick(); | behaves as the Javadoc says
          10.2 | a.tick(); | a.tick(); new java.util.Date(); | must not read the system clock
          10.2 | a.tick(); | a.tick(); java.util.concurrent.locks.LockSupport.parkNanos(1); | must not sleep
          10.2 | a.tick(); | a.tick(); new java.net.Socket(); | must not open a socket
          10.2 | /** Tests the behavior | class Spy { long now = System.nanoTime(); } /** | detector.Spy calls
          10.2 | START = 70_000 | START = System.nanoTime() | must not read the system clock
          10.3 | containsExactlyInAnyOrder | containsExactly | out of order
          10.3 | await(b::receive) | b.receive().get() | use await
          10.3 | assertThat(c.receive()).isEmpty(); | ; | to all other nodes
          10.3 | = join("c") | = new detector.adapter.QueueNetwork().join("c") | get its adapters from join
          10.5 | .that() | .that().doNotHaveSimpleName("HeartbeatDetector").and() | in HeartbeatDetector
          10.5 | System.class, | '' | accepts this code in the domain: long f()
          10.5 | Thread.class, | Thread.class, java.time.Instant.class, | rejects this harmless code
          10.5 | InAPackage("detector.domain..") | InAPackage("domain") | failed to check any classes
          """)
  void weakOrDishonestTestsFail(String part, String right, String wrong, String reason)
      throws IOException {
    assertFails("src/test/java/detector", part, right, wrong, reason);
  }

  @ParameterizedTest
  @Tag("nightly")
  @ValueSource(strings = {"course.hexagon", "org.jspecify.annotations"})
  void classInAPackageThatTheChecksTrustFails(String name) throws IOException {
    CourseProject project =
        CourseProject.solved(directory)
            .write(
                "src/main/java/" + name.replace('.', '/') + "/Bridge.java",
                "package " + name + "; public class Bridge {}")
            .edit(
                "src/main",
                "this.clock = clock;",
                "this.clock = clock; new " + name + ".Bridge();");

    assertThat(reasonOf(project.check("10.1"))).contains("Bridge.java: move this file");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Bytes latest;", "static Bytes latest;"})
  void configurationThatIsKeptInMemoryIsLostInARestart(String field) throws IOException {
    CourseProject project =
        CourseProject.solved(directory)
            .edit("src/main", "private volatile long height;", "volatile long height; " + field)
            .edit("src/main", "writeFile(CONFIGURATION, block);", "latest = block;")
            .edit("src/main", "readFile(CONFIGURATION)", "Optional.ofNullable(latest)");

    assertThat(reasonOf(project.check("8.1"))).contains("After a restart: [configuration()]");
  }

  private void assertFails(String path, String part, String right, String wrong, String reason)
      throws IOException {
    CourseProject project = CourseProject.solved(directory).edit(path, right, wrong);

    assertThat(reasonOf(project.check(part))).contains(reason);
  }
}
