// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.embed;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.policy.Peers;
import dev.hearsay.domain.port.BlockVerifier;
import dev.hearsay.domain.port.ChannelConfigurations;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.domain.port.MessageCryptoService.BlockLink;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.port.SecurityAdvisor;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A changed answer about a peer changes what the node does, for each method of the crypto ports.
 */
@Tag("slow")
final class EveryPortMattersTest extends FaultyNodeFixture {

  private static final BlockVerdict REFUSED = new BlockVerdict.Refused("changed answer");

  private static final Map<String, Object> ANSWERS =
      Map.ofEntries(
          entry("validate", new IdentityVerdict.Refused(Rejection.REVOKED_IDENTITY, "")),
          entry("orgOf", Optional.empty()),
          entry("verify", false),
          entry("verifyByChannel", false),
          entry("isReader", false),
          entry("nameOf", Optional.of("renamed")),
          entry("signers", Optional.of(new Peers(List.of()))),
          entry("verifyBlock", REFUSED),
          entry("verifiableFrom", 100L),
          entry("linkOf", new BlockLink(Bytes.utf8("hash"), Bytes.utf8("another chain"))),
          entry("verifyContent", REFUSED),
          entry("verifierOf", Optional.<BlockVerifier>of((channel, number, block) -> REFUSED)));

  /** The methods that take a configuration, or whose answer is about the node itself. */
  private static final List<String> NOT_ABOUT_A_PEER =
      List.of(
          "self",
          "sign",
          "accept",
          "forget",
          "verifyPast",
          "verifyPresent",
          "ledgerCrypto",
          "certificateDates");

  private final Map<String, Object> answers = new ConcurrentHashMap<>(ANSWERS);

  @Override
  Object misbehave(String method) {
    return Objects.requireNonNull(answers.get(method));
  }

  private void change(String... changed) {
    methods = List.of(changed);
    isDown = true;
  }

  @Test
  void everyOtherMethodNamesItsCaller() throws IOException {
    List<Method> others =
        Stream.of(MessageCryptoService.class, SecurityAdvisor.class, ChannelConfigurations.class)
            .flatMap(port -> Stream.of(port.getMethods()))
            .filter(method -> !ANSWERS.containsKey(method.getName()))
            .filter(method -> !NOT_ABOUT_A_PEER.contains(method.getName()))
            .toList();

    assertThat(others).isNotEmpty();
    for (Method method : others) {
      assertThat(javadocOf(method)).as(method.getName()).contains("Gossip does not call this");
    }
  }

  private static String javadocOf(Method method) throws IOException {
    String file = method.getDeclaringClass().getName().replace('.', '/') + ".java";
    String source = Files.readString(Path.of("../../gossip-domain/src/main/java", file));
    int declaration = source.indexOf(" " + method.getName() + "(");
    return source
        .substring(source.lastIndexOf("/**", declaration), declaration)
        .replaceAll("[\\s*]+", " ");
  }

  @ParameterizedTest
  @CsvSource({
    "validate, REVOKED_IDENTITY",
    "orgOf, INVALID_IDENTITY",
    "verify, BAD_SIGNATURE",
    "verifyBlock, BAD_BLOCK",
    "verifyBlock verifiableFrom, EARLY_BLOCK",
    "linkOf, WRONG_PREVIOUS_HASH"
  })
  void refusalKeepsAPeersBlockOut(String changed, Rejection reason) {
    EmbeddedNode node = startReceiver();
    await().atMost(TIMEOUT).until(() -> called.contains("validate")); // Joining revalidates.
    change(changed.split(" "));
    startPeer().publish(nextBlock());
    awaitRejection(reason);
    assertThat(received).isEmpty();

    isDown = false;
    awaitBlocks(node, 1L);
  }

  @Test
  void suspectedPeerThatTheAdvisorNoLongerKnowsIsRemoved() {
    startPeer();
    EmbeddedNode node = startReceiver();
    awaitPeers(node, 1);
    change("orgOf");

    var _ = node.service().suspectPeers(identity -> true);

    awaitPeers(node, 0);
    assertThat(node.service().identityInfo()).hasSize(1);
    assertThat(log.lines())
        .anyMatch(line -> line.startsWith("WARN") && line.contains("SecurityAdvisor"));
  }

  @Test
  void peerKeepsItsValidatedOrganizationIfTheAdvisorReturnsAnother() {
    EmbeddedNode node = startReceiver();
    answers.put("orgOf", Optional.of(new OrgId("OtherMSP")));
    change("orgOf");
    startPeer().publish(nextBlock());
    awaitBlocks(node, 1L);
    node.service().suspectPeers(identity -> true).toCompletableFuture().join();

    assertThat(node.service().identityInfo()).hasSize(2).allMatch(known -> isOrg1(known.org()));
    assertThat(log.lines())
        .filteredOn(line -> line.contains("SecurityAdvisor"))
        .singleElement(STRING)
        .contains("WARN", "OtherMSP", "Org1MSP");
  }

  private static boolean isOrg1(OrgId org) {
    return org.mspId().equals("Org1MSP");
  }

  @Test
  void peerThatMayNotReadIsNotInTheChannel() {
    EmbeddedNode node = startReceiver();
    change("verifyByChannel");
    startPeer();

    awaitRejection(Rejection.READERS_RULE_NOT_MET);
    assertThat(node.service().peersOfChannel(CHANNEL)).isEmpty();
  }

  @Test
  void peerThatIsNoReaderGetsNoOldBlocks() {
    try (EmbeddedNode earlier = startWithLedger(network.genesis())) {
      earlier.publish(nextBlock());
    }
    startWithLedger(network.genesis());
    change("isReader");
    closer.register(
        healthy().channel(network.genesis(), block -> received.add(block.number())).start());

    awaitRejection(Rejection.READERS_RULE_NOT_MET);
    assertThat(received).isEmpty();
  }

  @Test
  void logUsesThePeersName() {
    startReceiver();
    change("nameOf");
    startPeer();

    await().atMost(TIMEOUT).until(() -> log.contains("member renamed", 1));
  }

  @Test
  void updateWithoutKnownSignersIsIgnored() throws IOException {
    EmbeddedNode node = startReceiver();
    change("signers");
    startPeer().publish(update(genesis()));

    awaitBlocks(node, 1L);
    assertThat(node.service().view().channel(CHANNEL).orElseThrow().config().sequence()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"verifyContent", "verifierOf"})
  void refusalStopsTheBackfill(String changed) throws IOException {
    List<Bytes> blocks = List.of(nextBlock(), nextBlock(), update(genesis()));
    startWithLedger(write(blocks.getLast()));
    change(changed);
    blocks.forEach(startPeer()::publish);

    await()
        .atMost(TIMEOUT)
        .until(() -> log.lines().stream().anyMatch(line -> line.contains("changed answer")));
    assertThat(log.lines()).noneMatch(line -> line.contains("backfill is complete"));
  }

  private void awaitRejection(Rejection reason) {
    await()
        .atMost(TIMEOUT)
        .until(() ->
            events.stream()
                .anyMatch(event ->
                    event instanceof GossipEvent.Rejected rejected && rejected.reason() == reason));
  }
}
