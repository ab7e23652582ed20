// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.testkit.examples.ed25519.Ed25519Roles.Unit;
import dev.hearsay.testkit.examples.pem.PemReader;
import dev.hearsay.testkit.examples.pem.UnusableMaterialException;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/**
 * A reader for the {@code config.yaml} of an MSP directory, which defines organizational units. It
 * rejects unknown keys, because skipping a misspelled rule would admit too many members.
 */
final class ConfigYaml {
  private static final Map<String, Role> ROLES =
      Map.of(
          "ClientOUIdentifier", Role.CLIENT,
          "PeerOUIdentifier", Role.PEER,
          "AdminOUIdentifier", Role.ADMIN,
          "OrdererOUIdentifier", Role.ORDERER);

  private static final String NODE_OUS = "NodeOUs";
  private static final String REQUIRED = "OrganizationalUnitIdentifiers";
  private static final String ENABLE = "Enable";
  private static final String CERTIFICATE = "Certificate";
  private static final String NAME = "OrganizationalUnitIdentifier";

  private final Path mspFolder;
  private final Path file;

  private ConfigYaml(Path mspFolder) {
    this.mspFolder = mspFolder;
    this.file = mspFolder.resolve("config.yaml");
  }

  /** Returns the rules of an MSP directory. Without the file, every certificate is admitted. */
  static Ed25519Roles read(Path mspFolder) {
    return new ConfigYaml(mspFolder).roles();
  }

  private Ed25519Roles roles() {
    Map<?, ?> root = section(load(), key -> NODE_OUS.equals(key) || REQUIRED.equals(key));
    Map<?, ?> nodeOus =
        section(root.get(NODE_OUS), key -> ENABLE.equals(key) || ROLES.containsKey(key));
    Map<Role, Unit> roles = new EnumMap<>(Role.class);
    if (isEnabled(nodeOus.get(ENABLE))) {
      ROLES.forEach((key, role) -> {
        Unit unit = unit(nodeOus.get(key), /* isRequired= */ false);
        if (!unit.name().isEmpty()) {
          roles.put(role, unit);
        }
      });
    }
    Object listed = root.get(REQUIRED);
    if (!((listed == null ? List.of() : listed) instanceof List<?> required)) {
      throw invalid(REQUIRED + " is not a list");
    }
    return new Ed25519Roles(
        List.of(),
        roles,
        required.stream().map(each -> unit(each, /* isRequired= */ true)).toList());
  }

  private @Nullable Object load() {
    byte[] content = Files.exists(file) ? PemReader.read(file).toArray() : new byte[0];
    try {
      return new Load(LoadSettings.builder().setSchema(new CoreSchema()).build())
          .loadFromInputStream(new ByteArrayInputStream(content));
    } catch (YamlEngineException e) {
      throw invalid(
          "it is not YAML in UTF-8: " + String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
    }
  }

  private boolean isEnabled(@Nullable Object value) {
    return switch (Objects.toString(value, "false").toLowerCase(Locale.ROOT)) {
      case "true", "yes", "y", "on" -> true;
      case "false", "no", "n", "off" -> false;
      default -> throw invalid(ENABLE + " is neither true nor false");
    };
  }

  /** As in Fabric, any CA may assign a role whose certificate file is missing. */
  private Unit unit(@Nullable Object value, boolean isRequired) {
    Map<?, ?> fields = section(value, key -> CERTIFICATE.equals(key) || NAME.equals(key));
    String certificate = text(fields, CERTIFICATE);
    Path ca = mspFolder.resolve(certificate);
    return new Unit(
        text(fields, NAME),
        !certificate.isEmpty() && (isRequired || Files.isRegularFile(ca))
            ? PemReader.certificates(ca)
            : List.of());
  }

  private String text(Map<?, ?> fields, String key) {
    return switch (fields.get(key)) {
      case null -> "";
      case String text -> text;
      default -> throw invalid(key + " is not a string; put it in quotation marks");
    };
  }

  private Map<?, ?> section(@Nullable Object value, Predicate<String> isKnown) {
    if (!((value == null ? Map.of() : value) instanceof Map<?, ?> fields)) {
      throw invalid("a section is missing its keys; write each entry as 'key: value'");
    }
    for (Object key : fields.keySet()) {
      if (!isKnown.test(String.valueOf(key))) {
        throw invalid("the key '" + key + "' is unknown, or is in the wrong section");
      }
    }
    return fields;
  }

  private UnusableMaterialException invalid(String reason) {
    return new UnusableMaterialException(file + " cannot be used: " + reason);
  }
}
