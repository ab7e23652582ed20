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
 * A node that can be paused, like a process that hangs: its links stay open, and what arrives
 * waits. Then it handles all waiting inputs at once.
 */
final class PausableNode implements DrivenNode {
  private final DrivenNode node;
  private volatile CompletableFuture<Void> resumed = CompletableFuture.completedFuture(null);
  private volatile boolean killed;

  PausableNode(DrivenNode node) {
    this.node = node;
  }

  /** Whether it is paused. */
  boolean isPaused() {
    return !resumed.isDone();
  }

  /** It handles no further input until it is resumed. Has no effect if it is paused. */
  void pause() {
    if (!isPaused()) {
      resumed = new CompletableFuture<>();
    }
  }

  /** Ends the pause, if there is one. */
  void resume() {
    resumed.complete(null);
  }

  /** It handles no further input, paused or not, except for the one that stops it. */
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
    if (!killed || input instanceof Input.Commanded(long ignored, Input.Command.Stop stop)) {
      node.step(input, moment);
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
