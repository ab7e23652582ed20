// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.testkit.examples.ed25519.Ed25519Roles.Unit;
import dev.hearsay.testkit.examples.pem.PemReader;
import dev.hearsay.testkit.examples.pem.UnusableMaterialException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A reader for the {@code config.yaml} of an MSP directory, which defines organizational units. The
 * file's keys are unambiguous, so this reader scans for entries and ignores their nesting. It
 * rejects anything else, because skipping a rule would admit too many members.
 */
final class ConfigYaml {

  private static final Pattern COMMENT = Pattern.compile("(?<!\\S)#.*+");

  /** Matches what separates entries in block and flow style, and the markers of a document. */
  private static final Pattern PUNCTUATION = Pattern.compile("[\\s,{}\\[\\].-]*+");

  /** Matches a key, and optionally an anchor and a scalar value that is not the next key. */
  private static final Pattern ENTRY =
      Pattern.compile(
          "^[\"']?+(?<key>\\w++)[\"']?+ *+:\\s*+(?:&(?<anchor>[\\w-]++)\\s++)?+"
              + "(?:(?<value>\"[^\"]*+\"|'[^']*+'|(?:[^\\r\\n,{}\\[\\]:]|:(?!\\s))++)(?! *+:))?+");

  private static final Map<String, Role> ROLES =
      Map.of(
          "ClientOUIdentifier", Role.CLIENT,
          "PeerOUIdentifier", Role.PEER,
          "AdminOUIdentifier", Role.ADMIN,
          "OrdererOUIdentifier", Role.ORDERER);

  private static final String CERTIFICATE = "Certificate";
  private static final String NAME = "OrganizationalUnitIdentifier";
  private static final Set<String> TRUE = Set.of("true", "yes", "y", "on");

  private ConfigYaml() {}

  /** Returns the rules of an MSP directory. Without the file, every certificate is admitted. */
  static Ed25519Roles read(Path mspFolder) {
    boolean enabled = false;
    Map<Role, Map<String, String>> roles = new EnumMap<>(Role.class);
    List<Map<String, String>> required = new ArrayList<>();
    String section = "";
    for (Map.Entry<String, String> entry : entries(mspFolder.resolve("config.yaml"))) {
      String key = entry.getKey();
      if (key.equals("Enable")) {
        enabled = TRUE.contains(entry.getValue().toLowerCase(Locale.ROOT));
      } else if (!key.equals(CERTIFICATE) && !key.equals(NAME)) {
        section = entry.getValue().isEmpty() ? key : section;
      } else if (ROLES.containsKey(section)) {
        roles
            .computeIfAbsent(ROLES.get(section), first -> new HashMap<>())
            .put(key, entry.getValue());
      } else if (section.equals("OrganizationalUnitIdentifiers")) {
        if (required.isEmpty() || required.getLast().containsKey(key)) {
          required.add(new HashMap<>());
        }
        required.getLast().put(key, entry.getValue());
      }
    }
    Map<Role, Unit> nodeOus = new EnumMap<>(Role.class);
    if (enabled) {
      roles.forEach((role, entries) -> {
        // As in Fabric, any CA may assign a role whose certificate file is missing.
        if (!Files.isRegularFile(mspFolder.resolve(entries.getOrDefault(CERTIFICATE, "")))) {
          entries.remove(CERTIFICATE);
        }
        nodeOus.put(role, unit(mspFolder, entries));
      });
    }
    return new Ed25519Roles(
        List.of(), nodeOus, required.stream().map(entries -> unit(mspFolder, entries)).toList());
  }

  private static Unit unit(Path mspFolder, Map<String, String> entries) {
    String certificate = entries.getOrDefault(CERTIFICATE, "");
    return new Unit(
        entries.getOrDefault(NAME, ""),
        certificate.isEmpty() ? List.of() : PemReader.certificates(mspFolder.resolve(certificate)));
  }

  /** Returns the keys in order, each with its scalar value or an empty string. */
  private static List<Map.Entry<String, String>> entries(Path file) {
    String text = Files.exists(file) ? COMMENT.matcher(textOf(file)).replaceAll("") : "";
    List<Map.Entry<String, String>> entries = new ArrayList<>();
    Map<String, String> anchors = new HashMap<>();
    Matcher entry = ENTRY.matcher(text);
    for (int at = skipPunctuation(text, 0);
        at < text.length();
        at = skipPunctuation(text, entry.end())) {
      String value = entry.region(at, text.length()).lookingAt() ? valueOf(entry, anchors) : null;
      if (value == null) {
        throw new UnusableMaterialException(
            "%s cannot be read at line %s: write each entry as 'key: value'"
                .formatted(file, text.substring(0, at + 1).lines().count()));
      }
      entries.add(Map.entry(entry.group("key"), value));
    }
    return entries;
  }

  private static String textOf(Path file) {
    Bytes content = PemReader.read(file);
    String mark = content.slice(0, Math.min(2, content.length())).toHex();
    boolean isUtf16 = mark.equals("feff") || mark.equals("fffe");
    String text =
        new String(content.toArray(), isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
    return text.replace("\uFEFF", "");
  }

  private static int skipPunctuation(String text, int from) {
    Matcher punctuation = PUNCTUATION.matcher(text).region(from, text.length());
    return punctuation.lookingAt() ? punctuation.end() : from;
  }

  /** Returns an entry's value without its quotes, or null if it refers to an unknown scalar. */
  private static @Nullable String valueOf(Matcher entry, Map<String, String> anchors) {
    String value = Objects.requireNonNullElse(entry.group("value"), "").strip();
    if (value.startsWith("*")) {
      return anchors.get(value.substring(1));
    }
    if (value.length() > 1 && (value.startsWith("\"") || value.startsWith("'"))) {
      value = value.substring(1, value.length() - 1);
    }
    if (entry.group("anchor") != null && !value.isEmpty()) {
      anchors.put(entry.group("anchor"), value);
    }
    return value;
  }
}
