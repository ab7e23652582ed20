// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Output;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Checks that a stopped or killed node does not produce any messages, events or outputs until it is
 * restarted, even if timers and job results still arrive.
 */
final class NoOutputAfterStop extends Invariant {

  private final Set<String> stopped = new HashSet<>();

  NoOutputAfterStop(ViolationReporter reporter) {
    super("nothing runs after a node stops", reporter);
  }

  @Override
  public void started(SimulatedNode node) {
    stopped.remove(node.name());
  }

  @Override
  public void stopped(SimulatedNode node) {
    stopped.add(node.name());
  }

  @Override
  public void stepped(SimulatedNode node, Input input) {
    if ((node.isRunning() && node.hasStopped())
        || (input instanceof Input.Commanded(long _, Input.Command.Stop(var timeout))
            && timeout.isZero())) {
      stopped.add(node.name());
    }
  }

  @Override
  public void sent(SentMessage sent) {
    check(sent.sender(), () -> "sent something to " + sent.receiver());
  }

  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    if (!DropsAreCounted.isFromTransport(event)) {
      check(node, () -> "emitted " + event);
    }
  }

  @Override
  public void told(SimulatedNode node, Output output) {
    check(node, () -> "sent its application " + output.getClass().getSimpleName());
  }

  private void check(SimulatedNode node, Supplier<String> output) {
    if (stopped.contains(node.name())) {
      report(node.name() + " " + output.get() + " after it stopped", node.name());
    }
  }
}
