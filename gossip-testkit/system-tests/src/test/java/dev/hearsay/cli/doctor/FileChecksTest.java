// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.node.CoreYamlLauncher;
import dev.hearsay.bootstrap.node.NodeFolder;
import dev.hearsay.bootstrap.node.NodeProcess;
import dev.hearsay.domain.port.SecurityCheck;
import dev.hearsay.fixtures.SealCrypto;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileChecksTest {

  @Test
  void eachSecurityCheckThatTheCryptoAdapterLacksIsAFinding(@TempDir Path temporary) {
    NodeFolder folder = new NodeFolder(temporary);
    FileChecks checks =
        new FileChecks(
            new CoreYamlLauncher(NodeProcess::start).read(folder.write("core.yaml")).profile(),
            Instant.EPOCH);

    checks.checkCrypto(new SealCrypto(folder.peer(0).mspFolder(), "SHA-256"));

    assertThat(checks.findings())
        .contains(
            new Finding(Problem.SECURITY_CHECK_MISSING, SecurityCheck.ADMIN_SIGNATURES.warning()))
        .noneMatch(finding -> finding.evidence().equals(SecurityCheck.HASH_CHAIN.warning()));
  }
}
