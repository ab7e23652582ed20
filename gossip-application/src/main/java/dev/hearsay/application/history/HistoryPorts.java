// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.history;

import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The dependencies of one channel's {@link ChannelHistory}. All actions and callbacks run one at a
 * time, on the thread that owns the history, and never from within the call that registered them.
 */
public interface HistoryPorts {

  /** Returns the current time. */
  Now now();

  /** Returns the source of randomness for choosing peers and retry delays. */
  Randomness randomness();

  /** Runs an action after a delay. Actions without a delay run in order. Thread-safe. */
  void after(Duration delay, Runnable action);

  /** Returns the current state of the node. */
  NodeView view();

  /** Returns the node's crypto service. */
  MessageCryptoService crypto();

  /** Returns the listener for rejected blocks. */
  GossipMetrics metrics();

  /** Requests blocks from a peer. The callback runs only if the peer responds. */
  void request(PeerAddress peer, RemoteStateRequest range, Consumer<List<Payload>> response);

  /** Returns a new client that has not been started. Called only if the node can be a leader. */
  OrdererClient newOrdererClient();

  /**
   * Verifies the next block of the ledger and starts to commit it.
   *
   * @return the reason why the block was rejected, or empty if it was accepted
   */
  Optional<String> commit(long number, Bytes block);

  /** Makes the committed blocks durable. */
  void force();

  /** Has the node apply the configurations that it skipped and has since backfilled. */
  void adoptMissedConfigurations();

  /** Reports the progress of backfilling. Called after every batch. */
  void report(BackfillStatus status);
}
