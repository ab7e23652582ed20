// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.acceptance;

import static dev.hearsay.application.acceptance.ObservedNetwork.ORG2;
import static dev.hearsay.application.acceptance.ObservedNetwork.bootstrap;
import static dev.hearsay.application.acceptance.ObservedNetwork.channel;
import static dev.hearsay.application.acceptance.ObservedNetwork.eventually;
import static dev.hearsay.application.acceptance.ObservedNetwork.idOf;
import static dev.hearsay.application.acceptance.ObservedNetwork.join;
import static dev.hearsay.application.acceptance.ObservedNetwork.member;
import static dev.hearsay.application.acceptance.RunningNodes.ORG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.application.service.GossipService;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.discovery.NetworkMember;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.PullType;
import dev.hearsay.domain.message.SignedMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * What organizations learn about each other. A bank, a maker and a shipper share a channel with
 * each other in pairs, and an auditor shares a channel only with the bank. The bank also has a node
 * without an external endpoint.
 */
@Timeout(300)
class ConfidentialityTest {

  private static final Map<String, OrgId> ORGS =
      Map.of(
          "bank",
          ORG,
          "vault",
          ORG,
          "maker",
          ORG2,
          "shipper",
          new OrgId("Org3MSP"),
          "auditor",
          new OrgId("Org4MSP"));

  @AutoClose private final ObservedNetwork network = new ObservedNetwork();
  private final Map<String, GossipService> nodes = new HashMap<>();

  @BeforeEach
  void exchangeEveryKindOfMembershipMessage() {
    nodes.put("vault", network.start("vault"));
    for (String name : List.of("bank", "maker", "shipper", "auditor")) {
      nodes.put(name, network.startVisible(name, orgOf(name)));
    }
    bootstrap("bank", List.of(node("bank"), node("vault")));
    ChannelConfig loans = shareChannel("bank", "maker");
    join(loans, List.of(node("vault")));
    shareChannel("bank", "shipper");
    shareChannel("maker", "shipper");
    shareChannel("bank", "auditor");
    eventually(() -> assertThat(node("bank").peers()).hasSize(4));
    eventually(() -> assertThat(node("bank").peersOfChannel(loans.channel())).hasSize(2));

    // The bank now knows everything that it could disclose.
    int earlier = network.traffic().size();
    eventually(() ->
        assertThat(
                network.traffic().stream()
                    .skip(earlier)
                    .filter(sent -> sent.from().equals("bank") && sent.to().equals("maker"))
                    .<Class<?>>map(sent -> sent.content().getClass()))
            .contains(
                Content.AliveMessage.class,
                Content.MembershipResponse.class,
                Content.DataDigest.class,
                Content.StateInfoSnapshot.class));
  }

  @Test
  void nodeKnowsOnlyTheOrganizationsThatShareAChannelWithIt() {
    awaitPeersOf("auditor", "bank");
    awaitPeersOf("maker", "bank", "shipper");
    awaitPeersOf("shipper", "bank", "maker");
  }

  @Test
  void messagesBetweenTwoOrganizationsMentionNoOtherOrganizationAndNoHiddenNode() {
    assertThat(betweenOrganizations())
        .isNotEmpty()
        .allSatisfy(sent ->
            assertThat(withNested(sent.signed()).flatMap(message -> mentionedIn(message.content())))
                .as(
                    "%s from %s to %s",
                    sent.content().getClass().getSimpleName(), sent.from(), sent.to())
                .isSubsetOf(idOf(node(sent.from())), idOf(node(sent.to()))));
  }

  @Test
  void messagesBetweenTwoOrganizationsCarryNoInternalEndpoints() {
    assertThat(betweenOrganizations().flatMap(sent -> withNested(sent.signed())))
        .isNotEmpty()
        .filteredOn(message -> message.envelope().secret().isPresent())
        .isEmpty();
  }

  private Stream<ObservedNetwork.Sent> betweenOrganizations() {
    return network.traffic().stream().filter(sent -> !orgOf(sent.from()).equals(orgOf(sent.to())));
  }

  /** Returns a message and the messages that it contains. */
  private Stream<SignedMessage> withNested(SignedMessage message) {
    Stream<Envelope> nested =
        switch (message.content()) {
          case Content.MembershipRequest request -> Stream.of(request.selfInformation());
          case Content.MembershipResponse response ->
              Stream.concat(response.alive().stream(), response.dead().stream());
          case Content.StateInfoSnapshot snapshot -> snapshot.elements().stream();
          case Content.DataUpdate update -> update.data().stream();
          case Content other -> Stream.empty();
        };
    return Stream.concat(Stream.of(message), nested.map(network::decode));
  }

  private static Stream<PkiId> mentionedIn(Content content) {
    return switch (content) {
      case Content.AliveMessage heartbeat -> Stream.of(heartbeat.author());
      case Content.StateInfo info -> Stream.of(info.pkiId());
      case Content.PeerIdentityMessage identity -> Stream.of(identity.pkiId());
      case Content.DataDigest offer when offer.type() == PullType.IDENTITY ->
          offer.digests().stream().map(PkiId::new);
      case Content.DataRequest request when request.type() == PullType.IDENTITY ->
          request.digests().stream().map(PkiId::new);
      case Content other -> Stream.empty();
    };
  }

  private ChannelConfig shareChannel(String one, String other) {
    ChannelConfig config =
        channel(
            ChannelId.of(one + "-" + other), member(orgOf(one), one), member(orgOf(other), other));
    join(config, List.of(node(one), node(other)));
    return config;
  }

  private void awaitPeersOf(String name, String... peers) {
    eventually(() ->
        assertThat(node(name).peers())
            .extracting(NetworkMember::externalEndpoint)
            .containsExactlyInAnyOrderElementsOf(
                Stream.of(peers).map(RunningNodes::external).toList()));
  }

  private GossipService node(String name) {
    return Objects.requireNonNull(nodes.get(name));
  }

  private static OrgId orgOf(String name) {
    return Objects.requireNonNull(ORGS.get(name));
  }
}
