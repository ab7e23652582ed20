// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.message.Content;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.adversary.Adversary;
import dev.hearsay.testkit.adversary.AdversaryBehavior;
import dev.hearsay.testkit.adversary.MalformedMessages;
import dev.hearsay.testkit.adversary.RequestFlood;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.util.List;

/** Faults that introduce Byzantine members into the target node's organization. */
final class AdversaryFaults {

  private static final int MAX_REQUESTS_PER_SECOND = 20;

  private AdversaryFaults() {}

  /** Adds an adversary to the target node's organization until the fault ends. */
  static Runnable join(FaultContext context, AdversaryBehavior behavior) {
    SimulatedNode target = context.target();
    String name = context.newName("adversary");
    List<ChannelId> channels = List.copyOf(target.configurations().keySet());
    Adversary adversary =
        new Adversary(
            context.simulation(),
            new Adversary.Member(name, context.newIdentity(target.org(), name), channels),
            behavior,
            context.randomness(),
            context::count);
    adversary.join();
    return adversary::leave;
  }

  static Runnable flood(FaultContext context) {
    int perSecond =
        Math.ceilDiv(MAX_REQUESTS_PER_SECOND * context.fault().strength(), Fault.FULL_STRENGTH);
    return join(context, new RequestFlood(perSecond));
  }

  static Runnable malformed(FaultContext context) {
    List<SimulatedNode> nodes = context.simulation().nodes();
    List<ChannelId> channels =
        nodes.stream()
            .flatMap(node -> node.configurations().keySet().stream())
            .distinct()
            .sorted()
            .toList();
    List<Endpoint> foreignEndpoints =
        nodes.stream()
            .filter(node -> !node.org().equals(context.target().org()))
            .map(node -> node.self().externalEndpoint())
            .filter(endpoint -> !endpoint.isNone())
            .toList();
    int largest = context.simulation().network().largestMessage();
    return join(context, new MalformedMessages(channels, foreignEndpoints, largest));
  }

  /**
   * Makes the target node discard messages that it should forward or send as responses. Unlike the
   * other faults here, this one does not add a separate adversary.
   */
  static Runnable selectiveDrop(FaultContext context) {
    SimulatedNode target = context.target();
    Randomness randomness = context.randomness();

    return target.discardOutbound(envelope -> {
      boolean discarded =
          isForOthers(target, context.simulation().decode(envelope).content())
              && randomness.nextInt(Fault.FULL_STRENGTH) < context.fault().strength();
      context.count(discarded ? 1 : 0);
      return discarded;
    });
  }

  /**
   * Returns whether a message is sent for the benefit of other nodes. Messages about the node
   * itself are never dropped.
   */
  private static boolean isForOthers(SimulatedNode sender, Content content) {
    return switch (content) {
      case Content.DataMessage _ -> true;
      case Content.DataDigest _ -> true;
      case Content.DataUpdate _ -> true;
      case Content.MembershipResponse _ -> true;
      case Content.StateInfoSnapshot _ -> true;
      case Content.AliveMessage alive -> !alive.author().equals(sender.pkiId());
      case Content.StateInfo state -> !state.pkiId().equals(sender.pkiId());
      default -> false;
    };
  }
}
