// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.ORG;
import static dev.hearsay.application.acceptance.RunningNodes.TIMEOUT;
import static dev.hearsay.application.acceptance.RunningNodes.awaitUntil;
import static dev.hearsay.application.acceptance.RunningNodes.config;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.node.ServiceSettings;
import dev.hearsay.application.service.ChainNews;
import dev.hearsay.application.service.NotEnoughPeersException;
import dev.hearsay.application.service.RunningNode;
import dev.hearsay.application.service.SendCriteria;
import dev.hearsay.application.service.Subscription;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.discovery.Seed;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An application that makes its calls in a row, without waiting for their stages. */
@Timeout(300)
class CallOrderTest {

  private static final ChannelId OTHER = ChannelId.of("other");
  private static final OrgId GUEST = new OrgId("Org2MSP");
  private static final long SLOW = 7;

  @AutoClose private final RunningNodes nodes = new RunningNodes();

  /** Blocks the crypto adapter while it accepts a configuration with the sequence {@link #SLOW}. */
  private final CompletableFuture<Void> gate = new CompletableFuture<>();

  private final RunningNode alice =
      nodes
          .node("alice")
          .withExternalEndpoint()
          .ports(
              WrappedPorts.beforeAccepting(configuration -> {
                if (configuration.sequence() == SLOW) {
                  gate.join();
                }
              }))
          .start();

  @AfterEach
  void openTheGate() {
    gate.complete(null);
  }

  @Test
  void commandsWaitForTheJoinBeforeThem() {
    List<CompletionStage<?>> stages =
        List.of(
            alice.joinChan(config(SLOW)),
            alice.updateLedgerHeight(1, CHANNEL),
            alice.updateChaincodes(List.of(), CHANNEL),
            alice.gossip(nodes.block(1)),
            alice.sendByCriteria(nodes.block(1), SendCriteria.of(TIMEOUT, 0, 1).in(CHANNEL)),
            alice.leaveChan(CHANNEL));
    done(alice.queuedMessages());
    assertThat(stages).noneMatch(stage -> stage.toCompletableFuture().isDone());

    gate.complete(null);

    assertThat(stages).allSatisfy(stage -> assertThat(stage).succeedsWithin(TIMEOUT));
  }

  @Test
  void slowJoinDelaysOnlyItsOwnChannel() {
    CompletionStage<Void> slow = alice.joinChan(config(SLOW));

    done(alice.joinChan(config(OTHER, 1, GUEST)));
    done(alice.updateLedgerHeight(3, OTHER));
    done(alice.leaveChan(OTHER));
    done(alice.updateMetadata(Bytes.utf8("new")));

    assertThat(slow).isNotDone();
  }

  @Test
  void manyChannelsCanBeJoinedInARow() {
    IntStream.range(0, 50)
        .mapToObj(i -> alice.joinChan(config(ChannelId.of("channel" + i), 1, GUEST)))
        .toList()
        .forEach(RunningNodes::done);

    assertThat(alice.view().channels()).hasSize(50);
  }

  @Test
  void channelThatIsBeingJoinedHasNoPeers() {
    var _ = alice.joinChan(config(SLOW));

    assertThat(alice.peersOfChannel(CHANNEL)).isEmpty();
  }

  @Test
  void commandsAfterARejectedJoinFailLikeThoseWithoutAJoin() {
    var rejected = alice.joinChan(new ChannelConfig(CHANNEL, 1, List.of(), List.of()));
    var height = alice.updateLedgerHeight(1, CHANNEL);

    assertThatThrownBy(() -> done(rejected)).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> done(height)).isInstanceOf(UnknownChannelException.class);
    assertThatThrownBy(() -> alice.peersOfChannel(CHANNEL))
        .isInstanceOf(UnknownChannelException.class);
  }

  @Test
  void subscriberLearnsOfTheHeightThatWasReportedBeforeIt() throws InterruptedException {
    var _ = List.of(alice.joinChan(config(SLOW)), alice.updateLedgerHeight(5, CHANNEL));
    try (Subscription<ChainNews> blocks = alice.acceptChain(CHANNEL)) {
      gate.complete(null);

      assertThat(blocks.poll(TIMEOUT)).contains(new ChainNews.GivenUp(0, 5));
    }
  }

  @Test
  void messageIsNotSentToAnOrganizationThatAnEarlierCallRemoves() {
    RunningNode guest = nodes.node("guest").org(GUEST).withExternalEndpoint().start();
    done(guest.joinChan(config(CHANNEL, 1, GUEST)));
    done(alice.joinChan(config(CHANNEL, 1, GUEST)));
    done(guest.connect(new Seed.Anchor(RunningNodes.external("alice"), ORG)));
    awaitUntil(() -> alice.peersOfChannel(CHANNEL).size() == 1);

    var _ = alice.joinChan(config(SLOW));
    var sent = alice.sendByCriteria(nodes.block(1), SendCriteria.of(TIMEOUT, 1, 1).in(CHANNEL));
    gate.complete(null);

    assertThatThrownBy(() -> done(sent)).isInstanceOf(NotEnoughPeersException.class);
  }

  @Test
  void tooManyCommandsBehindAJoinAreRejected() {
    var _ = alice.joinChan(config(SLOW));
    List<CompletionStage<Void>> stages =
        IntStream.rangeClosed(0, ServiceSettings.defaults().maxWaitingPublishers())
            .mapToObj(height -> alice.updateLedgerHeight(height, CHANNEL))
            .toList();

    assertThatThrownBy(() -> done(stages.getLast())).isInstanceOf(RejectedExecutionException.class);
    gate.complete(null);
    done(stages.get(stages.size() - 2));
  }
}
