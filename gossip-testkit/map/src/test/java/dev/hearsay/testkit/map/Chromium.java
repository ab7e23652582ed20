// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.hearsay.fixtures.process.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One page in a headless Chromium, driven with the DevTools protocol. The browser can reach this
 * machine only.
 */
public final class Chromium implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String ADDRESS = "DevTools listening on ";
  private static final List<String> NAMES =
      List.of("chromium", "chromium-browser", "google-chrome", "chrome");

  /** Without them, a key does not do what the browser itself does at it. */
  private static final Map<String, Integer> KEY_CODES =
      Map.ofEntries(
          Map.entry("Tab", 9),
          Map.entry("Enter", 13),
          Map.entry("Escape", 27),
          Map.entry(" ", 32),
          Map.entry("PageUp", 33),
          Map.entry("PageDown", 34),
          Map.entry("End", 35),
          Map.entry("Home", 36),
          Map.entry("ArrowLeft", 37),
          Map.entry("ArrowUp", 38),
          Map.entry("ArrowRight", 39),
          Map.entry("ArrowDown", 40));

  private static final String SHIFT = "Shift+";
  private static final int SHIFT_MODIFIER = 8;

  private final ChildProcess process;
  private final Path profile;
  private final HttpClient client = HttpClient.newHttpClient();
  private final Connection connection = new Connection();
  private final WebSocket socket;
  private final AtomicInteger lastCall = new AtomicInteger();
  private String session = "";

  /** The browser's program, if there is one on the path. */
  public static Optional<Path> program() {
    return NAMES.stream()
        .flatMap(name -> path().map(folder -> folder.resolve(name)))
        .filter(Files::isExecutable)
        .findFirst();
  }

  private static Stream<Path> path() {
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .map(Path::of);
  }

  public Chromium() throws IOException {
    profile = Files.createTempDirectory("chromium");
    process =
        ChildProcess.of(
                program().orElseThrow().toString(),
                "--headless=new",
                "--no-sandbox",
                "--disable-dev-shm-usage",
                "--disable-gpu",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--no-first-run",
                "--no-proxy-server",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--remote-debugging-port=0",
                "--user-data-dir=" + profile,
                "about:blank")
            .start();
    socket = client.newWebSocketBuilder().buildAsync(debuggingAddress(), connection).join();
    Object target = call("Target.createTarget", Map.of("url", "about:blank")).get("targetId");
    Map<String, Object> attached =
        call("Target.attachToTarget", Map.of("targetId", target, "flatten", true));
    session = String.valueOf(attached.get("sessionId"));
    call("Page.enable", Map.of());
    call("Runtime.enable", Map.of());
    call("Network.enable", Map.of());
    call("Log.enable", Map.of());
    // Otherwise, the page loses the focus when Tab moves past its last control.
    call("Emulation.setFocusEmulationEnabled", Map.of("enabled", true));
    resize(1280, 800);
  }

  /** Waits until the browser has printed its address. */
  private URI debuggingAddress() {
    process.awaitOutput(ADDRESS);
    String line =
        process.output().lines().filter(each -> each.startsWith(ADDRESS)).findFirst().orElseThrow();
    return URI.create(line.substring(ADDRESS.length()));
  }

  // ---- the protocol

  private Map<String, Object> call(String method, Map<String, Object> parameters) {
    int id = lastCall.incrementAndGet();
    CompletableFuture<Map<String, Object>> answer = new CompletableFuture<>();
    connection.answers.put(id, answer);
    Map<String, Object> request =
        session.isEmpty()
            ? Map.of("id", id, "method", method, "params", parameters)
            : Map.of("id", id, "method", method, "params", parameters, "sessionId", session);
    socket.sendText(json(request), true).join();
    return answer.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  private static String json(Object value) {
    try {
      return JSON.std.asString(value);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static final class Connection implements WebSocket.Listener {
    final Map<Integer, CompletableFuture<Map<String, Object>>> answers = new ConcurrentHashMap<>();
    final ConcurrentLinkedQueue<Map<String, Object>> events = new ConcurrentLinkedQueue<>();
    private final StringBuilder text = new StringBuilder();

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
      text.append(part);
      if (last) {
        accept(text.toString());
        text.setLength(0);
      }
      from.request(1);
      return null;
    }

    private void accept(String message) {
      Map<String, Object> fields;
      try {
        fields = JSON.std.mapFrom(message);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      if (fields.get("id") instanceof Integer id) {
        CompletableFuture<Map<String, Object>> answer =
            Objects.requireNonNull(answers.remove(id), message);
        if (fields.containsKey("error")) {
          answer.completeExceptionally(new IllegalStateException(message));
        } else {
          answer.complete(object(fields.get("result")));
        }
      } else {
        events.add(fields);
      }
    }
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> object(@Nullable Object value) {
    return value == null ? Map.of() : (Map<String, Object>) value;
  }

  private Stream<Map<String, Object>> events(String method) {
    return connection.events.stream()
        .filter(event -> method.equals(event.get("method")))
        .map(event -> object(event.get("params")));
  }

  // ---- what tests do

  /**
   * Loads a page, and once more if the request for a script has failed: a browser repeats none, and
   * may give all up when an interface of the machine comes or goes, as with the containers of other
   * tests.
   */
  public void open(URI address) {
    load("Page.navigate", Map.of("url", address.toString()));
    List<String> failures = failuresOfScripts();
    if (!failures.isEmpty()) {
      System.err.println(address + " is loaded again after " + failures);
      load("Page.reload", Map.of());
      assertThat(failuresOfScripts()).as("failed requests for scripts").isEmpty();
    }
  }

  private List<String> failuresOfScripts() {
    return events("Network.loadingFailed")
        .filter(failure -> "Script".equals(failure.get("type")))
        .map(failure -> String.valueOf(failure.get("errorText")))
        .toList();
  }

  private void load(String method, Map<String, Object> parameters) {
    connection.events.clear();
    call(method, parameters);
    await().atMost(TIMEOUT).until(() -> events("Page.loadEventFired").findAny().isPresent());
  }

  /** The value of an expression, or what its promise resolves to. */
  public @Nullable Object evaluate(String expression) {
    Map<String, Object> answer =
        call(
            "Runtime.evaluate",
            Map.of("expression", expression, "awaitPromise", true, "returnByValue", true));
    assertThat(answer).as(expression).doesNotContainKey("exceptionDetails");
    return object(answer.get("result")).get("value");
  }

  /** The text of the element with this ID. */
  public String text(String id) {
    return String.valueOf(evaluate("document.getElementById('" + id + "').innerText"));
  }

  /** Waits until the text of an element contains this. */
  public void awaitText(String id, String text) {
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(text(id)).as("#" + id).contains(text));
  }

  /**
   * Presses a key in the element that has the focus, with the browser's default action.
   *
   * @param keys a value of {@code KeyboardEvent.key}, such as {@code "Enter"} or {@code " "},
   *     optionally after {@code Shift+}
   */
  public void press(String keys) {
    boolean shift = keys.startsWith(SHIFT);
    String key = shift ? keys.substring(SHIFT.length()) : keys;
    String text = key.equals("Enter") ? "\r" : key.length() == 1 ? key : "";
    for (String type : List.of("keyDown", "keyUp")) {
      call(
          "Input.dispatchKeyEvent",
          Map.of(
              "type",
              type,
              "key",
              key,
              "code",
              key.equals(" ") ? "Space" : key,
              "windowsVirtualKeyCode",
              KEY_CODES.getOrDefault(key, 0),
              "modifiers",
              shift ? SHIFT_MODIFIER : 0,
              "text",
              text));
    }
  }

  public void resize(int width, int height) {
    call(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  /** What the user prefers, such as {@code prefers-color-scheme: dark}. */
  public void prefer(String feature, String value) {
    call(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", feature, "value", value))));
  }

  /** Counts from now on how often the page draws. */
  public void countFrames() {
    evaluate(
        """
        {
          const request = window.requestAnimationFrame.bind(window);
          window.frameCount = 0;
          window.requestAnimationFrame = (draw) => {
            window.frameCount++;
            return request(draw);
          };
        }
        """);
  }

  public int frames() {
    return (Integer) Objects.requireNonNull(evaluate("window.frameCount"));
  }

  public byte[] screenshot() {
    Object data = call("Page.captureScreenshot", Map.of()).get("data");
    return Base64.getDecoder().decode((String) data);
  }

  /** The addresses of all that was loaded since the page was opened. */
  public List<String> loaded() {
    return events("Network.requestWillBeSent")
        .map(event -> (String) object(event.get("request")).get("url"))
        .toList();
  }

  /** The exceptions that nobody caught since the page was opened. */
  public List<Object> exceptions() {
    return events("Runtime.exceptionThrown").map(event -> event.get("exceptionDetails")).toList();
  }

  /**
   * What the browser complained about since the page was opened, such as a file that is missing.
   */
  public List<String> complaints() {
    return events("Log.entryAdded")
        .map(event -> object(event.get("entry")))
        .filter(entry -> "error".equals(entry.get("level")))
        .map(entry -> entry.get("text") + " " + entry.get("url"))
        .toList();
  }

  @Override
  public void close() throws IOException {
    call("Browser.close", Map.of());
    try (process) {
      process.awaitExit();
    }
    // HttpClient.close() can wait forever for a WebSocket that the browser did not close.
    socket.abort();
    client.shutdownNow();
    try (Stream<Path> files = Files.walk(profile)) {
      files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
    }
  }
}
