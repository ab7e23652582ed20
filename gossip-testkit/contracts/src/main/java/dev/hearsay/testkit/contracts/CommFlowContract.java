// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.domain.port.LinkEnd;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The part of {@link CommContract} that covers the envelopes sent over an open link: ordering, size
 * limits and flow control.
 */
public abstract class CommFlowContract extends CommTestBed {

  /** A message count that is higher than any test reaches. */
  static final int PLENTY = 1000;

  private static final Envelope ENVELOPE_OF_32_KIB =
      Envelope.unsigned(Bytes.wrap(new byte[32 * 1024]));

  @Test
  void envelopesArriveUnchangedAndInOrderInBothDirections() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();
    List<Envelope> there = envelopes("there", 100);
    List<Envelope> back = envelopes("back", 100);

    alice().comm().request(out, PLENTY);
    bob().comm().request(in, PLENTY);
    alice().writeAll(out, there);
    bob().writeAll(in, back);

    assertThat(bob().recorder().awaitEnvelopes(in, 100)).isEqualTo(there);
    assertThat(alice().recorder().awaitEnvelopes(out, 100)).isEqualTo(back);
  }

  @Test
  void everyKindOfEnvelopeArrivesUnchanged() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();
    SecretEnvelope secret = new SecretEnvelope(Bytes.utf8("secret"), Bytes.utf8("its signature"));
    List<Envelope> shapes =
        List.of(
            Envelope.unsigned(Bytes.EMPTY),
            Envelope.unsigned(Bytes.utf8("unsigned")),
            Envelope.signed(Bytes.utf8("signed"), Bytes.utf8("signature")),
            Envelope.signed(Bytes.utf8("with secret"), Bytes.utf8("signature")).withSecret(secret),
            Envelope.unsigned(Bytes.utf8("empty secret"))
                .withSecret(new SecretEnvelope(Bytes.EMPTY, Bytes.EMPTY)));

    bob().comm().request(in, PLENTY);
    alice().writeAll(out, shapes);

    assertThat(bob().recorder().awaitEnvelopes(in, shapes.size())).isEqualTo(shapes);
  }

  @Test
  void largeEnvelopeArrivesIntact() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();
    Envelope first = Envelope.unsigned(Bytes.utf8("first"));
    Envelope large = Envelope.unsigned(Bytes.wrap(new byte[8 * 1024 * 1024]));

    bob().comm().request(in, 2);
    alice().writeAll(out, List.of(first, large));

    assertThat(bob().recorder().awaitEnvelopes(in, 2)).containsExactly(first, large);
  }

  @Test
  void progressIsReportedOnlyForLargeMessagesAndInBothDirections() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();

    assertProgress(alice(), out, bob(), in);
    assertProgress(bob(), in, alice(), out);
  }

  private void assertProgress(CommStation writer, LinkId out, CommStation reader, LinkId in) {
    long size = 4 * 1024 * 1024;
    reader.comm().request(in, PLENTY);

    writer.writeAll(out, Collections.nCopies(8, ENVELOPE_OF_32_KIB));
    reader.recorder().awaitEnvelopes(in, 8);
    assertThat(reader.recorder().progress(in)).isZero();

    writer.writeAll(out, List.of(Envelope.unsigned(Bytes.wrap(new byte[(int) size]))));
    reader.recorder().awaitEnvelopes(in, 9);
    assertThat(reader.recorder().progress(in))
        .isBetween(reportsProgress() ? size * 9 / 10 : 0, size * 11 / 10);
  }

  @Test
  void oversizedMessageClosesOnlyItsOwnLink() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();
    Envelope first = Envelope.unsigned(Bytes.utf8("first"));
    Envelope tooLarge = Envelope.unsigned(Bytes.wrap(new byte[largestMessage() + 1]));

    bob().comm().request(in, PLENTY);
    alice().writeAll(out, List.of(first, tooLarge));

    assertThat(bob().recorder().awaitDown(in).cause()).isEqualTo(LinkEnd.OVERSIZED);
    assertThat(bob().recorder().envelopes(in)).containsExactly(first);
    alice().recorder().awaitDown(out);
    awaitRoundTripOnAnotherLink();
  }

  @Test
  void nothingArrivesBeforeItIsRequested() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();

    alice().writeAll(out, envelopes("early", 3));
    awaitRoundTripOnAnotherLink();

    assertThat(bob().recorder().envelopes(in)).isEmpty();
    bob().comm().request(in, 3);
    assertThat(bob().recorder().awaitEnvelopes(in, 3)).isEqualTo(envelopes("early", 3));
  }

  @Test
  void onlyRequestedMessagesArrive() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();

    bob().comm().request(in, 1);
    bob().comm().request(in, 1);
    alice().writeAll(out, envelopes("message", 5));
    bob().recorder().awaitEnvelopes(in, 2);
    awaitRoundTripOnAnotherLink();

    assertThat(bob().recorder().envelopes(in)).isEqualTo(envelopes("message", 2));
    bob().comm().request(in, PLENTY);
    assertThat(bob().recorder().awaitEnvelopes(in, 5)).isEqualTo(envelopes("message", 5));
  }

  @Test
  @DisplayName("the dialing side, too, receives only the messages that it has requested")
  void onlyRequestedMessagesReachTheDialer() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();

    alice().comm().request(out, 2);
    bob().writeAll(in, envelopes("message", 5));
    alice().recorder().awaitEnvelopes(out, 2);
    awaitRoundTripOnAnotherLink();

    assertThat(alice().recorder().envelopes(out)).isEqualTo(envelopes("message", 2));
    alice().comm().request(out, 3);
    assertThat(alice().recorder().awaitEnvelopes(out, 5)).isEqualTo(envelopes("message", 5));
  }

  @Test
  void fullLinkReportsWhenItIsWritableAgain() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();

    assertBackpressure(alice(), out, bob(), in);
  }

  @Test
  @DisplayName("an inbound link, too, becomes full and then writable again")
  void fullInboundLinkReportsWhenItIsWritableAgain() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();

    assertBackpressure(bob(), in, alice(), out);
  }

  private void assertBackpressure(CommStation writer, LinkId out, CommStation reader, LinkId in) {
    FullLink full = writeUntilFull(writer, out);

    reader.comm().request(in, full.written());
    reader.recorder().awaitEnvelopes(in, full.written());
    writer
        .recorder()
        .awaitThat("a writable link", () -> writableReports(writer, out) == full.pauses());
  }

  @Test
  void allMessagesArriveIfTheWriterRespectsBackpressure() {
    LinkId out = alice().connect(1, bob());
    LinkId in = bob().recorder().awaitInbound().link();
    bob().comm().request(in, PLENTY);

    int pauses = 0;
    for (int i = 0; i < 200; i++) {
      if (!alice().comm().write(out, ENVELOPE_OF_32_KIB)) {
        pauses++;
        int expected = pauses;
        alice()
            .recorder()
            .awaitThat("a writable link", () -> writableReports(alice(), out) == expected);
      }
    }

    assertThat(bob().recorder().awaitEnvelopes(in, 200)).containsOnly(ENVELOPE_OF_32_KIB);
  }

  @Test
  void stalledLinkDoesNotBlockOtherLinks() {
    LinkId unread = alice().connect(1, bob());
    bob().recorder().awaitInbound();
    writeUntilFull(alice(), unread);

    awaitRoundTripOnAnotherLink();
  }

  /**
   * A link that accepts no more envelopes until the other side reads.
   *
   * @param written the number of envelopes written
   * @param pauses the number of times {@code write} returned false
   */
  private record FullLink(int written, int pauses) {}

  /**
   * Writes until the link stays full. The transport may report {@code writable} a few times first,
   * because its buffers fill up one after another.
   */
  private FullLink writeUntilFull(CommStation writer, LinkId link) {
    int pauses = 0;
    for (int written = 1; written <= 10_000; written++) {
      if (!writer.comm().write(link, ENVELOPE_OF_32_KIB)) {
        pauses++;
        awaitRoundTripOnAnotherLink();
        if (writableReports(writer, link) < pauses) {
          return new FullLink(written, pauses);
        }
      }
    }
    throw new AssertionError(
        "the link accepted 10000 envelopes of 32 KiB although none of them was read");
  }

  private static long writableReports(CommStation writer, LinkId link) {
    return writer.recorder().reports(CommReport.Writable.class).stream()
        .filter(report -> report.link().equals(link))
        .count();
  }
}
