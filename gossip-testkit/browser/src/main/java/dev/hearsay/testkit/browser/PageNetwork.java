// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser;

import dev.hearsay.http.map.Observation;
import dev.hearsay.http.map.ObservationJson;
import dev.hearsay.testkit.map.MessageObserver;
import dev.hearsay.testkit.map.SimulationObserver;
import dev.hearsay.testkit.scenario.InteractiveNetwork;
import dev.hearsay.testkit.scenario.Script;
import dev.hearsay.wire.ProtobufCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The network of a page, as its scripts see it: objects go to them as JSON. */
final class PageNetwork {
  private static final double NANOS_PER_MILLI = 1e6;

  private final InteractiveNetwork network;
  private final ObservationJson json;
  private final List<Object> events = new ArrayList<>();

  /**
   * A network whose nodes have just started.
   *
   * @param script as in {@link Script#parse}
   * @throws IllegalArgumentException with one line, if the script cannot be read
   */
  PageNetwork(String script) {
    network = new InteractiveNetwork(Script.parse(script), new ProtobufCodec());
    json = new ObservationJson(Object::toString);
    SimulationObserver observer = new SimulationObserver(network.simulation(), this::add);
    MessageObserver messages = new MessageObserver(network.simulation(), observer);
    network.simulation().listen(observer);
    network.simulation().listen(messages);
    network.onLoss(messages::lost);
    network.start();
  }

  private void add(Observation observation) {
    events.add(json.of(observation));
  }

  /**
   * Lets time pass.
   *
   * @throws IllegalArgumentException with one line, if a step of the script is impossible
   */
  void run(double millis) {
    network.run(Duration.ofNanos((long) (millis * NANOS_PER_MILLI)));
  }

  /**
   * Does something: see {@link InteractiveNetwork}.
   *
   * @throws IllegalArgumentException with one line, if it is impossible
   */
  void act(String action, String value) {
    network.act(action, value);
  }

  /** What has happened since the last call: a list of events as the live map gets them. */
  String events() {
    String text = JsonText.of(events);
    events.clear();
    return text;
  }

  /** The state of the network that is no event. */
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
