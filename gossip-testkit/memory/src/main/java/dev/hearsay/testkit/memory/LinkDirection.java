// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.message.Envelope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * One direction between two nodes, shared by all their links and preserved across restarts. It
 * holds the active conditions and the traffic counters. Owned by {@link LinkDirections} and guarded
 * by the network's lock.
 */
final class LinkDirection {

  private final MemoryNetwork network;
  private final String from;
  private final String to;
  private final List<Imposed> conditions = new ArrayList<>();

  private long messages;
  private long bytes;

  /** The number of partitions that currently separate the two nodes. */
  private int separations;

  LinkDirection(MemoryNetwork network, String from, String to) {
    this.network = network;
    this.from = from;
    this.to = to;
  }

  Imposed impose(LinkCondition condition, Runnable acted) {
    Imposed imposed = new Imposed(this, condition, acted);
    conditions.add(imposed);
    return imposed;
  }

  void lift(Imposed imposed) {
    network.exclusively(() -> conditions.remove(imposed));
  }

  void separate() {
    separations++;
  }

  void rejoin() {
    separations = Math.max(0, separations - 1);
  }

  void rejoinAll() {
    separations = 0;
  }

  /** Counts and reports a written envelope, whether or not it is delivered. */
  void countWritten(Envelope envelope) {
    messages++;
    bytes += WireSize.of(envelope);
    network.listener().written(from, to, envelope);
  }

  Traffic traffic() {
    return new Traffic(from, to, messages, bytes);
  }

  /** Returns the most severe effect that any condition has on the link being written to. */
  LinkBreak linkBreak() {
    LinkBreak worst = LinkBreak.NONE;
    for (Imposed imposed : conditions) {
      LinkBreak linkBreak = imposed.breaks();
      worst = linkBreak.compareTo(worst) > 0 ? linkBreak : worst;
    }
    return worst;
  }

  /** Returns the copies of an envelope that remain after applying all conditions. */
  List<Passage> pass(Envelope envelope) {
    network.listener().transmitted(from, to, envelope);
    List<Passage> copies = List.of(Passage.of(envelope));
    for (Imposed imposed : conditions) {
      copies = copies.stream().flatMap(copy -> imposed.pass(copy).stream()).toList();
    }
    return copies;
  }

  /** Returns the total latency that the conditions add to a control signal. */
  Duration signalDelay() {
    return conditions.stream().map(Imposed::signalDelay).reduce(Duration.ZERO, Duration::plus);
  }

  /** Returns the most restrictive access among the conditions and partitions. */
  Access access() {
    Access worst = separations > 0 ? Access.REFUSED : Access.OPEN;
    for (Imposed imposed : conditions) {
      Access access = imposed.access();
      worst = access.compareTo(worst) > 0 ? access : worst;
    }
    return worst;
  }
}
