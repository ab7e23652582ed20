// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import dev.hearsay.application.node.DrivenNode;
import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockReader;
import dev.hearsay.domain.time.Now;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A node that can be paused to simulate a hung process. Its links stay open and inputs queue up.
 * When it resumes, it handles all queued inputs in a burst.
 */
final class PausableNode implements DrivenNode {
  private final DrivenNode node;
  private volatile CompletableFuture<Void> resumed = CompletableFuture.completedFuture(null);
  private volatile boolean killed;

  PausableNode(DrivenNode node) {
    this.node = node;
  }

  boolean isPaused() {
    return !resumed.isDone();
  }

  /** Stops handling inputs until the node is resumed. Has no effect if it is already paused. */
  void pause() {
    if (!isPaused()) {
      resumed = new CompletableFuture<>();
    }
  }

  /** Resumes the node if it is paused. */
  void resume() {
    resumed.complete(null);
  }

  /** Discards all further inputs except the stop command, whether or not the node is paused. */
  void kill() {
    killed = true;
    resume();
  }

  @Override
  public void start(Now moment) {
    node.start(moment);
  }

  @Override
  public void step(Input input, Now moment) {
    resumed.join();
    if (!killed) {
      node.step(input, moment);
    } else if (input instanceof Input.Commanded(long ticket, Input.Command.Stop _)) {
      // A killed node does not get the time to send its queued messages.
      node.step(new Input.Commanded(ticket, new Input.Command.Stop()), moment);
    }
  }

  @Override
  public void show() {
    node.show();
  }

  @Override
  public void readBlocksFrom(Function<ChannelId, BlockReader> ledgers) {
    node.readBlocksFrom(ledgers);
  }

  @Override
  public NodeView view() {
    return node.view();
  }
}
