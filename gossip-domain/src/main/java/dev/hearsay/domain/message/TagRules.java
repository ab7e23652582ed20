// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

import dev.hearsay.domain.InternalApi;
import java.util.Optional;

/** The rules that define the tag for each content type. */
@InternalApi
public final class TagRules {

  private TagRules() {}

  /**
   * Returns whether a message has the tag that its content requires. {@linkplain #isExempt Exempt}
   * content types are legal with any tag.
   */
  public static boolean isLegal(GossipMessage message) {
    return isExempt(message.content())
        || requiredTag(message.content()).filter(message.tag()::equals).isPresent();
  }

  /**
   * Checks that a message may be gossiped. It must have the correct tag, and a channel message must
   * specify its channel.
   *
   * @throws IllegalArgumentException if the check fails; the exception's message states the tag,
   *     the content type and the requirement
   */
  public static void requireLegal(GossipMessage message) {
    Content content = message.content();
    String what = content.getClass().getSimpleName() + " with tag " + message.tag();
    if (!isLegal(message)) {
      throw new IllegalArgumentException(what + " is illegal: " + describeFix(content));
    }
    if (message.tag().isChannelRestricted() && !hasMac(content) && message.channel().isNone()) {
      throw new IllegalArgumentException(what + " must specify its channel");
    }
  }

  /**
   * Returns the rejection detail for a message that is not {@linkplain #isLegal legal}: its tag,
   * and what would be right.
   *
   * @param what the name of the message
   */
  public static String describeIllegal(String what, GossipMessage message) {
    return what + " with tag " + message.tag() + ": " + describeFix(message.content());
  }

  private static String describeFix(Content content) {
    return requiredTag(content)
        .map(tag -> "the tag must be " + tag)
        .orElse("the pull type is missing");
  }

  /** Returns whether a message identifies its channel by a MAC instead of by name. */
  private static boolean hasMac(Content content) {
    return content instanceof Content.StateInfo || content instanceof Content.StateInfoPullRequest;
  }

  /** Returns the tag that {@code content} must have, or empty if no tag makes it legal. */
  private static Optional<Tag> requiredTag(Content content) {
    return switch (content) {
      case Content.PeerIdentityMessage identity -> Optional.of(Tag.ORG_ONLY);
      case Content.Pull pull when pull.type() == PullType.UNDEFINED -> Optional.empty();
      case Content other -> Optional.of(tagFor(other));
    };
  }

  /**
   * Returns whether {@code content} is exempt from the tag rule. Exempt messages are those that are
   * handled before the rule is checked.
   */
  public static boolean isExempt(Content content) {
    return switch (content) {
      case Content.ConnEstablish c -> true;
      case Content.Acknowledgement c -> true;
      case Content.Empty c -> true;
      case Content.PrivateDataMessage c -> true;
      case Content.RemotePrivateDataRequest c -> true;
      case Content.RemotePrivateDataResponse c -> true;
      default -> false;
    };
  }

  /** Returns the tag to use when sending {@code content}. */
  public static Tag tagFor(Content content) {
    return switch (content) {
      case Content.AliveMessage c -> Tag.EMPTY;
      case Content.MembershipRequest c -> Tag.EMPTY;
      case Content.MembershipResponse c -> Tag.EMPTY;
      case Content.ConnEstablish c -> Tag.EMPTY;
      case Content.PeerIdentityMessage c -> Tag.EMPTY;
      case Content.Empty c -> Tag.EMPTY;
      case Content.Pull c -> c.type() == PullType.BLOCK ? Tag.CHAN_AND_ORG : Tag.EMPTY;
      case Content.DataMessage c -> Tag.CHAN_AND_ORG;
      case Content.LeadershipMessage c -> Tag.CHAN_AND_ORG;
      case Content.StateInfo c -> Tag.CHAN_OR_ORG;
      case Content.StateInfoSnapshot c -> Tag.CHAN_OR_ORG;
      case Content.StateInfoPullRequest c -> Tag.CHAN_OR_ORG;
      case Content.RemoteStateRequest c -> Tag.CHAN_OR_ORG;
      case Content.RemoteStateResponse c -> Tag.CHAN_OR_ORG;
      case Content.Acknowledgement c -> Tag.UNDEFINED;
      case Content.PrivateDataMessage c -> Tag.CHAN_ONLY;
      case Content.RemotePrivateDataRequest c -> Tag.CHAN_ONLY;
      case Content.RemotePrivateDataResponse c -> Tag.CHAN_ONLY;
    };
  }
}
