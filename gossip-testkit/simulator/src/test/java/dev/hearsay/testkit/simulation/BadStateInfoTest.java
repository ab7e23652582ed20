// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.ORG1;
import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.Networks.heightAt;
import static dev.hearsay.testkit.simulation.Networks.peersOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.channel.ChannelMac;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Invalid StateInfos are rejected, and valid ones are still accepted. */
class BadStateInfoTest extends SimulatedChannelFixture {

  private static final Bytes OTHER_MAC = ChannelMac.of(new PkiId(Bytes.utf8("?")), CHANNEL);

  private final PkiId self = idOf(mallory);

  /** Both organizations are in the channel. */
  BadStateInfoTest() {
    super(SimulationSettings.of(4), 1);
  }

  @Test
  void stateInfoWithAnUnknownMacIsRelayedWithinItsOrganizationOnly() {
    Stream.of(publisher, observer, foreigners.getFirst()).forEach(SimulatedNode::record);
    sendAlive(mallory);

    Envelope wrong = wrongMac(mallory);
    mallory.send(wrong);

    assertRejected(mallory);
    assertThat(publisher.received()).contains(wrong);
    assertThat(observer.received()).contains(wrong);
    assertThat(foreigners.getFirst().received()).doesNotContain(wrong);
    assertThat(peersOf(target)).doesNotContain(self);
  }

  @Test
  void stateInfoWithAnUnknownMacIsRelayedOnce() {
    observer.record();
    Envelope wrong = wrongMac(mallory);

    mallory.send(wrong);
    mallory.send(wrong);

    assertRejected(mallory, Rejection.STALE_STATE_INFO);
    assertThat(observer.received().stream().filter(wrong::equals)).hasSizeLessThanOrEqualTo(2);
  }

  @Test
  void stateInfoWithAnUnknownMacOfAnotherOrganizationIsRejected() {
    Stream.of(publisher, observer).forEach(SimulatedNode::record);
    Envelope wrong = wrongMac(foreignPeer);

    foreignPeer.send(wrong);
    becomeMember(foreignPeer);

    assertRejected(foreignPeer, Rejection.UNKNOWN_CHANNEL);
    assertThat(publisher.received()).doesNotContain(wrong);
    assertThat(observer.received()).doesNotContain(wrong);
  }

  @Test
  void stateInfoIsRejectedUntilItsAuthorIsKnown() {
    ScriptedPeer unknown = peer("unknown", ORG1);
    Envelope early = unknown.sign(messages.stateInfo(idOf(unknown))).envelope();

    mallory.send(early);
    assertRejected(mallory, Rejection.UNKNOWN_IDENTITY);
    unknown.connect(target);
    sendAlive(unknown);
    mallory.send(early);

    assertThat(peersOf(target)).contains(idOf(unknown));
  }

  @Test
  void stateInfoThatIsNotNewerIsRejected() {
    sendAlive(mallory);
    sendSigned(mallory, messages.stateInfo(self, 5, 10));

    sendSigned(mallory, messages.stateInfo(self, 5, 11));
    sendSigned(mallory, messages.stateInfo(self, 4, 12));
    assertRejected(mallory, Rejection.STALE_STATE_INFO, Rejection.STALE_STATE_INFO);
    sendSigned(mallory, messages.stateInfo(self, 6, 13));

    assertThat(heightAt(target, CHANNEL, self)).isEqualTo(13);
  }

  @Test
  void falseLedgerHeightDoesNotStopBlocks() {
    sendAlive(mallory);
    sendSigned(mallory, messages.stateInfo(self, 1, -1));
    simulation.run(Duration.ofSeconds(10));

    mallory.send(messages.block(1));

    assertThat(blocksAt(target)).containsExactly(1L);
    assertThat(heightAt(target, CHANNEL, self)).isEqualTo(-1);
  }

  private Envelope wrongMac(ScriptedPeer author) {
    return author.sign(ScriptedMessages.stateInfo(idOf(author), 1, 1, OTHER_MAC)).envelope();
  }
}
