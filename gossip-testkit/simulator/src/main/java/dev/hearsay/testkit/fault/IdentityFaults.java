// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.fault;

import dev.hearsay.application.node.Input.Command;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.memory.MemoryNetwork;
import dev.hearsay.testkit.memory.TlsLapse;
import dev.hearsay.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Faults that affect identities and certificates. The expiration faults first give the node a
 * certificate that expires soon.
 */
final class IdentityFaults {

  private IdentityFaults() {}

  /**
   * The certificate expires halfway through the fault, and the node keeps using it until the fault
   * ends.
   */
  static Runnable expiry(FaultContext context, Fault fault) {
    SimulatedNode target = context.target(fault);
    ValidatedIdentity expiring = giveExpiringIdentity(context, target, half(fault));
    context.plan(
        half(fault),
        () -> context.count(fault.kind(), target.isRunning() && has(target, expiring) ? 1 : 0));
    return () -> replace(context, target, expiring);
  }

  /** The certificate would expire at the end of the fault, but is replaced halfway through. */
  static Runnable renewal(FaultContext context, Fault fault) {
    SimulatedNode target = context.target(fault);
    ValidatedIdentity expiring = giveExpiringIdentity(context, target, fault.length());
    context.plan(
        half(fault), () -> context.count(fault.kind(), replace(context, target, expiring)));
    return () -> {};
  }

  /**
   * The certificate expires halfway through the fault, while the node is stopped, and is replaced
   * at the end.
   */
  static Runnable lateRenewal(FaultContext context, Fault fault) {
    SimulatedNode target = context.target(fault);
    ValidatedIdentity expiring = giveExpiringIdentity(context, target, half(fault));
    List<Runnable> stops = new ArrayList<>();
    context.plan(half(fault).dividedBy(2), () -> stops.add(context.downtime().stop(target)));
    return () -> {
      context.count(fault.kind(), replace(context, target, expiring));
      stops.forEach(Runnable::run);
    };
  }

  /**
   * Revokes the certificate. Each of the other nodes learns of the revocation at a random time in
   * the first half of the fault.
   */
  static Runnable revocation(FaultContext context, Fault fault) {
    SimulatedNode target = context.target(fault);
    ValidatedIdentity revoked = target.identity();
    Randomness randomness = context.randomness(fault);
    context.simulation().authority().revoke(revoked.identity());
    for (String name : context.others(fault)) {
      SimulatedNode other = context.simulation().node(name);
      context.plan(
          timeWithin(half(fault), randomness), () -> revalidate(context, fault, other, revoked));
    }
    return () -> replace(context, target, revoked);
  }

  private static void revalidate(
      FaultContext context, Fault fault, SimulatedNode node, ValidatedIdentity revoked) {
    if (node.isRunning()) {
      boolean isKnown = node.view().identityOf(revoked.pkiId()).isPresent();
      context.count(fault.kind(), isKnown ? 1 : 0);
      node.command(new Command.Suspect(List.of()));
    }
  }

  /**
   * Changes the organization's CA. During the first half of the fault, each node receives the
   * updated channel configurations at a random time, and each of the organization's nodes gets a
   * new identity at a separate random time.
   */
  static Runnable caChange(FaultContext context, Fault fault) {
    SimulatedNode target = context.target(fault);
    Randomness randomness = context.randomness(fault);
    context.simulation().authority().changeCa(target.org());
    context.channelUpdates().updateMsp(target.org());
    for (SimulatedNode node : context.simulation().nodes()) {
      context.plan(
          timeWithin(half(fault), randomness), () -> context.channelUpdates().sendTo(node));
      if (node.org().equals(target.org())) {
        context.plan(timeWithin(half(fault), randomness), () -> reenroll(context, fault, node));
      }
    }
    return () -> {};
  }

  private static void reenroll(FaultContext context, Fault fault, SimulatedNode node) {
    context.count(fault.kind());
    context.downtime().renew(node, context.newIdentity(node));
  }

  /**
   * Swaps the node's TLS certificate and breaks about half of the node's links. As a result,
   * redialed links use the new certificate while the remaining links still use the old one.
   */
  static Runnable tlsSwap(FaultContext context, Fault fault) {
    Randomness randomness = context.randomness(fault);
    String target = context.target(fault).name();
    MemoryNetwork network = context.simulation().network();
    network.swapCertificate(target);
    for (String other : context.others(fault)) {
      if (randomness.nextInt(2) == 0) {
        context.count(fault.kind(), network.cut(target, other));
      }
    }
    return () -> {};
  }

  static Runnable tlsLapse(FaultContext context, Fault fault) {
    String target = context.target(fault).name();
    MemoryNetwork network = context.simulation().network();
    TlsLapse lapse =
        fault.strength() < Fault.FULL_STRENGTH / 2 ? TlsLapse.NO_CERTIFICATE : TlsLapse.NO_TLS;
    Runnable end = network.lapse(target, lapse, () -> context.count(fault.kind()));
    context.others(fault).forEach(other -> network.cut(target, other));
    return end;
  }

  private static ValidatedIdentity giveExpiringIdentity(
      FaultContext context, SimulatedNode node, Duration validity) {
    ValidatedIdentity expiring = context.expiringIdentity(node, validity);
    context.downtime().renew(node, expiring);
    return expiring;
  }

  /**
   * Replaces an identity if the node still has it. Returns 1 if it was replaced and 0 otherwise.
   */
  private static int replace(FaultContext context, SimulatedNode node, ValidatedIdentity former) {
    if (!has(node, former)) {
      return 0;
    }
    context.downtime().renew(node, context.newIdentity(node));
    return 1;
  }

  private static boolean has(SimulatedNode node, ValidatedIdentity identity) {
    return node.pkiId().equals(identity.pkiId());
  }

  private static Duration half(Fault fault) {
    return fault.length().dividedBy(2);
  }

  private static Duration timeWithin(Duration limit, Randomness randomness) {
    return Duration.ofNanos(Math.floorMod(randomness.nextLong(), limit.toNanos() + 1));
  }
}
