// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.message;

import dev.hearsay.domain.InternalApi;

/**
 * The features that a node advertises as bits in the nonce of its heartbeat messages. Fabric peers
 * send 0. Every peer ignores the bits that it does not know, and relays heartbeats unchanged.
 */
@InternalApi
public final class HeartbeatFlags {
  /** The node accepts blocks in parts. */
  public static final long ACCEPTS_PARTS = 1;

  /** The node accepts parts of more than 64 KiB. */
  public static final long ACCEPTS_LARGE_PARTS = 2;

  /** The node accepts compressed blocks, in parts and in pull responses. */
  public static final long ACCEPTS_COMPRESSION = 4;

  /** The node stands in for failed leaders. */
  public static final long STANDS_BY = 8;

  /** The node understands the messages that keep parts away from a member that is far behind. */
  public static final long ACCEPTS_FLOW_CONTROL = 16;

  /** The node understands the notices of a peer that fetches from another organization. */
  public static final long ACCEPTS_NOTICES = 32;

  /** The node answers requests for the digest of a stored block. */
  public static final long SENDS_DIGESTS = 64;

  /** The node has opened a topic in this run, and responds to the messages of all topics. */
  public static final long HAS_TOPICS = 128;

  /** The flags of a node that splits large blocks. */
  public static final long SPLITS_BLOCKS =
      ACCEPTS_PARTS | ACCEPTS_LARGE_PARTS | ACCEPTS_COMPRESSION | ACCEPTS_FLOW_CONTROL;

  private HeartbeatFlags() {}
}
