// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.RunningNodes.CHANNEL;
import static dev.hearsay.application.acceptance.RunningNodes.awaitUntil;
import static dev.hearsay.application.acceptance.RunningNodes.config;
import static dev.hearsay.application.acceptance.RunningNodes.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.application.service.GossipService;
import dev.hearsay.application.service.UnknownChannelException;
import dev.hearsay.domain.channel.ChannelView;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.domain.port.ForwardingCryptoService;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.SigningException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A command's effect is visible when its stage completes, in every query that shows it. */
class CommandEffectsTest {

  /** Each command is repeated, because a query may lag behind a stage only some of the time. */
  private static final int ROUNDS = 100;

  private static final Map<String, ObjIntConsumer<CommandEffectsTest>> COMMANDS =
      Map.of(
          "updateMetadata", CommandEffectsTest::updateMetadata,
          "updateLedgerHeight", CommandEffectsTest::updateLedgerHeight,
          "updateChaincodes", CommandEffectsTest::updateChaincodes,
          "listInServiceDiscovery", CommandEffectsTest::listInServiceDiscovery,
          "gossip", CommandEffectsTest::gossip,
          "gossipBlock", CommandEffectsTest::gossipBlock,
          "joinChan", CommandEffectsTest::joinChan,
          "leaveChan", CommandEffectsTest::leaveChan);

  /**
   * The stages that return a result themselves, or whose effect is on the network or comes later.
   */
  private static final Set<String> WITHOUT_A_QUERY =
      Set.of(
          "send",
          "sendByCriteria",
          "connect",
          "contact",
          "suspectPeers",
          "limitStoredBlocks",
          "queuedMessages",
          "termination");

  private volatile CompletableFuture<Void> key = CompletableFuture.completedFuture(null);
  private final RunningNodes nodes = new RunningNodes();
  private final GossipService node =
      nodes.node("node").withExternalEndpoint().crypto(Signer::new).start();

  @AfterEach
  void close() {
    key.complete(null);
    nodes.close();
  }

  static Stream<Arguments> commands() {
    return COMMANDS.keySet().stream()
        .sorted()
        .flatMap(name -> Stream.of(Arguments.of(name, true), Arguments.of(name, false)));
  }

  @Test
  void everyCommandIsCovered() {
    Stream<String> commands =
        Stream.of(GossipService.class.getMethods())
            .filter(method -> method.getReturnType() == CompletionStage.class)
            .map(Method::getName)
            .filter(name -> !WITHOUT_A_QUERY.contains(name));

    assertThat(commands).hasSameElementsAs(COMMANDS.keySet());
  }

  @ParameterizedTest
  @MethodSource("commands")
  void effectIsVisibleWhenTheStageCompletes(String command, boolean isAlone) {
    join(isAlone);

    for (int round = 1; round <= ROUNDS; round++) {
      Objects.requireNonNull(COMMANDS.get(command)).accept(this, round);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void documentedDelaysEnd(boolean isAlone) {
    join(isAlone);
    awaitUntil(() -> node.selfChannelInfo(CHANNEL).isPresent());

    done(node.updateLedgerHeight(7, CHANNEL));

    awaitUntil(() -> ownProperties().ledgerHeight() == 7);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void chaincodesAreKeptIfSigningFails(boolean isAlone) {
    join(isAlone);
    awaitUntil(() -> node.selfChannelInfo(CHANNEL).isPresent());
    key = CompletableFuture.failedFuture(new SigningException("the key is gone", new Exception()));

    assertStageCompletesAndChaincodesFollow();
  }

  @Test
  @Tag("slow")
  void chaincodesAreKeptIfSigningHangs() {
    join(/* isAlone= */ true);
    awaitUntil(() -> node.selfChannelInfo(CHANNEL).isPresent());
    key = new CompletableFuture<>();

    assertStageCompletesAndChaincodesFollow();
  }

  private void assertStageCompletesAndChaincodesFollow() {
    done(node.updateChaincodes(chaincodes(1), CHANNEL));
    assertThat(ownProperties().chaincodes()).isEmpty();

    key.obtrudeValue(null);
    awaitUntil(() -> ownProperties().chaincodes().equals(chaincodes(1)));
  }

  private void join(boolean isAlone) {
    if (!isAlone) {
      nodes.start("peer");
    }
    nodes.joinChannel();
  }

  // ---- The commands

  private void updateMetadata(int round) {
    Bytes metadata = Bytes.utf8("round " + round);
    done(node.updateMetadata(metadata));

    assertThat(node.selfMembershipInfo().metadata()).isEqualTo(metadata);
    assertThat(node.view().self().metadata()).isEqualTo(metadata);
  }

  private void updateLedgerHeight(int round) {
    done(node.updateLedgerHeight(round, CHANNEL));

    assertThat(channel().ledgerHeight()).isEqualTo(round);
  }

  private void updateChaincodes(int round) {
    var _ = node.updateLedgerHeight(round, CHANNEL);
    var earlier = node.updateChaincodes(chaincodes(-round), CHANNEL);
    done(node.updateChaincodes(chaincodes(round), CHANNEL));

    assertThat(ownProperties().chaincodes()).isEqualTo(chaincodes(round));
    done(earlier);
  }

  private void listInServiceDiscovery(int round) {
    done(node.updateChaincodes(List.of(), CHANNEL)); // Waits for the first StateInfo.
    SignedMessage before = node.selfChannelInfo(CHANNEL).orElseThrow();
    done(node.listInServiceDiscovery(round % 2 == 1));

    assertThat(node.selfChannelInfo(CHANNEL).orElseThrow().message().nonce())
        .isNotEqualTo(before.message().nonce());
  }

  private void gossip(int round) {
    done(node.gossip(nodes.block(round)));

    assertThat(channel().provenHeight()).isEqualTo(round + 1);
  }

  private void gossipBlock(int round) {
    done(node.gossipBlock(CHANNEL, round, nodes.serializedBlock(round)));

    assertThat(channel().provenHeight()).isEqualTo(round + 1);
  }

  private void joinChan(int round) {
    if (round % 2 == 0) {
      var _ = node.leaveChan(CHANNEL);
    }
    done(node.joinChan(config(round)));

    assertThat(channel().config()).isEqualTo(config(round));
    assertThat(node.peersOfChannel(CHANNEL)).hasSizeLessThan(2);
  }

  private void leaveChan(int round) {
    var _ = node.joinChan(config(round));
    done(node.leaveChan(CHANNEL));

    assertThatThrownBy(() -> node.peersOfChannel(CHANNEL))
        .isInstanceOf(UnknownChannelException.class);
    assertThatThrownBy(() -> node.peerFilter(CHANNEL, signature -> true))
        .isInstanceOf(UnknownChannelException.class);
    assertThat(node.selfChannelInfo(CHANNEL)).isEmpty();
    assertThat(node.view().channel(CHANNEL)).isEmpty();
  }

  private ChannelView channel() {
    return node.view().channel(CHANNEL).orElseThrow();
  }

  private Content.Properties ownProperties() {
    return ((Content.StateInfo) node.selfChannelInfo(CHANNEL).orElseThrow().content()).properties();
  }

  private static List<Content.Chaincode> chaincodes(int version) {
    return List.of(new Content.Chaincode("assets", "v" + version, Bytes.EMPTY));
  }

  /** Signs only while the key is available. */
  private final class Signer extends ForwardingCryptoService {
    Signer(MessageCryptoService crypto) {
      super(crypto);
    }

    @Override
    public Bytes sign(Bytes message) {
      key.join();
      return super.sign(message);
    }
  }
}
