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
  static Runnable expiry(FaultContext context) {
    ValidatedIdentity expiring = giveExpiringIdentity(context, half(context));
    context.plan(
        half(context),
        () -> context.count(context.target().isRunning() && has(context, expiring) ? 1 : 0));
    return () -> replace(context, expiring);
  }

  /** The certificate would expire at the end of the fault, but is replaced halfway through. */
  static Runnable renewal(FaultContext context) {
    ValidatedIdentity expiring = giveExpiringIdentity(context, context.fault().length());
    context.plan(half(context), () -> context.count(replace(context, expiring)));
    return () -> {};
  }

  /**
   * The certificate expires halfway through the fault, while the node is stopped, and is replaced
   * at the end.
   */
  static Runnable lateRenewal(FaultContext context) {
    ValidatedIdentity expiring = giveExpiringIdentity(context, half(context));
    List<Runnable> stops = new ArrayList<>();
    context.plan(
        half(context).dividedBy(2), () -> stops.add(context.downtime().stop(context.target())));
    return () -> {
      context.count(replace(context, expiring));
      stops.forEach(Runnable::run);
    };
  }

  /**
   * Revokes the certificate. Each of the other nodes learns of the revocation at a random time in
   * the first half of the fault.
   */
  static Runnable revocation(FaultContext context) {
    ValidatedIdentity revoked = context.target().identity();
    Randomness randomness = context.randomness();
    context.simulation().authority().revoke(revoked.identity());
    for (String name : context.others()) {
      SimulatedNode other = context.simulation().node(name);
      context.plan(
          timeWithin(half(context), randomness), () -> revalidate(context, other, revoked));
    }
    return () -> replace(context, revoked);
  }

  private static void revalidate(
      FaultContext context, SimulatedNode node, ValidatedIdentity revoked) {
    if (node.isRunning()) {
      boolean isKnown = node.view().identityOf(revoked.pkiId()).isPresent();
      context.count(isKnown ? 1 : 0);
      node.command(new Command.Suspect(List.of()));
    }
  }

  /**
   * Changes the organization's CA. During the first half of the fault, each node receives the
   * updated channel configurations at a random time, and each of the organization's nodes gets a
   * new identity at a separate random time.
   */
  static Runnable caChange(FaultContext context, ChannelUpdates updates) {
    SimulatedNode target = context.target();
    Randomness randomness = context.randomness();
    context.simulation().authority().changeCa(target.org());
    updates.updateMsp(target.org());
    for (SimulatedNode node : context.simulation().nodes()) {
      context.plan(timeWithin(half(context), randomness), () -> updates.sendTo(node));
      if (node.org().equals(target.org())) {
        context.plan(timeWithin(half(context), randomness), () -> reenroll(context, node));
      }
    }
    return () -> {};
  }

  private static void reenroll(FaultContext context, SimulatedNode node) {
    context.count();
    context.downtime().renew(node, context.newIdentity(node));
  }

  /**
   * Swaps the node's TLS certificate and breaks about half of the node's links. As a result,
   * redialed links use the new certificate while the remaining links still use the old one.
   */
  static Runnable tlsSwap(FaultContext context) {
    Randomness randomness = context.randomness();
    String target = context.target().name();
    MemoryNetwork network = context.simulation().network();
    network.swapCertificate(target);
    for (String other : context.others()) {
      if (randomness.nextInt(2) == 0) {
        context.count(network.cut(target, other));
      }
    }
    return () -> {};
  }

  static Runnable tlsLapse(FaultContext context) {
    String target = context.target().name();
    MemoryNetwork network = context.simulation().network();
    TlsLapse lapse =
        context.fault().strength() < Fault.FULL_STRENGTH / 2
            ? TlsLapse.NO_CERTIFICATE
            : TlsLapse.NO_TLS;
    Runnable end = network.lapse(target, lapse, context::count);
    context.others().forEach(other -> network.cut(target, other));
    return end;
  }

  private static ValidatedIdentity giveExpiringIdentity(FaultContext context, Duration validity) {
    ValidatedIdentity expiring = context.expiringIdentity(context.target(), validity);
    context.downtime().renew(context.target(), expiring);
    return expiring;
  }

  /**
   * Replaces an identity if the node still has it. Returns 1 if it was replaced and 0 otherwise.
   */
  private static int replace(FaultContext context, ValidatedIdentity former) {
    if (!has(context, former)) {
      return 0;
    }
    context.downtime().renew(context.target(), context.newIdentity(context.target()));
    return 1;
  }

  private static boolean has(FaultContext context, ValidatedIdentity identity) {
    return context.target().pkiId().equals(identity.pkiId());
  }

  private static Duration half(FaultContext context) {
    return context.fault().length().dividedBy(2);
  }

  private static Duration timeWithin(Duration limit, Randomness randomness) {
    return Duration.ofNanos(Math.floorMod(randomness.nextLong(), limit.toNanos() + 1));
  }
}
