// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.net.http.AdminProof;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdminTokenTest {
  private static final byte[] OTHER_SECRET = new byte[AdminProof.SECRET_BYTES];

  @TempDir private Path data;

  private AdminToken token() {
    return new AdminToken(() -> data, 0);
  }

  /** Returns the proof that a command derives from the file in the node's refusal. */
  private static String proofFor(AdminToken token) {
    var server = new InetSocketAddress(InetAddress.getLoopbackAddress(), 9444);
    return AdminProof.fromFile(token.write().orElseThrow().toString(), server).orElseThrow();
  }

  @Test
  void singleNodeKeepsItsTokenDirectlyInTheDataDirectory() {
    try (AdminToken token = token()) {
      assertThat(token.write()).contains(data.resolve("admin.token"));
    }
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void nodesThatShareADirectoryKeepTheirOwnSecrets() {
    try (AdminToken first = token();
        AdminToken second = token()) {
      String ofFirst = proofFor(first);
      String ofSecond = proofFor(second);
      try (AdminToken third = token()) {
        assertThat(proofFor(third)).isNotIn(ofFirst, ofSecond);
        assertThat(proofFor(second)).isEqualTo(ofSecond).isNotEqualTo(ofFirst);
      }
      assertThat(proofFor(first)).isEqualTo(ofFirst);
      assertThat(proofFor(second)).isEqualTo(ofSecond);
    }
    assertThat(data).isEmptyDirectory();
  }

  /** A command in another container may share the data directory, but no temporary directory. */
  @Test
  void existingTokenIsLeftAloneAndTheNewOneStaysWithinTheDataDirectory() throws IOException {
    Path existing = Files.write(data.resolve("admin.token"), OTHER_SECRET);
    try (AdminToken token = token()) {
      assertThat(token.write().orElseThrow()).startsWith(data).isNotEqualTo(existing);
    }
    assertThat(existing).hasBinaryContent(OTHER_SECRET);
  }

  @Test
  void tokenThatAnOlderNodeHasReplacedIsWrittenElsewhere() throws IOException {
    try (AdminToken token = token()) {
      String before = proofFor(token);
      Path replaced = Files.write(data.resolve("admin.token"), OTHER_SECRET);

      assertThat(proofFor(token)).isEqualTo(before);
      assertThat(replaced).hasBinaryContent(OTHER_SECRET);
    }
  }

  @Test
  void stoppingNodeDoesNotDeleteAnotherNodesToken() throws IOException {
    Path file;
    try (AdminToken token = token()) {
      file = Files.write(token.write().orElseThrow(), OTHER_SECRET);
    }
    assertThat(file).exists();
  }

  @Test
  void crashesDoNotAccumulateTokens() throws IOException {
    for (int crash = 0; crash < 5; crash++) {
      assertThat(token().write()).isPresent();
    }
    try (Stream<Path> files = Files.list(data)) {
      assertThat(files).hasSize(2);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"rwxrwxrwx", "rw-r-----", "rw----r--"})
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs POSIX permissions")
  void secretIsNeverWrittenWhereOthersCanReadIt(String mode) throws IOException {
    FixedModeShare share = new FixedModeShare(mode);
    Path file;
    try (AdminToken token = new AdminToken(() -> share.view(data), 0)) {
      file = token.write().orElseThrow();

      assertThat(data).isEmptyDirectory();
      assertThat(share.deletedBytes()).isZero();
      assertThat(file).hasSize(AdminProof.SECRET_BYTES);
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
          .isEqualTo("rw-------");
    }
    assertThat(file.getParent()).doesNotExist();
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs POSIX permissions")
  void shareThatAdmitsOnlyTheOwnerHoldsTheToken() {
    Path share = new FixedModeShare("rwx------").view(data);
    try (AdminToken token = new AdminToken(() -> share, 0)) {
      assertThat(token.write()).isPresent();
      assertThat(data.resolve("admin.token")).hasSize(AdminProof.SECRET_BYTES);
    }
  }
}
