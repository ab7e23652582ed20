// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.port.LinkEnd;
import dev.hearsay.testkit.contracts.CommReport;
import dev.hearsay.testkit.contracts.CommStation;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Message sizes at the limit, buffered bytes and threads. */
@Tag("slow")
@Isolated("counts the threads of the whole JVM")
class GrpcLimitsTest {

  private static final int LARGEST = GrpcLimits.Sizes.DEFAULTS.receive();

  /** Tag and length before a payload of almost 100 MiB. */
  private static final int FRAMING = 5;

  /** With a clock that stands still: receive windows grow whenever the receiver lets them. */
  @AutoClose
  private final TestNodes nodes =
      new TestNodes(
          new GrpcTransports(
              2, 10, InetAddress::getAllByName, new ReceiveWindowTuner(Long.MAX_VALUE, () -> 0)));

  @Test
  void messageOfTheLargestSizeArrives() {
    CommStation sender = nodes.startedPlaintext();
    CommStation receiver = nodes.startedPlaintext();
    LinkId out = sender.connect(1, receiver);
    LinkId in = receiver.recorder().awaitInbound().link();

    receiver.comm().request(in, 2);
    sender.comm().write(out, TestEnvelopes.ofBytes(1));
    sender.comm().write(out, TestEnvelopes.ofBytes(LARGEST - FRAMING));

    Envelope arrived = receiver.recorder().awaitEnvelopes(in, 2).getLast();
    assertThat(arrived.payload().length()).isEqualTo(LARGEST - FRAMING);
    assertThat(sender.comm().maxMessageBytes()).isEqualTo(LARGEST);
  }

  @Test
  void messageOneByteLargerClosesTheLink() {
    GrpcLimits generous =
        new GrpcLimits(
            new GrpcLimits.Sizes(LARGEST, LARGEST + 1, 64 * 1024, 256 * 1024),
            GrpcLimits.Counts.DEFAULTS);
    CommStation sender = nodes.startedPlaintext(settings -> settings.withLimits(generous));
    CommStation receiver = nodes.startedPlaintext();
    LinkId out = sender.connect(1, receiver);
    LinkId in = receiver.recorder().awaitInbound().link();

    receiver.comm().request(in, 2);
    sender.comm().write(out, TestEnvelopes.ofBytes(1));
    sender.comm().write(out, TestEnvelopes.ofBytes(LARGEST - FRAMING + 1));

    assertThat(receiver.recorder().awaitDown(in).cause()).isEqualTo(LinkEnd.OVERSIZED);
    sender.recorder().awaitDown(out);
  }

  @Test
  void writerStopsWhenTheWindowOfASlowReaderIsFull() {
    CommStation writer = nodes.startedPlaintext();
    CommStation reader = nodes.startedPlaintext();
    LinkId out = writer.connect(1, reader);
    LinkId in = reader.recorder().awaitInbound().link();
    Envelope piece = TestEnvelopes.ofBytes(16 * 1024);

    int written = 0;
    int rejectedSends = 0;
    boolean stuck = false;
    while (!stuck) {
      written++;
      if (!writer.comm().write(out, piece)) {
        rejectedSends++;
        pingAndWait(writer, reader, rejectedSends);
        stuck = writer.recorder().reports(CommReport.Writable.class).size() < rejectedSends;
      }
    }

    assertThat(written * 16L * 1024).isLessThan(4L * GrpcLimits.Sizes.DEFAULTS.window());
    assertThat(reader.recorder().envelopes(in)).isEmpty();
  }

  @Test
  void nodesOfAProcessShareThreads() {
    int before = Thread.activeCount();
    List<CommStation> stations = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      stations.add(nodes.startedPlaintext());
    }
    for (int i = 0; i < 50; i++) {
      stations.get(i).connect(1, stations.get((i + 1) % 50));
    }

    assertThat(Thread.activeCount() - before).isLessThan(10);
  }

  private static void pingAndWait(CommStation from, CommStation to, long token) {
    from.comm().ping(token, to.endpoint());
    from.recorder().await(CommReport.Pinged.class, report -> report.token() == token);
  }
}
