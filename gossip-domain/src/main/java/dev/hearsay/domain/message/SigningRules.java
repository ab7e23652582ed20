// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

import dev.hearsay.domain.InternalApi;

/** Defines which contents are signed, and with which identity they are verified. */
@InternalApi
public final class SigningRules {

  /** How the authenticity of a content is checked. */
  public enum Proof {
    /**
     * The author signs. The message is verified with the identity that it contains, or else with
     * the stored one.
     */
    AUTHOR,
    /** The author signs. The message is verified with the identity that it contains. */
    CARRIED_IDENTITY,
    /** The message is unsigned. The messages inside it are signed, and verified one by one. */
    ELEMENTS,
    /** The message is unsigned; the block inside carries the orderers' signatures. */
    BLOCK,
    /** The message is unsigned. The connection authenticates the sender. */
    CONNECTION
  }

  private SigningRules() {}

  /** How the authenticity of {@code content} is checked. */
  public static Proof proofOf(Content content) {
    return switch (content) {
      case Content.AliveMessage c -> Proof.AUTHOR;
      case Content.StateInfo c -> Proof.AUTHOR;
      case Content.LeadershipMessage c -> Proof.AUTHOR;
      case Content.ConnEstablish c -> Proof.CARRIED_IDENTITY;
      case Content.PeerIdentityMessage c -> Proof.CARRIED_IDENTITY;
      case Content.MembershipRequest c -> Proof.ELEMENTS;
      case Content.MembershipResponse c -> Proof.ELEMENTS;
      case Content.DataUpdate c -> Proof.ELEMENTS;
      case Content.StateInfoSnapshot c -> Proof.ELEMENTS;
      case Content.DataMessage c -> Proof.BLOCK;
      case Content.RemoteStateResponse c -> Proof.BLOCK;
      case Content.GossipHello c -> Proof.CONNECTION;
      case Content.DataDigest c -> Proof.CONNECTION;
      case Content.DataRequest c -> Proof.CONNECTION;
      case Content.StateInfoPullRequest c -> Proof.CONNECTION;
      case Content.RemoteStateRequest c -> Proof.CONNECTION;
      case Content.Acknowledgement c -> Proof.CONNECTION;
      case Content.Empty c -> Proof.CONNECTION;
      case Content.PrivateDataMessage c -> Proof.CONNECTION;
      case Content.RemotePrivateDataRequest c -> Proof.CONNECTION;
      case Content.RemotePrivateDataResponse c -> Proof.CONNECTION;
    };
  }

  /** Whether messages with {@code content} are signed. */
  public static boolean isSigned(Content content) {
    return switch (proofOf(content)) {
      case AUTHOR, CARRIED_IDENTITY -> true;
      case ELEMENTS, BLOCK, CONNECTION -> false;
    };
  }
}
