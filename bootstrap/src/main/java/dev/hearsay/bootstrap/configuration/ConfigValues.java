// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.cli.support.GoDuration;
import dev.hearsay.cli.support.HomeDirectory;
import dev.hearsay.domain.limit.PrintableText;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The values in a configuration file, with environment variable overrides, looked up by {@link
 * Key}. For example, {@code CORE_PEER_GOSSIP_BOOTSTRAP} overrides {@code peer.gossip.bootstrap}. As
 * in Fabric, an empty variable is treated as unset.
 */
final class ConfigValues {
  /** Limits how much memory a value parser allocates, for example for a list of endpoints. */
  private static final int MAX_VALUE_LENGTH = 64 << 10;

  private final Path file;
  private final HomeDirectory home;
  private final KeyCatalog catalog = KeyCatalog.ofFabric();
  private final Map<String, ConfigEntry> entries = new LinkedHashMap<>();

  /** The keys and environment variables that are not in the catalog. */
  private final List<String> ignored = new ArrayList<>();

  /**
   * Reads {@code file} and applies the overrides in {@code environment}.
   *
   * @throws SetupException if the file cannot be read or has conflicting values for a key, or if
   *     any keys are misspelled or misplaced; the message lists each such key with the most similar
   *     known key
   */
  static ConfigValues load(Path file, Map<String, String> environment) {
    return new ConfigValues(file, YamlFile.read(file), environment);
  }

  /** Creates an instance like {@link #load} does, but from a file that has already been read. */
  ConfigValues(Path file, YamlFile yaml, Map<String, String> environment) {
    this.file = file;
    this.home = new HomeDirectory(environment);
    List<KeyCatalog.Unknown> unknownKeys = new ArrayList<>();
    for (ConfigEntry entry : yaml.entries()) {
      catalog.find(entry.name()).ifPresent(key -> add(key, entry));
      catalog.unknown(entry.name()).filter(_ -> !entry.isEmpty()).ifPresent(unknownKeys::add);
    }
    for (Key<?> key : catalog.all()) {
      String value = environment.getOrDefault(key.variable(), "");
      if (!value.isEmpty()) {
        entries.put(key.folded(), new ConfigEntry(ConfigEntry.ENVIRONMENT, key.variable(), value));
      }
    }

    List<KeyCatalog.Unknown> unknownVariables =
        environment.keySet().stream()
            .filter(name -> name.startsWith(Key.PREFIX))
            .sorted()
            .flatMap(name -> catalog.unknownVariable(name).stream())
            .toList();
    List<String> errors = new ArrayList<>();
    errors.addAll(misspelled(file + ": unknown key", unknownKeys));
    errors.addAll(misspelled(ConfigEntry.ENVIRONMENT + ": unknown variable", unknownVariables));
    if (!errors.isEmpty()) {
      throw new SetupException(String.join("; ", errors));
    }
    ignored.addAll(yaml.anchorHolders());
    unknownKeys.forEach(key -> ignored.add(key.name()));
    unknownVariables.forEach(variable -> ignored.add(variable.name()));
  }

  /** Adds an entry of the file, which may spell the same key in several ways. */
  private void add(Key<?> key, ConfigEntry entry) {
    ConfigEntry earlier = entries.get(key.folded());
    if (earlier == null || earlier.isEmpty()) {
      entries.put(key.folded(), entry);
    } else if (key.used() && !entry.isEmpty() && !parse(key, earlier).equals(parse(key, entry))) {
      throw new SetupException(
          "%s: %s is set twice, to different values; remove one".formatted(file, key.path()));
    }
  }

  private static List<String> misspelled(String what, List<KeyCatalog.Unknown> unknown) {
    return unknown.stream()
        .filter(KeyCatalog.Unknown::misspelled)
        .map(name -> "%s %s, the closest match is %s".formatted(what, name.name(), name.nearest()))
        .toList();
  }

  /**
   * Returns the value of {@code key}, or its default.
   *
   * @throws SetupException if the value is malformed
   */
  <T> T get(Key<T> key) {
    return find(key).orElse(key.fallback());
  }

  /**
   * Returns the value of {@code key}, or empty if the default applies.
   *
   * @throws SetupException if the value is malformed
   */
  <T> Optional<T> find(Key<T> key) {
    return entry(key).map(entry -> parse(key, entry)).filter(value -> !key.meansDefault(value));
  }

  /**
   * Returns whether a switch is on.
   *
   * @throws SetupException if the value is neither on nor off
   */
  boolean isOn(Key<String> key) {
    return switch (get(key)) {
      case "on" -> true;
      case "off" -> false;
      default -> throw invalid(key, "neither on nor off", "use on or off");
    };
  }

