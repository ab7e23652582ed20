// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.bootstrap.Cli;
import dev.hearsay.cli.support.HomeDirectory;
import dev.hearsay.fixtures.process.CommandResult;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HomeDirectoryTest {
  @TempDir private Path home;
  @TempDir private Path base;

  private Path resolve(String path) {
    return new HomeDirectory(Map.of("HOME", home.toString())).resolve(base, path);
  }

  @Test
  void leadingTildeIsTheHomeVariable() {
    assertThat(resolve("~")).isEqualTo(home);
    assertThat(resolve("~/a/b")).isEqualTo(home.resolve("a/b"));
    assertThat(resolve("~//a")).isEqualTo(home.resolve("a"));
    assertThat(resolve("~" + File.separator + "a")).isEqualTo(home.resolve("a"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"./~/a", "a/~/b", "~backup", "a~", ""})
  void otherTildesAreOrdinaryCharacters(String path) {
    assertThat(resolve(path)).isEqualTo(base.resolve(path));
  }

  @Test
  void directoryNamedTildeWinsUnlessTheFileIsOnlyInTheHomeDirectory() throws IOException {
    Files.createDirectories(base.resolve("~/both"));
    Files.createDirectories(home.resolve("both"));
    Files.createDirectories(home.resolve("home"));

    assertThat(resolve("~/both")).isEqualTo(base.resolve("~/both"));
    assertThat(resolve("~/new")).isEqualTo(base.resolve("~/new"));
    assertThat(resolve("~/home")).isEqualTo(home.resolve("home"));
  }

  @Test
  void homeOfAnotherUserIsRejectedUnlessADirectoryHasThatName() throws IOException {
    assertThatExceptionOfType(SetupException.class)
        .isThrownBy(() -> resolve("~bob/a"))
        .withMessageContaining("cannot expand ~bob to a home directory; use an absolute path");

    Files.createDirectory(base.resolve("~bob"));

    assertThat(resolve("~bob/a")).isEqualTo(base.resolve("~bob/a"));
  }

  @Test
  void pathsInTheFileAndInEnvironmentVariablesAreExpanded() throws IOException {
    Files.createDirectory(home.resolve("msp"));
    ConfigFolder config = new ConfigFolder(base);
    config.variable("HOME", home.toString());
    config.variable("CORE_PEER_FILESYSTEMPATH", "~/data");

    PeerSettings settings = config.read("peer: {localMspId: Org1MSP, mspConfigPath: ~/msp}");

    assertThat(settings.msp().folder()).isEqualTo(home.resolve("msp"));
    assertThat(settings.privateData().folder()).startsWithRaw(home.resolve("data"));
  }

  @Test
  @Tag("slow")
  void everyKindOfPathOptionIsExpanded() throws IOException {
    Files.writeString(
        base.resolve("core.yaml"),
        """
        peer:
          localMspId: Org1MSP
          mspConfigPath: crypto/peerOrganizations/org1/peers/peer0.org1/msp
          gossip: {endpoint: '127.0.0.1:7051'}
          tls: {enabled: false}
        """);

    run("crypto generate --out=~/crypto --org Org1MSP:1 --orderer-org OrdererMSP");
    run(
        "channel create --channel my-channel --org Org1MSP=~/crypto/peerOrganizations/org1"
            + " --orderer-org ~/crypto/ordererOrganizations/orderer --out=~/channel.block");
    run("check --config=~/core.yaml --channel my-channel=~/channel.block");
    run("simulate --seed 1 --nodes 4 --json=~/run.json");

    assertThat(base.resolve("run.json")).isNotEmptyFile();
    assertThat(Path.of("~")).doesNotExist();
  }

  /** Runs a command whose paths lead from this process's home directory into {@link #base}. */
  private void run(String command) throws IOException {
    Path realHome = HomeDirectory.expand("~");
    Assumptions.assumeTrue(Files.isDirectory(realHome), "this user has no home directory");
    String prefix = "~/" + realHome.toRealPath().relativize(base.toRealPath()) + "/";

    CommandResult result =
        Cli.run(Stream.of(command.split(" ")).map(word -> word.replace("~/", prefix)).toList());

    assertThat(result.exitCode()).as(result.text()).isZero();
  }
}
