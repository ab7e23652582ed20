// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.channel.ChannelMac;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PeerTime;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.SecretEnvelope;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Messages that must not leave an organization or a channel are reported when they do. */
class LeakInvariantsTest {

  private static final Endpoint EXTERNAL = Endpoint.of("node.example", 7051);
  private static final Endpoint INTERNAL = Endpoint.of("node.internal", 7051);

  private final InvariantFixture fixture = new InvariantFixture();
  private final Invariant endpoints = new NoEndpointLeak(fixture.simulation, fixture.reporter());
  private final Invariant channels =
      new NoChannelLeak(fixture.simulation, fixture, fixture.reporter());

  private Envelope alive(Endpoint external) {
    return fixture.envelope(
        new Content.AliveMessage(
            new Content.Member(external, Bytes.EMPTY, fixture.node.pkiId()),
            new PeerTime(1, 1),
            PeerIdentity.NONE));
  }

  private static Envelope withSecret(Envelope envelope) {
    return envelope.withSecret(new SecretEnvelope(Bytes.utf8("endpoint"), Bytes.utf8("signature")));
  }

  private SentMessage sentTo(SimulatedNode receiver, Envelope envelope) {
    return fixture.sent(
        fixture.node, receiver, envelope, fixture.simulation.decode(envelope).message());
  }

  /** An envelope that must not leave its organization. */
  interface Leak {
    Envelope in(LeakInvariantsTest test);
  }

  private static Stream<Leak> leaks() {
    return Stream.of(
        test -> withSecret(test.alive(EXTERNAL)),
        test -> test.alive(Endpoint.NONE),
        test -> test.alive(INTERNAL),
        test ->
            test.fixture.envelope(
                new Content.MembershipRequest(withSecret(test.alive(EXTERNAL)), List.of())),
        test ->
            test.fixture.envelope(
                new Content.MembershipResponse(
                    List.of(test.alive(EXTERNAL), withSecret(test.alive(EXTERNAL))), List.of())),
        test ->
            test.fixture.envelope(
                new Content.MembershipResponse(List.of(), List.of(test.alive(Endpoint.NONE)))));
  }

  @ParameterizedTest
  @MethodSource("leaks")
  void internalEndpointsMayBeSentWithinAnOrganizationOnly(Leak leak) {
    endpoints.sent(sentTo(fixture.neighbour, leak.in(this)));
    endpoints.sent(sentTo(fixture.foreigner, alive(EXTERNAL)));
    fixture.assertNoViolation();

    endpoints.sent(sentTo(fixture.foreigner, leak.in(this)));
    fixture.assertOneViolation(endpoints);
  }

  @Test
  void blocksMayBeSentToMembersOfTheirChannelOnly() {
    Envelope block =
        fixture.envelope(InvariantFixture.ofChannel(InvariantFixture.block(1, "block")));
    channels.sent(sentTo(fixture.neighbour, block));
    fixture.assertNoViolation();

    channels.sent(sentTo(fixture.foreigner, block));
    fixture.assertOneViolation(channels);
  }

  @Test
  void stateInfosMayNotBeSentToAnOrganizationOutsideOfTheirChannel() {
    Content.StateInfo state =
        new Content.StateInfo(
            new PeerTime(1, 1),
            fixture.node.pkiId(),
            ChannelMac.of(fixture.node.pkiId(), InvariantFixture.CHANNEL),
            new Content.Properties(1, false, List.of()));
    Envelope snapshot =
        fixture.envelope(new Content.StateInfoSnapshot(List.of(fixture.envelope(state))));
    channels.sent(sentTo(fixture.neighbour, fixture.envelope(state)));
    channels.sent(sentTo(fixture.neighbour, snapshot));
    fixture.assertNoViolation();

    channels.sent(sentTo(fixture.foreigner, fixture.envelope(state)));
    channels.sent(sentTo(fixture.foreigner, snapshot));
    assertThat(fixture.violations()).hasSize(2);
  }
}
