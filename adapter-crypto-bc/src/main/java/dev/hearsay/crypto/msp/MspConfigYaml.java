// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import com.google.common.io.CharStreams;
import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.msp.MspConfiguration.Unit;
import dev.hearsay.crypto.msp.MspConfiguration.Units;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * A parser for an MSP's {@code config.yaml}, which defines required organizational units and
 * NodeOUs. Unlike Fabric, this parser rejects unknown keys, because a misspelled key would silently
 * disable roles.
 */
@InternalApi
public final class MspConfigYaml {

  static final String NAME = "config.yaml";

  private static final int MAX_BYTES = 256 << 10;

  private static final String REQUIRED_UNITS = "OrganizationalUnitIdentifiers";
  private static final String NODE_OUS = "NodeOUs";
  private static final String ENABLE = "Enable";
  private static final String CERTIFICATE = "Certificate";
  private static final String UNIT_NAME = "OrganizationalUnitIdentifier";

  /** The spellings of true in YAML 1.1, the version that Fabric reads. */
  private static final Set<String> TRUE =
      Set.of("true", "True", "TRUE", "y", "Y", "yes", "Yes", "YES", "on", "On", "ON");

  private static final Set<String> FALSE =
      Set.of("false", "False", "FALSE", "n", "N", "no", "No", "NO", "off", "Off", "OFF");

  private final Function<String, MspPart> optionalFiles;
  private final Function<String, MspPart> requiredFiles;
  private final MspPart file;
  private final Map<String, MspPart> roleCertificates = new HashMap<>();
  private final Map<Bytes, Bytes> unitCertificates = new HashMap<>();

  private MspConfigYaml(
      MspPart file,
      Function<String, MspPart> optionalFiles,
      Function<String, MspPart> requiredFiles) {
    this.file = file;
    this.optionalFiles = optionalFiles;
    this.requiredFiles = requiredFiles;
  }

  /**
   * Parses the file and reads the certificates that it refers to.
   *
   * @param optionalFiles reads the certificate of a role, given its path as written in the file
   * @param requiredFiles reads the certificate of a required unit
   * @throws CryptoConfigurationException if the file is invalid or too large
   */
  public static Units parse(
      MspPart file,
      Function<String, MspPart> optionalFiles,
      Function<String, MspPart> requiredFiles) {
    return new MspConfigYaml(file, optionalFiles, requiredFiles).read();
  }

  private Units read() {
    Map<String, Object> root = map(load(), "", Set.of(REQUIRED_UNITS, NODE_OUS));
    Set<String> nodeOuKeys = new TreeSet<>(Set.of(ENABLE));
    for (Role role : Role.values()) {
      nodeOuKeys.add(key(role));
    }
    Map<String, Object> nodeOus = map(root.get(NODE_OUS), NODE_OUS, nodeOuKeys);
    boolean enabled = isEnabled(nodeOus.get(ENABLE));
    Function<String, MspPart> certificates = enabled ? this::certificateOrNone : _ -> MspPart.NONE;
    Map<Role, Unit> roles = new EnumMap<>(Role.class);
    for (Role role : Role.values()) {
      unit(nodeOus.get(key(role)), NODE_OUS + "." + key(role), certificates)
          .ifPresent(unit -> roles.put(role, unit));
    }
    return new Units(requiredUnits(root.get(REQUIRED_UNITS)), enabled, roles);
  }

  /**
   * Returns a role's certificate. Each path is read only once, because most {@code config.yaml}
   * files use the same certificate for all roles.
   */
  private MspPart certificateOrNone(String path) {
    return roleCertificates.computeIfAbsent(path, optionalFiles);
  }

  /**
   * Returns a required unit's certificate. All units that refer to the same file share one copy of
   * its content.
   */
  private MspPart requiredCertificate(String path) {
    MspPart part = requiredFiles.apply(path);
    return new MspPart(
        part.origin(), unitCertificates.computeIfAbsent(part.content(), content -> content));
  }

  private static String key(Role role) {
    return switch (role) {
      case CLIENT -> "ClientOUIdentifier";
      case PEER -> "PeerOUIdentifier";
      case ADMIN -> "AdminOUIdentifier";
      case ORDERER -> "OrdererOUIdentifier";
    };
  }

  private @Nullable Object load() {
    if (file.content().length() > MAX_BYTES) {
      throw invalid("is larger than " + MAX_BYTES + " bytes");
    }
    try (Reader reader =
        new YamlUnicodeReader(new ByteArrayInputStream(file.content().toArray()))) {
      return BoundedYaml.load(CharStreams.toString(reader));
    } catch (IOException undecodable) {
      throw invalid("is not UTF-8 text");
    } catch (MarkedYamlEngineException e) {
      String line = e.getProblemMark().map(mark -> " on line " + (mark.getLine() + 1)).orElse("");
      throw invalid("is not valid YAML: " + e.getProblem() + line);
    } catch (YamlEngineException e) {
      throw invalid("is not valid YAML: " + e.getMessage());
    }
  }

  private List<Unit> requiredUnits(@Nullable Object value) {
    if (value == null) {
      return List.of();
    }
    if (!(value instanceof List<?> list)) {
      throw invalid(REQUIRED_UNITS + " is not a list");
    }
    List<Unit> required = new ArrayList<>();
    for (Object element : list) {
      String path = REQUIRED_UNITS + "[" + required.size() + "]";
      Unit unit =
          unit(element, path, this::requiredCertificate)
              .orElseThrow(() -> invalid(path + " has no " + UNIT_NAME));
      if (unit.certificate().isNone()) {
        throw invalid(path + " has no " + CERTIFICATE);
      }
      required.add(unit);
    }
    return List.copyOf(required);
  }

  /** Parses an organizational unit. As in Fabric, a unit without a name is ignored. */
  private Optional<Unit> unit(
      @Nullable Object value, String path, Function<String, MspPart> reader) {
    Map<String, Object> fields = map(value, path, Set.of(CERTIFICATE, UNIT_NAME));
    String name = text(fields.get(UNIT_NAME), path + "." + UNIT_NAME);
    String certificate = text(fields.get(CERTIFICATE), path + "." + CERTIFICATE);
    return name.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Unit(name, certificate.isEmpty() ? MspPart.NONE : reader.apply(certificate)));
  }

  private boolean isEnabled(@Nullable Object value) {
    String word = Objects.toString(value, "false");
    if (!TRUE.contains(word) && !FALSE.contains(word)) {
      throw invalid(NODE_OUS + "." + ENABLE + " is neither true nor false");
    }
    return TRUE.contains(word);
  }

  private String text(@Nullable Object value, String path) {
    if (value == null) {
      return "";
    }
    if (value instanceof String text) {
      return text;
    }
    throw invalid(path + " is not a string");
  }

  private Map<String, Object> map(@Nullable Object value, String path, Set<String> known) {
    if (value == null) {
      return Map.of();
    }
    if (!(value instanceof Map<?, ?> map)) {
      throw invalid((path.isEmpty() ? "the file" : path) + " is not a map");
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    map.forEach((key, field) -> {
      if (!(key instanceof String name) || !known.contains(name)) {
        String prefix = path.isEmpty() ? "" : path + ".";
        throw invalid(
            "unknown key " + prefix + key + "; the known keys are " + new TreeSet<>(known));
      }
      if (field != null) {
        fields.put(name, field);
      }
    });
    return Collections.unmodifiableMap(fields);
  }

  private CryptoConfigurationException invalid(String reason) {
    return file.unusable(reason, "see Fabric's NodeOUs documentation for the format");
  }
}
