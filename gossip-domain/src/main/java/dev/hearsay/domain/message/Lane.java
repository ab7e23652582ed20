// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

/**
 * The send queues between two peers, in order of decreasing priority. Messages are kept in order
 * only within each lane, so a heartbeat never has to wait behind a block.
 */
public enum Lane {
  /** Handshakes, acknowledgments and leadership messages. */
  CONTROL,
  /** Heartbeats, membership messages and identities. */
  MEMBERSHIP,
  /** StateInfo messages, and the requests and digests used to pull blocks. */
  STATE_INFO,
  /** Blocks and private data, which are large. Anything that is lost is pulled later. */
  BLOCKS;

  /** Returns the lane for messages with the given content. */
  public static Lane of(Content content) {
    return switch (content) {
      case Content.ConnEstablish c -> CONTROL;
      case Content.Acknowledgement c -> CONTROL;
      case Content.LeadershipMessage c -> CONTROL;
      case Content.Empty c -> CONTROL;
      case Content.AliveMessage c -> MEMBERSHIP;
      case Content.MembershipRequest c -> MEMBERSHIP;
      case Content.MembershipResponse c -> MEMBERSHIP;
      case Content.PeerIdentityMessage c -> MEMBERSHIP;
      case Content.DataUpdate c -> c.type() == PullType.IDENTITY ? MEMBERSHIP : BLOCKS;
      case Content.Pull c -> c.type() == PullType.IDENTITY ? MEMBERSHIP : STATE_INFO;
      case Content.StateInfo c -> STATE_INFO;
      case Content.StateInfoSnapshot c -> STATE_INFO;
      case Content.StateInfoPullRequest c -> STATE_INFO;
      case Content.RemoteStateRequest c -> STATE_INFO;
      case Content.DataMessage c -> BLOCKS;
      case Content.RemoteStateResponse c -> BLOCKS;
      case Content.PrivateDataMessage c -> BLOCKS;
      case Content.RemotePrivateDataRequest c -> STATE_INFO;
      case Content.RemotePrivateDataResponse c -> BLOCKS;
    };
  }
}
