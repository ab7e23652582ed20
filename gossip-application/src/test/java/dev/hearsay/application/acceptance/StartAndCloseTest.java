// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.TIMEOUT;
import static dev.hearsay.application.acceptance.RunningNodes.awaitUntil;
import static dev.hearsay.application.acceptance.RunningNodes.config;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.node.ChannelMessage;
import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.service.ChainNews;
import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.MessageFilter;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.Comm;
import dev.hearsay.domain.port.ForwardingComm;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a node releases and waits for when it is closed, or when its start is refused. */
@Timeout(300)
class StartAndCloseTest {

  @AutoClose private final RunningNodes nodes = new RunningNodes();
  private final CompletableFuture<Void> gate = new CompletableFuture<>();
  private final CompletableFuture<Void> entered = new CompletableFuture<>();

  /** Closes a node on an interrupted thread. The result is whether the flag is still set. */
  private static CompletableFuture<Boolean> closeInterrupted(GossipService node) {
    return CompletableFuture.supplyAsync(
        () -> {
          Thread.currentThread().interrupt();
          node.close();
          return Thread.interrupted();
        },
        task -> Thread.ofPlatform().daemon().start(task));
  }

  /** Starts two nodes, and returns the one whose consumer has received a block. */
  private RunningNode consuming(Consumer<RunningNode> consumer) {
    RunningNode alice = nodes.start("alice");
    RunningNode bob = nodes.start("bob");
    nodes.joinChannel();
    alice
        .accept(MessageFilter.blocksOf(CHANNEL))
        .consume(block -> {
          entered.complete(null);
          consumer.accept(alice);
        });
    done(bob.gossip(nodes.block(1)));
    entered.join();
    return alice;
  }

  @Test
  void blocksArriveAlthoughNoStageWasAwaited() throws InterruptedException {
    RunningNode alice = nodes.start("alice");
    RunningNode bob = nodes.start("bob");
    nodes.joinChannel();
    Subscription<ChannelMessage> blocks = bob.accept(MessageFilter.blocksOf(CHANNEL));
    var _ =
        List.of(
            alice.joinChan(config(2)), alice.gossip(nodes.block(1)), alice.gossip(nodes.block(2)));

    alice.close();

    assertThat(blocks.poll(TIMEOUT)).isPresent();
    assertThat(blocks.poll(TIMEOUT)).isPresent();
  }

  @Test
  void everyCallerOfCloseWaitsForTheRunningConsumer() {
    RunningNode alice = consuming(node -> gate.join());
    var callers =
        Stream.generate(() -> closeInterrupted(alice).thenApply(flag -> flag && gate.isDone()))
            .limit(2)
            .toList();
    awaitUntil(() -> alice.view().stopped());
    assertThat(alice.termination()).isNotDone();

    gate.complete(null);

    assertThat(callers).allMatch(CompletableFuture::join);
  }

  @Test
  void consumerMayCloseTheNode() {
    RunningNode alice = consuming(RunningNode::close);

    assertThat(alice.termination()).succeedsWithin(TIMEOUT);
  }

  @Test
  void dependentStageThatBlocksDoesNotKeepOtherCommandsFromFailing() {
    RunningNode alice =
        nodes.node("alice").ports(WrappedPorts.beforeAccepting(any -> gate.join())).start();
    var first = alice.joinChan(config(1)).toCompletableFuture();
    var second =
        alice
            .joinChan(config(ChannelId.of("other"), 1, new OrgId("Org2MSP")))
            .toCompletableFuture();
    var _ =
        List.of(
            first.whenComplete((done, failure) -> second.join()),
            second.whenComplete((done, failure) -> first.join()));

    alice.close();

    assertThat(List.of(first, second)).allSatisfy(stage -> assertThat(stage).failsWithin(TIMEOUT));
    gate.complete(null);
  }

  @Test
  void transportThatFailsToCloseDoesNotKeepSubscriptionsOpen() {
    RunningNode alice =
        nodes
            .node("alice")
            .ports(
                WrappedPorts.comm(comm ->
                    new ForwardingComm(comm) {
                      @Override
                      public void close() {
                        throw new UnsupportedOperationException("planted");
                      }
                    }))
            .start();
    Subscription<ChainNews> blocks = alice.acceptChain(CHANNEL);

    assertThatThrownBy(alice::close).hasRootCauseMessage("planted");

    assertThat(blocks.hasEnded()).isTrue();
    assertThat(alice.termination()).isCompletedExceptionally();
  }

  @Test
  void refusedStartClosesTheTransport() {
    AtomicBoolean isClosed = new AtomicBoolean();
    RunningNodes.Builder alice =
        nodes
            .node("alice")
            .ports(
                WrappedPorts.comm(comm ->
                    new ForwardingComm(comm) {
                      @Override
                      public void close() {
                        isClosed.set(true);
                      }
                    }))
            .maker((settings, self, ports, environment, now) -> {
              throw new IllegalArgumentException("refused");
            });

    assertThatThrownBy(alice::start).hasMessage("refused");

    assertThat(isClosed).isTrue();
  }

  @Test
  void startWithTheTransportOfAnotherNodeLeavesThatNodeRunning() {
    CompletableFuture<Comm> used = new CompletableFuture<>();
    UnaryOperator<NodePorts> sharing =
        WrappedPorts.comm(comm -> {
          used.complete(comm);
          return used.join();
        });
    nodes.node("alice").ports(sharing).start();

    assertThatThrownBy(nodes.node("carol").ports(sharing)::start)
        .isInstanceOf(IllegalStateException.class);

    nodes.start("bob");
    nodes.connectAll();
  }
}
