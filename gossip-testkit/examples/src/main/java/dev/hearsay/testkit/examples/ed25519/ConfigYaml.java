// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.testkit.examples.ed25519.Ed25519Roles.Unit;
import dev.hearsay.testkit.examples.pem.PemReader;
import dev.hearsay.testkit.examples.pem.UnusableMaterialException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A reader for the {@code config.yaml} of an MSP directory, which defines organizational units. It
 * understands only the block style that Fabric's tools write. It rejects any other line, because
 * ignoring a rule would admit too many members.
 */
final class ConfigYaml {

  /** Matches an optional dash that starts a list item, a key, and a value that may be quoted. */
  private static final Pattern ENTRY =
      Pattern.compile("(- )?+ *+(\\w++): *+[\"']?+([^\"'{\\[&*]*+)[\"']?+");

  private static final Map<String, Role> ROLES =
      Map.of(
          "ClientOUIdentifier", Role.CLIENT,
          "PeerOUIdentifier", Role.PEER,
          "AdminOUIdentifier", Role.ADMIN,
          "OrdererOUIdentifier", Role.ORDERER);

  private static final Set<String> TRUE = Set.of("true", "yes", "y", "on");

  private ConfigYaml() {}

  /** Returns the rules of an MSP directory. Without the file, every certificate is admitted. */
  static Ed25519Roles read(Path mspFolder) {
    Path file = mspFolder.resolve("config.yaml");
    String text = Files.exists(file) ? PemReader.read(file).toUtf8().replace("\uFEFF", "") : "";
    boolean enabled = false;
    Map<Role, Map<String, String>> roles = new EnumMap<>(Role.class);
    List<Map<String, String>> required = new ArrayList<>();
    Map<String, String> unit = new HashMap<>();
    for (String line : text.lines().map(ConfigYaml::withoutComment).toList()) {
      Matcher entry = ENTRY.matcher(line);
      if (line.isEmpty() || line.equals("---")) {
        continue;
      } else if (!entry.matches()) {
        throw new UnusableMaterialException(
            file + " has a line that this adapter cannot read: write each entry as 'key: value'");
      }
      String key = entry.group(2);
      if (entry.group(1) != null) {
        unit = new HashMap<>();
        required.add(unit);
      } else if (ROLES.containsKey(key)) {
        unit = new HashMap<>();
        roles.put(ROLES.get(key), unit);
      }
      enabled |= key.equals("Enable") && TRUE.contains(entry.group(3).toLowerCase(Locale.ROOT));
      unit.put(key, entry.group(3));
    }
    Map<Role, Unit> nodeOus = new EnumMap<>(Role.class);
    if (enabled) {
      roles.forEach((role, entries) -> {
        // As in Fabric, any CA may assign a role whose certificate file is missing.
        if (!Files.isRegularFile(mspFolder.resolve(entries.getOrDefault("Certificate", "")))) {
          entries.remove("Certificate");
        }
        nodeOus.put(role, unit(mspFolder, entries));
      });
    }
    return new Ed25519Roles(
        List.of(), nodeOus, required.stream().map(entries -> unit(mspFolder, entries)).toList());
  }

  private static String withoutComment(String line) {
    int comment = (" " + line).indexOf(" #");
    return (comment < 0 ? line : line.substring(0, comment)).strip();
  }

  private static Unit unit(Path mspFolder, Map<String, String> entries) {
    String certificate = entries.getOrDefault("Certificate", "");
    return new Unit(
        entries.getOrDefault("OrganizationalUnitIdentifier", ""),
        certificate.isEmpty() ? List.of() : PemReader.certificates(mspFolder.resolve(certificate)));
  }
}
