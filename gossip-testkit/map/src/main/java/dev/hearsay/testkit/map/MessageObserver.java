// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.map;

import dev.hearsay.application.node.Input;
import dev.hearsay.domain.event.GossipEvent;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.limit.BoundedCollections;
import dev.hearsay.domain.message.Decoded;
import dev.hearsay.domain.message.Envelope;
import dev.hearsay.domain.message.SignedMessage;
import dev.hearsay.http.map.Observation;
import dev.hearsay.testkit.memory.Transit;
import dev.hearsay.testkit.simulation.SentMessage;
import dev.hearsay.testkit.simulation.SimulatedNode;
import dev.hearsay.testkit.simulation.Simulation;
import dev.hearsay.testkit.simulation.SimulationListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reports every message in a simulation: its content, when it arrives, and whether the receiver
 * rejects it.
 */
public final class MessageObserver implements SimulationListener {
  private static final double NANOS_PER_MILLI = 1e6;
  private static final int MAX_ARRIVALS = 10_000;

  private final Simulation simulation;
  private final SimulationObserver observer;
  private final MessageText text;

  /**
   * The arrival time of the last message sent between each sender and receiver, keyed by their
   * names.
   */
  private final Map<Route, Double> arrivals = new HashMap<>();

  /** The messages in flight to each node, in the order in which they were sent. */
  private final Map<String, List<InFlight>> inFlight = new HashMap<>();

  /** The IDs of the messages that have arrived most recently. */
  private final Map<Arrival, Long> received = BoundedCollections.map(MAX_ARRIVALS);

  /** The rejections of the current step. */
  private final List<GossipEvent.Rejected> rejections = new ArrayList<>();

  /** The messages that wait for each sender's limited uplink, by the sender's name. */
  private final Map<String, List<Written>> queued = new HashMap<>();

  /** The most recently written message, held until it is known whether it has to wait. */
  private @Nullable Written written;

  /** The most recently transmitted message, held until its arrival time is known. */
  private @Nullable Written transmitted;

  private boolean isLost;
  private long last;

  private record Route(String from, String to) {}

  /** The sender is identified by its PKI-ID as text, just as in rejection events. */
  private record Arrival(String from, String to, Envelope.Key message) {}

  private record Written(long id, SentMessage message, PkiId to) {
    boolean is(String from, String receiver, Envelope envelope) {
      return message.sender().name().equals(from)
          && message.receiver().equals(receiver)
          && message.envelope().equals(envelope);
    }
  }

  private record InFlight(long id, String from, Envelope envelope) {}

  /**
   * Creates a listener that reports a simulation's messages to the given observer, which must
   * observe the same simulation.
   */
  public MessageObserver(Simulation simulation, SimulationObserver observer) {
    this.simulation = simulation;
    this.observer = observer;
    this.text = new MessageText(simulation);
  }

  @Override
  public void sent(SentMessage message) {
    complete();
    PkiId to = simulation.find(message.receiver()).map(SimulatedNode::pkiId).orElse(PkiId.NONE);
    written = new Written(++last, message, to);
  }

  @Override
  public void transmitted(String from, String to, Envelope envelope) {
    if (written != null && written.is(from, to, envelope)) {
      transmitted = written;
      written = null;
      return;
    }
    complete();
    List<Written> waiting = queued.getOrDefault(from, List.of());
    for (int i = 0; i < waiting.size(); i++) {
      if (waiting.get(i).is(from, to, envelope)) {
        transmitted = waiting.remove(i);
        return;
      }
    }
  }

  /** Marks the message that was just transmitted as lost in transit. */
  public void lost() {
    isLost = true;
  }

  @Override
  public void departed(Transit transit, Duration latency) {
    double arrival = now() + latency.toNanos() / NANOS_PER_MILLI;
    arrivals.merge(new Route(transit.from(), transit.to()), arrival, Math::max);
    complete();
  }

  /** Reports the messages that are being held. */
  private void complete() {
    if (transmitted != null) {
      reportSent(transmitted);
    }
    if (written != null) {
      reportQueued(written);
    }
    transmitted = null;
    written = null;
    isLost = false;
  }

  /** If the message travels together with an earlier one, both have the same arrival time. */
  private void reportSent(Written sent) {
    SentMessage message = sent.message();
    observer.add(
        message.sender().pkiId(),
        new Observation.Sent(
            sent.id(),
            sent.to(),
            arrivals.getOrDefault(new Route(message.sender().name(), message.receiver()), now()),
            isLost,
            text.kind(message.content()),
            text.fields(message.message().message())));
    if (!isLost) {
      inFlight
          .computeIfAbsent(message.receiver(), _ -> new ArrayList<>())
          .add(new InFlight(sent.id(), message.sender().pkiId().toString(), message.envelope()));
    }
  }

  private void reportQueued(Written waiting) {
    SentMessage message = waiting.message();
    queued.computeIfAbsent(message.sender().name(), _ -> new ArrayList<>()).add(waiting);
    observer.add(
        message.sender().pkiId(),
        new Observation.Queued(
            waiting.id(),
            waiting.to(),
            text.kind(message.content()),
            text.fields(message.message().message())));
  }

  private double now() {
    return simulation.elapsed().toNanos() / NANOS_PER_MILLI;
  }

  /**
   * Records the arrival of a message. By then, all earlier messages from the same peer have either
   * arrived or been lost when their link closed.
   */
  @Override
  public void received(SimulatedNode node, Envelope envelope) {
    complete();
    List<InFlight> messages = inFlight.getOrDefault(node.name(), List.of());
    messages.stream()
        .filter(message -> message.envelope().equals(envelope))
        .findFirst()
        .ifPresent(message -> {
          messages.removeIf(
              other -> other.id() <= message.id() && other.from().equals(message.from()));
          received.put(new Arrival(message.from(), node.name(), envelope.key()), message.id());
        });
  }

  /** Notes a rejection, or forgets the messages that were waiting for a link that has closed. */
  @Override
  public void emitted(SimulatedNode node, GossipEvent event) {
    if (event instanceof GossipEvent.Rejected rejected) {
      rejections.add(rejected);
    } else if (event instanceof GossipEvent.LinkClosed closed && queued.containsKey(node.name())) {
      queued.get(node.name()).removeIf(waiting -> waiting.to().equals(closed.peer()));
    }
  }

  /**
   * Attributes a step's rejections to the message that the step has handled. Other messages from
   * the same peer may have arrived while that message was being verified.
   */
  @Override
  public void stepped(SimulatedNode node, Input input) {
    complete();
    for (GossipEvent.Rejected rejected : rejections) {
      messageOf(input)
          .map(message -> received.remove(new Arrival(rejected.source(), node.name(), message)))
          .map(id -> new Observation.Refused(id, rejected.reason(), rejected.detail()))
          .ifPresent(refused -> observer.add(node.pkiId(), refused));
    }
    rejections.clear();
  }

  private static Optional<Envelope.Key> messageOf(Input input) {
    return switch (input) {
      case Input.Received(_, Decoded.Value<SignedMessage>(var message), _) ->
          Optional.of(message.envelope().key());
      case Input.MessageVerified(var completed) -> Optional.of(completed.key().envelope());
      case Input.BlockVerified(var completed) -> Optional.of(completed.key().envelope());
      default -> Optional.empty();
    };
  }

  @Override
  public void stopped(SimulatedNode node) {
    inFlight.remove(node.name());
    queued.remove(node.name());
  }
}
