// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.adversary.Adversary;
import dev.hearsay.testkit.adversary.AdversaryBehavior;
import dev.hearsay.testkit.adversary.DigestLies;
import dev.hearsay.testkit.adversary.EndpointProbing;
import dev.hearsay.testkit.adversary.EquivocatingHeights;
import dev.hearsay.testkit.adversary.ForgedSignatures;
import dev.hearsay.testkit.adversary.FutureTimestamps;
import dev.hearsay.testkit.adversary.MalformedMessages;
import dev.hearsay.testkit.adversary.ReplayedAlive;
import dev.hearsay.testkit.adversary.RequestFlood;
import dev.hearsay.testkit.adversary.StaleTimestamps;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** Faults that introduce Byzantine members into the target node's organization. */
final class AdversaryFaults {

  private static final int MAX_REQUESTS_PER_SECOND = 20;

  private AdversaryFaults() {}

  static Map<FaultKind, FaultAction> all() {
    Map<FaultKind, FaultAction> all = new EnumMap<>(FaultKind.class);
    all.put(FaultKind.FORGED_SIGNATURES, adversary((ignored, ignored2) -> new ForgedSignatures()));
    all.put(FaultKind.REPLAYED_ALIVE, adversary((ignored, ignored2) -> new ReplayedAlive()));
    all.put(FaultKind.STALE_TIMESTAMPS, adversary((ignored, ignored2) -> new StaleTimestamps()));
    all.put(FaultKind.FUTURE_TIMESTAMPS, adversary((ignored, ignored2) -> new FutureTimestamps()));
    all.put(
        FaultKind.EQUIVOCATING_HEIGHTS,
        adversary((ignored, ignored2) -> new EquivocatingHeights()));
    all.put(FaultKind.DIGEST_LIES, adversary((ignored, ignored2) -> new DigestLies()));
    all.put(FaultKind.REQUEST_FLOOD, adversary(AdversaryFaults::flood));
    all.put(FaultKind.ENDPOINT_PROBING, adversary((ignored, ignored2) -> new EndpointProbing()));
    all.put(FaultKind.NONSENSE, adversary(AdversaryFaults::malformed));
    all.put(FaultKind.SELECTIVE_DROP, AdversaryFaults::selectiveDrop);
    return all;
  }

  /** Adds an adversary to the target node's organization until the fault ends. */
  private static FaultAction adversary(
      BiFunction<FaultContext, Fault, AdversaryBehavior> behavior) {
    return (context, fault) -> {
      SimulatedNode target = context.target(fault);
      String name = context.newName("adversary");
      Adversary adversary =
          new Adversary(
              context.simulation(),
              new Adversary.Member(
                  name,
                  context.newIdentity(target.org(), name),
                  List.copyOf(target.configurations().keySet())),
              behavior.apply(context, fault),
              context.randomness(fault),
              () -> context.count(fault.kind()));
      adversary.join();
      return adversary::leave;
    };
  }

  private static AdversaryBehavior flood(FaultContext context, Fault fault) {
    return new RequestFlood(
        Math.ceilDiv(MAX_REQUESTS_PER_SECOND * fault.strength(), Fault.FULL_STRENGTH));
  }

  private static AdversaryBehavior malformed(FaultContext context, Fault fault) {
    List<SimulatedNode> nodes = context.simulation().nodes();
    List<ChannelId> channels =
        nodes.stream()
            .flatMap(node -> node.configurations().keySet().stream())
            .distinct()
            .sorted()
            .toList();
    List<Endpoint> foreignEndpoints =
        nodes.stream()
            .filter(node -> !node.org().equals(context.target(fault).org()))
            .map(node -> node.self().externalEndpoint())
            .filter(endpoint -> !endpoint.isNone())
            .toList();
    return new MalformedMessages(
        channels, foreignEndpoints, context.simulation().network().largestMessage());
  }

  /**
   * Makes the target node discard messages that it should forward or send as responses. Unlike the
   * other faults here, this one does not add a separate adversary.
   */
  private static Runnable selectiveDrop(FaultContext context, Fault fault) {
    SimulatedNode target = context.target(fault);
    Randomness randomness = context.randomness(fault);

    return target.discardOutbound(envelope -> {
      boolean discarded =
          isForOthers(target, context.simulation().decode(envelope).content())
              && randomness.nextInt(Fault.FULL_STRENGTH) < fault.strength();
      context.count(fault.kind(), discarded ? 1 : 0);
      return discarded;
    });
  }

  /**
   * Returns whether a message is sent for the benefit of other nodes. Messages about the node
   * itself are never dropped.
   */
  private static boolean isForOthers(SimulatedNode sender, Content content) {
    return switch (content) {
      case Content.DataMessage ignored -> true;
      case Content.DataDigest ignored -> true;
      case Content.DataUpdate ignored -> true;
      case Content.MembershipResponse ignored -> true;
      case Content.StateInfoSnapshot ignored -> true;
      case Content.AliveMessage alive -> !alive.author().equals(sender.pkiId());
      case Content.StateInfo state -> !state.pkiId().equals(sender.pkiId());
      default -> false;
    };
  }
}
