// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

import dev.hearsay.domain.InternalApi;

/**
 * The rules that determine which content types are signed, and which identity is used to verify the
 * signatures.
 */
@InternalApi
public final class SigningRules {

  /** The way in which a message's authenticity is checked. */
  public enum Proof {
    /**
     * The author signs the message. The signature is verified with the identity in the message, if
     * there is one, and otherwise with the author's stored identity.
     */
    AUTHOR,
    /** The author signs the message. The signature is verified with the identity in the message. */
    CARRIED_IDENTITY,
    /**
     * The message is unsigned. The messages inside it are signed, and are verified individually.
     */
    ELEMENTS,
    /** The message is unsigned; the block inside carries the orderers' signatures. */
    BLOCK,
    /** The message is unsigned. The connection authenticates the sender. */
    CONNECTION
  }

  private SigningRules() {}

  /** Returns how the authenticity of {@code content} is checked. */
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

  /** Returns whether messages with the given content are signed. */
  public static boolean isSigned(Content content) {
    return switch (proofOf(content)) {
      case AUTHOR, CARRIED_IDENTITY -> true;
      case ELEMENTS, BLOCK, CONNECTION -> false;
    };
  }
}
