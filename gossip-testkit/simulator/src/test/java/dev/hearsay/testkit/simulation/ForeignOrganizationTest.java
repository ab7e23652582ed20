// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.simulation;

import static dev.hearsay.testkit.simulation.Networks.blocksAt;
import static dev.hearsay.testkit.simulation.Networks.peersOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.Interest;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Content.LeadershipMessage;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.Rejection;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Messages from a member of another organization, while its organization is in the channel and
 * after it was removed.
 */
class ForeignOrganizationTest extends SimulatedChannelFixture {

  private final SimulatedNode foreigner = foreigners.getFirst();

  ForeignOrganizationTest() {
    super(SimulationSettings.of(8), 1);
  }

  // ---- while both organizations are in the channel

  @Test
  void foreignerMayPushABlock() {
    foreignPeer.send(messages.block(1));

    assertRejected(foreignPeer);
    assertThat(blocksAt(target)).containsExactly(1L);
  }

  @Test
  void foreignerMayNotPullBlocks() {
    becomeMember(foreignPeer);
    mallory.send(messages.block(1));

    foreignPeer.send(messages.hello(1));
    foreignPeer.send(messages.request(1, 1, 1));

    assertRejected(foreignPeer, Rejection.NOT_OWN_ORGANIZATION, Rejection.NOT_OWN_ORGANIZATION);
    assertThat(foreignPeer.received(Content.DataUpdate.class)).isEmpty();
  }

  @Test
  void leadershipMessageOfAForeignerIsRejected() {
    subscribeToLeadership();

    sendSigned(foreignPeer, messages.leadership(idOf(foreignPeer), 1));
    foreignPeer.send(mallory.sign(messages.leadership(idOf(mallory), 1)).envelope());
    assertRejected(foreignPeer, Rejection.NOT_OWN_ORGANIZATION, Rejection.NOT_OWN_ORGANIZATION);
    sendSigned(mallory, messages.leadership(idOf(mallory), 1));

    assertThat(leaders()).containsExactly(idOf(mallory));
  }

  @Test
  void relayedLeadershipMessageOfAForeignerIsRejected() {
    subscribeToLeadership();

    mallory.send(foreignPeer.sign(messages.leadership(idOf(foreignPeer), 1)).envelope());
    sendSigned(mallory, messages.leadership(idOf(mallory), 1));

    assertRejected(mallory, Rejection.NOT_OWN_ORGANIZATION);
    assertThat(leaders()).containsExactly(idOf(mallory));
  }

  @Test
  void staleAndForgedLeadershipMessagesAreRejectedAndNotRelayed() {
    subscribeToLeadership();
    observer.record();
    Envelope valid = mallory.sign(messages.leadership(idOf(mallory), 5)).envelope();

    mallory.send(Envelope.signed(valid.payload(), Bytes.wrap(new byte[32])));
    mallory.send(valid);
    mallory.send(valid);
    sendSigned(mallory, messages.leadership(idOf(mallory), 4));

    assertRejected(
        mallory, Rejection.BAD_SIGNATURE, Rejection.STALE_LEADERSHIP, Rejection.STALE_LEADERSHIP);
    assertThat(leaders()).containsExactly(idOf(mallory));
    assertThat(observer.received()).doesNotContain(valid);
  }

  // ---- after one was removed

  @Test
  void stateInfosAreRemovedWithTheirOrganization() {
    becomeMember(foreignPeer);

    removeOtherOrganization();

    assertThat(peersOf(target)).containsExactlyInAnyOrder(publisher.pkiId(), observer.pkiId());
  }

  @Test
  void messagesOfARemovedOrganizationAreRejected() {
    removeOtherOrganization();

    foreignPeer.send(messages.block(1));
    sendSigned(foreignPeer, messages.stateInfo(idOf(foreignPeer)));
    foreignPeer.send(messages.stateInfoRequest(idOf(foreignPeer)));
    assertRejected(
        foreignPeer, Rejection.NOT_IN_CHANNEL, Rejection.NOT_IN_CHANNEL, Rejection.NOT_IN_CHANNEL);
    mallory.send(foreignPeer.sign(messages.stateInfo(idOf(foreignPeer))).envelope());
    assertRejected(mallory, Rejection.NOT_IN_CHANNEL);
    mallory.send(messages.block(1));

    assertThat(blocksAt(target)).containsExactly(1L);
    assertThat(peersOf(target)).doesNotContain(idOf(foreignPeer));
  }

  @Test
  void organizationCanBeAddedAgain() {
    removeOtherOrganization();

    nodes.forEach(node -> execute(node, new Command.JoinChannel(channel.config(3))));

    await(() -> peersOf(target).contains(foreigner.pkiId()));
    await(channel::isFormed);
  }

  @Test
  void configurationWithALowerSequenceAddsNoOrganization() {
    removeOtherOrganization();

    execute(target, new Command.JoinChannel(channel.config(1)));
    foreignPeer.send(messages.block(1));

    assertRejected(foreignPeer, Rejection.NOT_IN_CHANNEL);
  }

  private void removeOtherOrganization() {
    ChannelConfig both = channel.config(2);
    List<Organization> own =
        both.applicationOrgs().stream()
            .filter(member -> member.org().equals(target.org()))
            .toList();
    ChannelConfig alone = new ChannelConfig(CHANNEL, 2, own, both.ordererOrgs());
    nodes.forEach(node -> execute(node, new Command.JoinChannel(alone)));
  }

  private void subscribeToLeadership() {
    target.command(
        new Command.Subscribe(2, new Interest(List.of(LeadershipMessage.class), CHANNEL)));
  }

  private List<PkiId> leaders() {
    return target.replies().delivered().stream()
        .map(ChannelMessage::content)
        .filter(LeadershipMessage.class::isInstance)
        .map(content -> ((LeadershipMessage) content).pkiId())
        .toList();
  }
}
