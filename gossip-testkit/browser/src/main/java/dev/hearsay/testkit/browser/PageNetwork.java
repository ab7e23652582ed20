// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser;

import dev.hearsay.http.map.Observation;
import dev.hearsay.http.map.ObservationJson;
import dev.hearsay.testkit.map.MessageObserver;
import dev.hearsay.testkit.map.SimulationObserver;
import dev.hearsay.testkit.map.TimeoutObserver;
import dev.hearsay.testkit.scenario.InteractiveNetwork;
import dev.hearsay.testkit.scenario.Script;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The simulated network in a web page, as seen by the page's JavaScript code. Objects are passed to
 * that code as JSON.
 */
final class PageNetwork {
  private static final double NANOS_PER_MILLI = 1e6;

  private final InteractiveNetwork network;
  private final ObservationJson json;
  private final List<Object> events = new ArrayList<>();

  /**
   * Creates a network and starts its nodes.
   *
   * @param script the script, in the format of {@link Script#parse}
   * @throws IllegalArgumentException with a one-line message if the script cannot be parsed
   */
  PageNetwork(String script) {
    network = new InteractiveNetwork(Script.parse(script), new ProtobufCodec());
    json = new ObservationJson(Object::toString);
    SimulationObserver observer = new SimulationObserver(network.simulation(), this::add);
    MessageObserver messages = new MessageObserver(network.simulation(), observer);
    network.simulation().listen(observer);
    network.simulation().listen(messages);
    network.simulation().listen(new TimeoutObserver(observer));
    network.onLoss(messages::lost);
    network.start();
  }

  private void add(Observation observation) {
    events.add(json.of(observation));
  }

  /**
   * Advances virtual time.
   *
   * @throws IllegalArgumentException with a one-line message if a script step cannot be performed
   */
  void run(double millis) {
    network.run(Duration.ofNanos((long) (millis * NANOS_PER_MILLI)));
  }

  /**
   * Performs an action. See {@link InteractiveNetwork}.
   *
   * @throws IllegalArgumentException with a one-line message if the action cannot be performed
   */
  void act(String action, String value) {
    network.act(action, value);
  }

  /** Returns the events since the last call, as a list in the live map's format. */
  String events() {
    String text = JsonText.of(events);
    events.clear();
    return text;
  }

  /** Returns the network state that is not conveyed by events. */
  String state() {
    Map<String, Object> state = new LinkedHashMap<>();
    state.put("millis", network.simulation().elapsed().toNanos() / NANOS_PER_MILLI);
    state.put("script", network.script().toString());
    state.put("planned", network.planned());
    state.put("settings", network.settings());
    state.put("cutOff", List.copyOf(network.cutOff()));
    state.put("trace", network.simulation().traceHash());
    return JsonText.of(state);
  }
}
