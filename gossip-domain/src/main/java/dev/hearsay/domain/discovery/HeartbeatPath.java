// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.discovery;

/** How a heartbeat reached this node, which is all that the node knows about its age. */
enum HeartbeatPath {
  /** The author sent the heartbeat itself, so the author is running. */
  DIRECT,
  /** Another peer pushed the heartbeat, so the author was running a moment ago. */
  FORWARDED,
  /** Another peer listed the heartbeat in a response, so it may be as old as the timeout. */
  LISTED
}
