// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.fixtures.SampleNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A sample network with a valid {@code core.yaml} for a peer of Org1, which tests can change. */
public final class NodeFolder extends SampleNetwork {
  private final Path folder;
  private final Map<String, String> keys = new LinkedHashMap<>();

  /** A network with the usual keys. */
  public NodeFolder(Path folder) {
    this(folder, KeyAlgorithm.P256, ChannelLevel.V1_4_3);
  }

  /** A network with other keys, and channels that permit them. */
  NodeFolder(Path folder, KeyAlgorithm algorithm, ChannelLevel level) {
    super(folder, Clock.systemUTC(), algorithm.algorithm(), level, 2, 1);
    this.folder = folder;
    configureFirstPeer();
    with("peer.tls.enabled", "true");
    with("hearsay.adminAddress", "off");
    with("peer.tls.rootcert.file", peer(0).tlsFolder().resolve("ca.crt").toString());
  }

  /** Sets a key of the configuration. */
  public NodeFolder with(String key, String value) {
    keys.put(key, value);
    return this;
  }

  /** Removes a key of the configuration. */
  public NodeFolder without(String key) {
    keys.remove(key);
    return this;
  }

  /** Changes the configuration to that of the first peer of the first organization. */
  public NodeFolder configureFirstPeer() {
    return configure(peer(0).mspFolder(), peer(0).tlsFolder()).with("peer.localMspId", "Org1MSP");
  }

  /** Changes the configuration to that of the second peer of the first organization. */
  public NodeFolder configureSecondPeer() {
    return configure(peer(1).mspFolder(), peer(1).tlsFolder());
  }

  /** Changes the configuration to that of the peer of the second organization. */
  public NodeFolder configureSecondOrgPeer() {
    return configure(secondOrgPeer().mspFolder(), secondOrgPeer().tlsFolder())
        .with("peer.localMspId", "Org2MSP");
  }

  private NodeFolder configure(Path msp, Path tls) {
    int port = TestPorts.next();
    return with("peer.mspConfigPath", msp.toString())
        .with("peer.listenAddress", "127.0.0.1:" + port)
        .with("peer.gossip.endpoint", "localhost:" + port)
        .with("peer.tls.cert.file", tls.resolve("server.crt").toString())
        .with("peer.tls.key.file", tls.resolve("server.key").toString());
  }

  /** The value of a key that is set. */
  public String value(String key) {
    String value = keys.get(key);
    if (value == null) {
      throw new IllegalArgumentException("no value for " + key);
    }
    return value;
  }

  /** Replaces all files of one folder by those of another. */
  static void replace(Path target, Path source) {
    clear(target);
    try (Stream<Path> files = Files.list(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, target.resolve(file.getFileName()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void clear(Path target) {
    try (Stream<Path> files = Files.list(target)) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes the configuration to a file. */
  public Path write(String name) {
    Map<String, Object> root = new LinkedHashMap<>();
    keys.forEach((key, value) -> put(root, List.of(key.split("\\.")), value));
    Path file = folder.resolve(name);
    try {
      return Files.writeString(file, yaml(root));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @SuppressWarnings("unchecked")
  private static void put(Map<String, Object> section, List<String> path, String value) {
    if (path.size() == 1) {
      section.put(path.getFirst(), value);
    } else {
      put(
          (Map<String, Object>)
              section.computeIfAbsent(path.getFirst(), name -> new LinkedHashMap<String, Object>()),
          path.subList(1, path.size()),
          value);
    }
  }

  private static String yaml(Object node) {
    if (!(node instanceof Map<?, ?> section)) {
      return String.valueOf(node);
    }
    StringBuilder text = new StringBuilder("{");
    section.forEach((name, below) ->
        text.append(text.length() > 1 ? ", " : "").append(name).append(": ").append(yaml(below)));
    return text.append("}").toString();
  }
}
