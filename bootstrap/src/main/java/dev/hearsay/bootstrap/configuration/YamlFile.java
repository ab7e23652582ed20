// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.crypto.msp.BoundedYaml;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.der.BoundedFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * The values in a YAML file, each with the dotted path of its key. A dotted key therefore equals
 * the nested keys that it spells. Keys without a value are treated as absent.
 */
final class YamlFile {
  static final String BACKSLASH_ADVICE =
      "a backslash starts an escape sequence within double quotes, so put a Windows path in single"
          + " quotes";

  private static final int MAX_BYTES = 1 << 20;

  /** A section with a longer path is kept as one value. No known key is half as long. */
  private static final int MAX_PATH = 200;

  /**
   * Matches a typographic space or quotation mark in the indentation or at the start of a value.
   * YAML would treat such a character as ordinary text. These characters are common in text copied
   * from a web page.
   */
  private static final Pattern TYPOGRAPHIC =
      Pattern.compile(
          "(?m)^(?:[ \\t-]*[\\w.]+:)?["
              + " \\t-]*([\\u00a0\\u2007\\u200b\\u202f\\u2060\\u3000\\u2018-\\u201f\\ufeff])");

  private final String source;
  private final List<ConfigEntry> entries = new ArrayList<>();
  private final Set<String> anchorHolders = new LinkedHashSet<>();

  private YamlFile(String source) {
    this.source = source;
  }

  /**
   * Reads {@code file}.
   *
   * @throws SetupException if the file cannot be read, exceeds 1 MiB or the limits of {@link
   *     BoundedYaml}, or is not a YAML document with sections
   */
  static YamlFile read(Path file) {
    return read(file, bytes(file));
  }

  /** Works like {@link #read(Path)}, for a file whose content has already been read. */
  static YamlFile read(Path file, byte[] content) {
    YamlFile yaml = new YamlFile(file.toString());
    switch (yaml.parse(content)) {
      case null -> throw yaml.error("the file is empty; begin with a 'peer:' section", null);
      case Map<?, ?> top -> yaml.addTop(top);
      case Object other -> throw yaml.error("there are no sections; begin with 'peer:'", null);
    }
    return yaml;
  }

  /** Returns the values in file order, except for those of {@link #anchorHolders}. */
  List<ConfigEntry> entries() {
    return List.copyOf(entries);
  }

  /**
   * Returns the top-level keys that are outside the known sections and define an anchor. Such a key
   * may have any name, because its values take effect only through aliases.
   */
  List<String> anchorHolders() {
    return List.copyOf(anchorHolders);
  }

  private static byte[] bytes(Path file) {
    try {
      return BoundedFile.read(file, MAX_BYTES)
          .map(Bytes::toArray)
          .orElseThrow(() ->
              new SetupException(
                  file
                      + ": larger than 1 MiB; specify a file in the format of Fabric's core.yaml"));
    } catch (NoSuchFileException e) {
      throw new SetupException(file + ": no such file; specify one with --config", e);
    } catch (IOException e) {
      throw new SetupException(
          file + ": cannot be read (" + e.getMessage() + "); check the file and its permissions",
          e);
    }
  }

  /** Parses UTF-8, or UTF-16 with a byte-order mark. */
  private @Nullable Object parse(byte[] file) {
    String text = decode(file);
    rejectTypographic(text);
    try {
      return BoundedYaml.load(text, anchorHolders::add);
    } catch (MarkedYamlEngineException e) {
      String where =
          e.getProblemMark().map(mark -> "line " + (mark.getLine() + 1) + ": ").orElse("");
      String advice = e.getProblem().contains("escape") ? BACKSLASH_ADVICE : "correct the YAML";
      throw error(where + e.getProblem() + "; " + advice, e);
    } catch (YamlEngineException e) {
      throw error(e.getMessage() + "; correct the YAML", e);
    }
  }

  private String decode(byte[] file) {
    try (Reader reader = new YamlUnicodeReader(new ByteArrayInputStream(file))) {
      StringWriter text = new StringWriter();
      reader.transferTo(text);
      return text.toString();
    } catch (IOException e) {
      throw error("not UTF-8 text; save it as UTF-8", e);
    }
  }

  private void rejectTypographic(String text) {
    Matcher found = TYPOGRAPHIC.matcher(text);
    if (found.find()) {
      long line = 1 + text.substring(0, found.start(1)).chars().filter(c -> c == '\n').count();
      String name = ValueParser.nameOf(text.charAt(found.start(1)));
      throw error(
          "line %s: a %s, which YAML treats as a letter; replace it with the ASCII equivalent"
              .formatted(line, name),
          null);
    }
  }

  private void addTop(Map<?, ?> top) {
    anchorHolders.removeIf(key -> !top.containsKey(key) || KeyCatalog.isInKnownSection(key));
    top.forEach((name, value) -> {
      if (!anchorHolders.contains(String.valueOf(name))) {
        add(String.valueOf(name), value);
      }
    });
  }

  private void add(String path, @Nullable Object value) {
    switch (value) {
      case null -> {}
      case Map<?, ?> section when path.length() <= MAX_PATH ->
          section.forEach((name, below) -> add(path + "." + name, below));
      case Object raw -> entries.add(new ConfigEntry(source, path, raw));
    }
  }

  private SetupException error(String text, @Nullable Throwable cause) {
    String line = source + ": " + text;
    return cause == null ? new SetupException(line) : new SetupException(line, cause);
  }
}
