// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

/** The reason why a link went down. */
public enum LinkEnd {
  /** An outbound link was never established. */
  DIAL_FAILED,
  /** The remote side closed the stream normally. */
  COMPLETED,
  /** The stream or its connection failed, or the remote side rejected it. */
  FAILED,
  /** The remote side sent bytes that are not an envelope. */
  GARBAGE,
  /** The remote side sent a message that exceeds the size limit. */
  OVERSIZED,
  /** This node closed the link. */
  CLOSED_HERE
}
