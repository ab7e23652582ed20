// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.id.PkiId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which tags are legal for which content. */
class TagRulesTest {

  private static final ChannelId TRADE = ChannelId.of("trade");
  private static final Content BLOCK =
      new Content.DataMessage(new Content.Payload(1, Bytes.utf8("block"), List.of()));
  private static final Content STATE_INFO =
      new Content.StateInfo(
          new PeerTime(1, 1),
          PkiId.NONE,
          Bytes.utf8("mac"),
          new Content.Properties(1, false, List.of()));

  private static GossipMessage message(ChannelId channel, Tag tag, Content content) {
    return new GossipMessage(0, channel, tag, content);
  }

  @Test
  void messageWithTheRightTagAndChannelMayBeGossiped() {
    assertThatCode(() -> TagRules.requireLegal(message(TRADE, Tag.CHAN_AND_ORG, BLOCK)))
        .doesNotThrowAnyException();
  }

  @Test
  void illegalTagIsRejectedWithTheExpectedTag() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TagRules.requireLegal(message(TRADE, Tag.EMPTY, BLOCK)))
        .withMessage("DataMessage with tag EMPTY is illegal: the tag must be CHAN_AND_ORG");
  }

  @Test
  void pullOfUndefinedTypeIsNeverLegal() {
    for (Tag tag : Tag.values()) {
      Content pull = new Content.GossipHello(1, Bytes.EMPTY, PullType.UNDEFINED);
      assertThat(TagRules.isLegal(message(TRADE, tag, pull))).isFalse();
      assertThatIllegalArgumentException()
          .isThrownBy(() -> TagRules.requireLegal(message(TRADE, tag, pull)))
          .withMessage("GossipHello with tag " + tag + " is illegal: the pull type is missing");
    }
  }

  @Test
  void gossipedIdentityMustBeOrgRestricted() {
    Content identity = new Content.PeerIdentityMessage(PkiId.NONE, PeerIdentity.NONE, Bytes.EMPTY);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TagRules.requireLegal(message(ChannelId.NONE, Tag.EMPTY, identity)))
        .withMessage("PeerIdentityMessage with tag EMPTY is illegal: the tag must be ORG_ONLY");
  }

  @Test
  void messageForAChannelMustNameIt() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TagRules.requireLegal(message(ChannelId.NONE, Tag.CHAN_AND_ORG, BLOCK)))
        .withMessage("DataMessage with tag CHAN_AND_ORG must specify its channel");
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            TagRules.requireLegal(
                message(
                    ChannelId.NONE,
                    Tag.CHAN_ONLY,
                    new Content.RemotePrivateDataRequest(List.of()))))
        .withMessage("RemotePrivateDataRequest with tag CHAN_ONLY must specify its channel");
  }

  @Test
  void messageWithAChannelMacNeedsNoChannelName() {
    assertThatCode(
            () -> {
              TagRules.requireLegal(GossipMessage.of(STATE_INFO));
              TagRules.requireLegal(
                  GossipMessage.of(new Content.StateInfoPullRequest(Bytes.EMPTY)));
            })
        .doesNotThrowAnyException();
  }

  @Test
  void contentWithoutTagRuleMayHaveAnyTag() {
    for (Tag tag : Tag.values()) {
      assertThatCode(() -> TagRules.requireLegal(message(TRADE, tag, new Content.Empty())))
          .doesNotThrowAnyException();
    }
  }
}
