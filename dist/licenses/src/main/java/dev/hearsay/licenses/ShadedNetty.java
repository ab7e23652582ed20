// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.licenses;

import static java.util.Map.entry;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.jr.ob.JSON;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.jar.JarFile;

/**
 * Adds the Netty inside {@code grpc-netty-shaded} to the SBOM, because no POM mentions it. Usage:
 * {@code ShadedNetty LIBRARY_DIRECTORY SBOM}.
 */
public final class ShadedNetty {
  private static final String VERSIONS =
      "META-INF/io.grpc.netty.shaded.io.netty.versions.properties";
  private static final String CLASSES = "io/grpc/netty/shaded/io/netty/";

  /** Netty's artifacts, each with a class that it alone contains. The JAR names only the first. */
  private static final Map<String, String> ARTIFACTS =
      new TreeMap<>(
          Map.ofEntries(
              entry("netty-common", "util/Version"),
              entry("netty-buffer", "buffer/ByteBuf"),
              entry("netty-codec-base", "handler/codec/ByteToMessageDecoder"),
              entry("netty-codec-compression", "handler/codec/compression/ZlibDecoder"),
              entry("netty-codec-http", "handler/codec/http/HttpRequest"),
              entry("netty-codec-http2", "handler/codec/http2/Http2Frame"),
              entry("netty-codec-socks", "handler/codec/socksx/SocksMessage"),
              entry("netty-handler", "handler/ssl/SslHandler"),
              entry("netty-handler-proxy", "handler/proxy/ProxyHandler"),
              entry("netty-resolver", "resolver/NameResolver"),
              entry("netty-transport", "channel/Channel"),
              entry("netty-transport-classes-epoll", "channel/epoll/Epoll"),
              entry("netty-transport-native-unix-common", "channel/unix/Socket")));

  private ShadedNetty() {}

  /** Rewrites the SBOM. */
  public static void main(String[] args) throws IOException {
    Path sbom = Path.of(args[1]);
    Map<String, Object> document = new LinkedHashMap<>(JSON.std.mapFrom(sbom.toFile()));
    List<Object> components = new ArrayList<>((List<?>) requireNonNull(document.get("components")));
    try (DirectoryStream<Path> jars =
            Files.newDirectoryStream(Path.of(args[0]), "grpc-netty-shaded-*.jar");
        JarFile jar = new JarFile(jars.iterator().next().toFile())) {
      Properties versions = new Properties();
      versions.load(jar.getInputStream(jar.getEntry(VERSIONS)));
      String version = requireNonNull(versions.getProperty("netty-common.version"));
      ARTIFACTS.forEach((name, type) -> {
        if (jar.getEntry(CLASSES + type + ".class") != null) {
          components.add(component(name, version));
        }
      });
    }
    document.put("components", components);
    JSON.std.with(JSON.Feature.PRETTY_PRINT_OUTPUT).write(document, sbom.toFile());
  }

  /** The reference differs from the URL, because a plugin can have the same artifact. */
  private static Map<String, Object> component(String name, String version) {
    return new TreeMap<>(
        Map.of(
            "type",
            "library",
            "bom-ref",
            "grpc-netty-shaded/" + name,
            "group",
            "io.netty",
            "name",
            name,
            "version",
            version,
            "description",
            "Relocated into grpc-netty-shaded",
            "licenses",
            List.of(Map.of("license", Map.of("id", "Apache-2.0"))),
            "purl",
            "pkg:maven/io.netty/%s@%s?type=jar".formatted(name, version)));
  }
}