  /** Returns whether {@code key} is set by an environment variable. */
  boolean isVariable(Key<?> key) {
    return entry(key).filter(ConfigEntry::isVariable).isPresent();
  }

  /** Returns whether a key has its default value, even if Fabric's sample file spells it out. */
  boolean hasDefault(Key<?> key) {
    return get(key).equals(key.fallback());
  }

  /** Says for an error message what a duration is, under the name by which it was set. */
  String describe(Key<Duration> key) {
    return "%s is %s"
        .formatted(
            entry(key).map(ConfigEntry::name).orElse(key.path()), GoDuration.format(get(key)));
  }

  /** Returns the first configured key without which {@code reader} accepts the values. */
  Optional<Key<?>> keyThatFails(Consumer<ConfigValues> reader) {
    return catalog.all().stream()
        .filter(key -> entry(key).isPresent() && isAcceptedWithout(key, reader))
        .findFirst();
  }

  private boolean isAcceptedWithout(Key<?> key, Consumer<ConfigValues> reader) {
    ConfigEntry removed = entries.remove(key.folded());
    try {
      reader.accept(this);
      return true;
    } catch (IllegalArgumentException | ArithmeticException | SetupException refused) {
      return false;
    } finally {
      entries.put(key.folded(), removed);
    }
  }

  private static <T> T parse(Key<T> key, ConfigEntry entry) {
    if (entry.raw().toString().length() > MAX_VALUE_LENGTH) {
      throw new SetupException(
          "%s: %s has more than %s characters; shorten it"
              .formatted(entry.source(), entry.name(), MAX_VALUE_LENGTH));
    }
    if (entry.raw() instanceof List<?> list && list.stream().anyMatch(Objects::isNull)) {
      throw new SetupException(
          "%s: %s has an empty element; remove it".formatted(entry.source(), entry.name()));
    }
    return switch (key.parser().parse(entry.raw())) {
      case ValueParser.Result.Valid<T>(T value) -> value;
      case ValueParser.Result.Invalid<T>(String reason, String remedy) ->
          throw entry.invalid(reason, remedy);
    };
  }

  /**
   * Returns the path that {@code key} specifies, resolved against the configuration file's
   * directory. Returns empty if the key does not specify a path.
   *
   * @throws SetupException if the value is malformed
   */
  Optional<Path> path(Key<String> key) {
    return Optional.of(get(key)).filter(text -> !text.isEmpty()).map(this::resolve);
  }

  /** Resolves a path against the configuration file's directory or the {@link HomeDirectory}. */
  Path resolve(String text) {
    Path folder = Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(Path.of("/"));
    try {
      return home.resolve(folder, text).normalize();
    } catch (InvalidPathException e) {
      throw new SetupException(
          "%s: '%s' is not a valid path; %s"
              .formatted(file, PrintableText.name(text), YamlFile.BACKSLASH_ADVICE),
          e);
    }
  }

  /**
   * Returns the PEM file that {@code key} specifies, or empty if the key does not specify one.
   *
   * @throws SetupException if the file does not exist or cannot be read
   */
  Optional<Path> pemFile(Key<String> key) {
    return path(key).map(path -> readable(key, path));
  }

  /** Works like {@link #pemFile}, but for a list of files. */
  List<Path> pemFiles(Key<List<String>> key) {
    return get(key).stream().map(name -> readable(key, resolve(name))).toList();
  }

  private Path readable(Key<?> key, Path path) {
    if (!Files.isRegularFile(path)) {
      throw invalid(
          key,
          "no such file: " + path,
          "specify an existing PEM file, relative to the configuration file");
    }
    if (!Files.isReadable(path)) {
      throw invalid(key, path + " cannot be read", "give this user permission to read it");
    }
    return path;
  }

  /**
   * Creates an exception that reports a problem with the configured or default value of {@code
   * key}.
   */
  SetupException invalid(Key<?> key, String reason, String remedy) {
    return entry(key)
        .orElseGet(() -> new ConfigEntry(file.toString(), key.path(), key.fallback()))
        .invalid(reason, remedy);
  }

  /** Returns the error for a key that has no default. */
  SetupException missing(Key<?> key, String remedy) {
    return new SetupException("%s: %s is not set; %s".formatted(file, key.path(), remedy));
  }

  /**
   * Returns the configured keys that this version ignores, spelled as they are in the
   * configuration. Keys in the catalog come first, in catalog order.
   */
  List<String> unused() {
    Stream<String> known =
        catalog.all().stream()
            .filter(key -> !key.used())
            .flatMap(key -> entry(key).stream())
            .map(ConfigEntry::name);
    return Stream.concat(known, ignored.stream()).toList();
  }

  private Optional<ConfigEntry> entry(Key<?> key) {
    return Optional.ofNullable(entries.get(key.folded()));
  }
}
