// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.browser;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSExport;

/**
 * The API that the page's scripts call through the global object {@code nodes}. This class holds
 * one network at a time. Methods that change the network return an empty string on success, or a
 * one-line error message on failure.
 */
public final class Nodes {
  private static final AtomicReference<@Nullable PageNetwork> NETWORK = new AtomicReference<>();

  private Nodes() {}

  /** Does nothing. The TeaVM compiler requires a main method. */
  public static void main(String[] args) {}

  /** Starts a new network with the script from a URL. */
  @JSExport
  public static String open(String script) {
    return attempt(() -> NETWORK.set(new PageNetwork(script)));
  }

  /** Advances virtual time. */
  @JSExport
  public static String run(double millis) {
    return attempt(() -> network().run(millis));
  }

  /** Performs an action or changes a setting. */
  @JSExport
  public static String act(String action, String value) {
    return attempt(() -> network().act(action, value));
  }

  private static PageNetwork network() {
    return Objects.requireNonNull(NETWORK.get(), "open a network first");
  }

  private static String attempt(Runnable action) {
    try {
      action.run();
      return "";
    } catch (IllegalArgumentException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /** Returns the events since the last call, as JSON. */
  @JSExport
  public static String events() {
    return network().events();
  }

  /** Returns the time, the settings, the script so far and the trace hash, as JSON. */
  @JSExport
  public static String state() {
    return network().state();
  }
}
