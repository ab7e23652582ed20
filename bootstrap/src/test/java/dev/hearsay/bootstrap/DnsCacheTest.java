// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs each lookup in a new JVM, which resolves names from a hosts file instead of DNS. */
class DnsCacheTest {
  private static final String HOSTS_FILE = "jdk.net.hosts.file";

  @TempDir private Path directory;

  @Test
  void nameIsFoundAsSoonAsItExists() throws IOException {
    assertThat(lookUpTwice()).containsExactly("unknown", "127.0.0.2");
  }

  @Test
  void operatorCanStillCacheFailedLookups() throws IOException {
    assertThat(lookUpTwice("-Dsun.net.inetaddr.negative.ttl=600"))
        .containsExactly("unknown", "unknown");
  }

  private List<String> lookUpTwice(String... options) throws IOException {
    List<String> command = new ArrayList<>(List.of(options));
    command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-D" + HOSTS_FILE + "=" + Files.createFile(directory.resolve("hosts")));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Lookups.class.getName()));
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    return new String(process.getInputStream().readAllBytes(), UTF_8).lines().toList();
  }

  /** Looks up a name before and after adding it to the hosts file. */
  static final class Lookups {
    private Lookups() {}

    public static void main(String[] args) throws IOException {
      DnsCache.shorten();
      System.out.println(lookUp());
      Files.writeString(Path.of(System.getProperty(HOSTS_FILE)), "127.0.0.2 peer.test\n");
      System.out.println(lookUp());
    }

    private static String lookUp() {
      try {
        return InetAddress.getAllByName("peer.test")[0].getHostAddress();
      } catch (UnknownHostException e) {
        return "unknown";
      }
    }
  }
}
