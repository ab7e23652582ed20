// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.fixtures.process.ChildProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs each lookup in a new JVM, which resolves names from a hosts file instead of DNS. */
@Tag("slow")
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
    return ChildProcess.jvm(options)
        .arguments("-D" + HOSTS_FILE + "=" + Files.createFile(directory.resolve("hosts")))
        .arguments("-cp", System.getProperty("java.class.path"), Lookups.class.getName())
        .run()
        .expectSuccess()
        .lines()
        .toList();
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
