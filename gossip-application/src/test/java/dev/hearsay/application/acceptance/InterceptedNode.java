// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import dev.hearsay.application.node.DrivenNode;
import dev.hearsay.application.node.GossipNode;
import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.NodeMaker;
import dev.hearsay.application.node.NodeView;
import dev.hearsay.domain.time.Now;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A node whose clock a test can change, and whose inputs it can observe. */
public record InterceptedNode(DrivenNode node, UnaryOperator<Now> clock, Consumer<Input> observer)
    implements DrivenNode {

  public static NodeMaker maker(UnaryOperator<Now> clock, Consumer<Input> observer) {
    return (settings, self, ports, environment, created) ->
        new InterceptedNode(
            new GossipNode(settings, self, ports, environment, clock.apply(created)),
            clock,
            observer);
  }

  @Override
  public void start(Now moment) {
    node.start(clock.apply(moment));
  }

  @Override
  public void step(Input input, Now moment) {
    observer.accept(input);
    node.step(input, clock.apply(moment));
  }

  @Override
  public void show() {
    node.show();
  }

  @Override
  public NodeView view() {
    return node.view();
  }
}
