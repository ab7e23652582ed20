// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.RunningNodes.TIMEOUT;
import static dev.hearsay.application.acceptance.RunningNodes.awaitUntil;
import static dev.hearsay.application.acceptance.RunningNodes.internal;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.node.NodePorts;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.LinkId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.GossipMessage;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.domain.port.ForwardingComm;
import dev.hearsay.domain.port.MessageCryptoService;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nodes with their own threads in real time, linked in memory. */
@Timeout(300)
class RunningNodeTest {

  @AutoClose private final RunningNodes nodes = new RunningNodes();
  private final RunningNode alice = nodes.start("alice");
  private final RunningNode bob = nodes.start("bob");

  @Test
  void twoNodesSeeEachOther() {
    nodes.connectAll();

    NetworkMember seen = alice.peers().getFirst();
    assertThat(seen.pkiId()).isEqualTo(bob.selfMembershipInfo().pkiId());
    assertThat(seen.internalEndpoint()).isEqualTo(internal("bob"));
    assertThat(alice.identityInfo()).hasSize(2);
    assertThat(alice.isInMyOrg(seen.pkiId())).isTrue();
  }

  @Test
  void commandHasItsEffectWhenItsStageCompletes() {
    alice.updateMetadata(Bytes.utf8("new")).toCompletableFuture().join();

    assertThat(alice.selfMembershipInfo().metadata()).isEqualTo(Bytes.utf8("new"));
  }

  @Test
  void closedNodeIsDeclaredDeadByOthers() {
    nodes.connectAll();

    bob.close();

    awaitUntil(() -> alice.peers().isEmpty());
    assertThat(alice.view().dead()).hasSize(1);
  }

  @Test
  void revokedPeersAreRemovedWhenSuspected() {
    nodes.connectAll();
    ValidatedIdentity revoked =
        alice.identityInfo().stream()
            .filter(known -> !known.pkiId().equals(alice.selfMembershipInfo().pkiId()))
            .findFirst()
            .orElseThrow();
    nodes.authority().revoke(revoked.identity());

    CompletionStage<Void> asked = alice.suspectPeers(known -> true);

    asked.toCompletableFuture().join();
    awaitUntil(() -> alice.peers().isEmpty());
    awaitUntil(() -> !alice.isInMyOrg(revoked.pkiId()));
  }

  @Test
  void queriesAreEmptyAndCommandsFailAfterClose() {
    nodes.connectAll();
    alice.close();
    alice.close();

    assertThat(alice.peers()).isEmpty();
    assertThat(alice.view().stopped()).isTrue();
    assertThatThrownBy(() -> alice.updateMetadata(Bytes.utf8("late")).toCompletableFuture().join())
        .hasCauseInstanceOf(IllegalStateException.class);
  }

  @Test
  void oversizedMetadataIsRejectedAndTheNodeStillWorks() {
    assertThatThrownBy(() -> alice.updateMetadata(Bytes.wrap(new byte[1 << 20])))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("1048576");

    nodes.connectAll();
  }

  @Test
  void nodeWithAnAddressInUseDoesNotStart() {
    assertThatThrownBy(() -> nodes.start("alice")).isInstanceOf(CommException.class);
  }

  @Test
  @Tag("slow")
  void startingAndClosingNodesLeavesNoThreads() {
    Set<String> ended = new HashSet<>();
    for (int i = 0; i < 1_000; i++) {
      RunningNode node = nodes.start("short");
      ended.add(threadOf(node));
      node.close();
    }

    assertThat(Thread.getAllStackTraces().keySet())
        .extracting(Thread::getName)
        .contains(threadOf(alice))
        .doesNotContainAnyElementsOf(ended);
  }

  @Test
  void closedNodeTerminatesNormally() {
    CompletionStage<Void> end = alice.termination();
    assertThat(end.toCompletableFuture()).isNotDone();

    alice.close();

    assertThat(end.toCompletableFuture()).isCompleted();
  }

  @Test
  void bugInAStepTerminatesTheNodeWithItsCause() {
    AssertionError bug = new AssertionError("planted");
    RunningNode carol = nodes.node("carol").ports(throwingWhenItDials(bug)).start();

    CompletionStage<Void> asked = carol.connect(new Seed.Bootstrap(internal("alice")));

    assertThatThrownBy(() -> carol.termination().toCompletableFuture().get(20, SECONDS))
        .hasCause(bug);
    assertThat(asked.toCompletableFuture()).isCompletedExceptionally();
    assertThat(carol.peers()).isEmpty();
    carol.close();
    nodes.start("carol").close();
  }

  @Test
  void commandsFailAfterABugEndedTheNode() {
    RunningNode carol =
        nodes.node("carol").ports(throwingWhenItDials(new AssertionError("planted"))).start();
    var _ = carol.connect(new Seed.Bootstrap(internal("alice")));
    awaitUntil(() -> carol.termination().toCompletableFuture().isDone());

    List<CompletionStage<?>> late =
        List.of(
            carol.connect(new Seed.Bootstrap(internal("bob"))),
            carol.updateMetadata(Bytes.utf8("late")),
            carol.suspectPeers(known -> true),
            carol.leaveChan(ChannelId.of("trade")),
            carol.updateLedgerHeight(2, ChannelId.of("trade")),
            carol.updateChaincodes(List.of(), ChannelId.of("trade")),
            carol.send(GossipMessage.of(new Content.Empty())));

    assertThat(late)
        .allSatisfy(stage ->
            assertThatThrownBy(() -> stage.toCompletableFuture().get(20, SECONDS))
                .hasCauseInstanceOf(IllegalStateException.class)
                .hasMessageContaining("stopped"));
    carol.close();
  }

  /** Like a hardware module that does not answer. */
  @Test
  void nodeWorksWhileItsKeyHangs() throws InterruptedException {
    CountDownLatch asked = new CountDownLatch(1);
    CountDownLatch answer = new CountDownLatch(1);
    RunningNode carol =
        nodes
            .node("carol")
            .crypto(crypto ->
                beforeSigning(
                    crypto,
                    () -> {
                      asked.countDown();
                      answer.await();
                    }))
            .start();
    carol.connect(new Seed.Bootstrap(internal("alice"))).toCompletableFuture().join();
    asked.await();

    assertThat(carol.suspectPeers(known -> false)).succeedsWithin(TIMEOUT);
    assertThat(answer.getCount()).isPositive();

    answer.countDown();
    awaitUntil(() -> alice.peers().size() == 1);
    carol.close();
  }

  /** Does something when the node signs. */
  @FunctionalInterface
  private interface Interruption {
    void run() throws InterruptedException;
  }

  private static MessageCryptoService beforeSigning(
      MessageCryptoService crypto, Interruption action) {
    return (MessageCryptoService)
        Proxy.newProxyInstance(
            MessageCryptoService.class.getClassLoader(),
            new Class<?>[] {MessageCryptoService.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("sign")) {
                action.run();
              }
              return method.invoke(crypto, arguments);
            });
  }

  private static UnaryOperator<NodePorts> throwingWhenItDials(Error bug) {
    return WrappedPorts.comm(comm ->
        new ForwardingComm(comm) {
          @Override
          public void dial(LinkId link, Endpoint endpoint) {
            throw bug;
          }
        });
  }

  private static String threadOf(RunningNode node) {
    return "hearsay-node-" + node.selfMembershipInfo().pkiId();
  }
}
