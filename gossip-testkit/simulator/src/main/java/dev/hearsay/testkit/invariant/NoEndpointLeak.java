// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.invariant;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that a node never sends another organization an internal endpoint, a secret, or
 * information about a member that has no external endpoint. Heartbeats nested in membership
 * requests and responses are checked too.
 */
final class NoEndpointLeak extends Invariant {

  private final Simulation simulation;

  NoEndpointLeak(Simulation simulation, ViolationReporter reporter) {
    super("no internal endpoint leaves its organization", reporter);
    this.simulation = simulation;
  }

  @Override
  public void sent(SentMessage sent) {
    if (!sent.isWithinOrg()) {
      leakIn(sent.message()).ifPresent(leak -> report(sent, leak));
    }
  }

  private Optional<String> leakIn(SignedMessage message) {
    if (message.envelope().secret().isPresent()) {
      return Optional.of("a secret");
    }
    return switch (message.content()) {
      case Content.AliveMessage alive -> leakIn(alive.membership());
      case Content.MembershipRequest request ->
          leakIn(simulation.decode(request.selfInformation()));
      case Content.MembershipResponse response ->
          Stream.concat(response.alive().stream(), response.dead().stream())
              .flatMap(element -> leakIn(simulation.decode(element)).stream())
              .findFirst();
      case Content _ -> Optional.empty();
    };
  }

  private Optional<String> leakIn(Content.Member member) {
    Endpoint external = member.externalEndpoint();
    if (external.isNone() && !simulation.isAdversary(member.pkiId())) {
      return Optional.of("a member without an external endpoint");
    }
    return SimulatedNode.isInternal(external)
        ? Optional.of("the internal endpoint " + external)
        : Optional.empty();
  }
}
