// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.commit;

import dev.hearsay.application.commit.Committer;
import dev.hearsay.application.delivery.DeliveryClientSettings;
import dev.hearsay.application.delivery.DeliveryClientSettings.Leadership;
import dev.hearsay.application.history.BackfillStatus;
import dev.hearsay.application.history.ChannelHistory;
import dev.hearsay.application.history.HistoryPorts;
import dev.hearsay.application.node.Input.Command;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.application.node.Reply;
import dev.hearsay.domain.connection.PeerAddress;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.Content.Payload;
import dev.hearsay.domain.message.Content.RemoteStateRequest;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.OrdererClient;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.domain.time.Now;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs the production {@link ChannelHistory} for one process in virtual time, in place of {@code
 * HistoryThread}.
 */
final class SimulatedHistory implements HistoryPorts {

  /** The process's commit path. Once the process has ended, it runs no more actions. */
  interface CommitPath {
    void after(Duration delay, Runnable action);

    void request(Command command, Consumer<Reply> then);

    /** Queues a verified block for committing. */
    void add(long number, Bytes block);

    void adoptMissedConfigurations();
  }

  private final SimulatedNode node;
  private final ChannelId channel;
  private final CommitPath process;
  private final Supplier<OrdererClient> orderers;
  private final Randomness randomness;
  private final ChannelHistory history;

  /**
   * Creates a history that is idle until {@link #start} is called.
   *
   * @param mayLead whether the node may contact the orderers
   */
  SimulatedHistory(
      SimulatedNode node,
      Committer committer,
      boolean mayLead,
      CommitPath process,
      Supplier<OrdererClient> orderers,
      Randomness randomness) {
    this.node = node;
    this.channel = committer.config().channel();
    this.process = process;
    this.orderers = orderers;
    this.randomness = randomness;
    this.history =
        new ChannelHistory(
            committer,
            DeliveryClientSettings.defaults(mayLead ? Leadership.ELECTED : Leadership.NONE),
            new Semaphore(1),
            this);
  }

  void start() {
    history.start();
  }

  void stop() {
    history.stop();
  }

  @Override
  public Now now() {
    return node.clock().now();
  }

  @Override
  public Randomness randomness() {
    return randomness;
  }

  @Override
  public void after(Duration delay, Runnable action) {
    process.after(delay, action);
  }

  @Override
  public NodeView view() {
    return node.view();
  }

  @Override
  public MessageCryptoService crypto() {
    return node.crypto();
  }

  /** Rejected blocks do not need to be reported, because the invariants check the ledgers. */
  @Override
  public GossipMetrics metrics() {
    return event -> {};
  }

  @Override
  public void request(
      PeerAddress peer, RemoteStateRequest range, Consumer<List<Payload>> response) {
    process.request(
        new Command.FetchBlocks(channel, peer, range),
        reply -> response.accept(((Reply.Fetched) reply).blocks()));
  }

  @Override
  public OrdererClient newOrdererClient() {
    return orderers.get();
  }

  @Override
  public Optional<String> commit(long number, Bytes block) {
    if (node.crypto().verifyBlock(channel, number, block)
        instanceof BlockVerdict.Refused(String detail)) {
      return Optional.of(detail);
    }
    process.add(number, block);
    return Optional.empty();
  }

  /** Does nothing, because the commit path forces its blocks whenever it becomes idle. */
  @Override
  public void force() {}

  @Override
  public void adoptMissedConfigurations() {
    process.adoptMissedConfigurations();
  }

  /** Does nothing, because the invariants read the progress from the ledger. */
  @Override
  public void report(BackfillStatus status) {}
}
