// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.operate;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.application.service.ForkedBlockException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.peer.admin.LedgerInfo;
import dev.hearsay.peer.participation.JoinOutcome;
import java.util.Optional;

/** The driving port through which an operator manages a peer's channels. Thread-safe. */
public interface PeerAdministration {

  /**
   * Returns the state of a channel's ledger, or empty if the node has not joined the channel.
   *
   * @throws IllegalStateException if a failure, such as a full disk, has suspended the channel
   */
  Optional<LedgerInfo> ledger(ChannelId channel);

  /**
   * Publishes a block to the node's organization. Returns when the node is ready for another block.
   *
   * @return the reason why the block was rejected, or empty if it was accepted
   * @throws ForkedBlockException if the block does not continue the channel's chain
   */
  Optional<String> publish(ChannelId channel, Bytes block);

  /**
   * Joins a channel, now and after every restart.
   *
   * @throws SetupException if the node cannot join the channel with this block
   */
  JoinOutcome join(ChannelId channel, Bytes block);

  /**
   * Leaves a channel, now and after every restart.
   *
   * @return false if the node had already left the channel
   * @throws SetupException if the node has never joined the channel, or cannot store the change
   */
  boolean leave(ChannelId channel);
}
