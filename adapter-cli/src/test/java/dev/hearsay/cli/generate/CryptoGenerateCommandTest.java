// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.generate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.cli.support.CommandFactory;
import dev.hearsay.cli.support.OneLineErrors;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import picocli.CommandLine;

@Isolated("changes the default locale")
class CryptoGenerateCommandTest {
  @TempDir private Path folder;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @Test
  void writesOrganizationsInFabricsLayout() {
    Path target = folder.resolve("crypto");

    int exit =
        run(
            "--out",
            target.toString(),
            "--org",
            "Org1MSP:2",
            "--org",
            "Org2MSP:1",
            "--orderer-org",
            "OrdererMSP",
            "--san",
            "peer.example,10.0.0.1");

    assertThat(exit).isZero();
    assertThat(out.toString().lines())
        .hasSize(3)
        .first()
        .asString()
        .startsWith("Org1MSP: 2 peers and an administrator in " + target);
    assertThat(out.toString()).contains("Org2MSP: 1 peer and", "OrdererMSP: 1 orderer and");
    assertThat(target.resolve("peerOrganizations/org1/peers/peer1.org1/msp/signcerts"))
        .isNotEmptyDirectory();
    assertThat(target.resolve("peerOrganizations/org2/peers/peer0.org2/tls/server.key")).exists();
    assertThat(target.resolve("ordererOrganizations/orderer")).isNotEmptyDirectory();
  }

  @Test
  void numbersAreWrittenAlikeInEveryLocale() {
    Locale before = Locale.getDefault();
    Locale.setDefault(Locale.forLanguageTag("ar-EG"));
    try {
      assertThat(run("--out", folder.resolve("crypto").toString(), "--org", "Org1MSP:2")).isZero();
    } finally {
      Locale.setDefault(before);
    }

    assertThat(out.toString()).startsWith("Org1MSP: 2 peers");
  }

  @Test
  void existingFilesAreNotOverwritten() throws IOException {
    Files.writeString(folder.resolve("existing"), "x");

    assertThat(run("--out", folder.toString(), "--org", "Org1MSP:1")).isEqualTo(2);
    assertOneLine(folder.toString());
  }

  @Test
  void ifMissingDoesNothingIfTheFolderIsNotEmpty() {
    String target = folder.resolve("crypto").toString();

    assertThat(run("--out", target, "--org", "Org1MSP:1", "--if-missing")).isZero();
    assertThat(run("--out", target, "--org", "Org1MSP:1", "--if-missing")).isZero();

    assertThat(out.toString().lines())
        .containsExactly(
            "Org1MSP: 1 peer and an administrator in " + target + "/peerOrganizations/org1",
            target + ": not empty, nothing written");
  }

  @Test
  void wrongOptionsPrintOneLineAndExitWithTwo() {
    assertThat(run("--out", "x", "--org", "Org1MSP")).isEqualTo(2);
    assertOneLine("'Org1MSP' is not an MSP ID and a peer count such as Org1MSP:3");
    assertThat(run("--out", "x", "--org", "Org1MSP:0")).isEqualTo(2);
    assertOneLine("Org1MSP");
    assertThat(run("--out", "x", "--org", "../up:1")).isEqualTo(2);
    assertOneLine("'../up' is not a valid organization name");
    assertThat(run("--out", "x", "--org", "Org1MSP:1", "--org", "Org1MSP:2")).isEqualTo(2);
    assertOneLine("Org1MSP");
    assertThat(run("--out", "x", "--org", "Org1MSP:1", "--algorithm", "rsa")).isEqualTo(2);
    assertOneLine("rsa");
    assertThat(run("--out", "x", "--org", "Org1MSP:1", "--san", "host:7051")).isEqualTo(2);
    assertOneLine("'host:7051' is neither a host name nor an IP address");
    assertThat(run("--out", "x", "--org", "Org1MSP:1", "--san", "host,")).isEqualTo(2);
    assertOneLine("'' is neither a host name nor an IP address");
    assertThat(run("--org", "Org1MSP:1")).isEqualTo(2);
    assertOneLine("--out");
  }

  private void assertOneLine(String error) {
    assertThat(err.toString().lines().toList()).singleElement().asString().contains(error);
    err.getBuffer().setLength(0);
  }

  private int run(String... args) {
    OneLineErrors errors = new OneLineErrors(failure -> false);
    return new CommandLine(CryptoGenerateCommand.class, new CommandFactory(new FabricAlgorithms()))
        .setParameterExceptionHandler(errors)
        .setExecutionExceptionHandler(errors)
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .execute(args);
  }

  /** The algorithms that are available without plugins. */
  private static final class FabricAlgorithms implements SignatureAlgorithms {
    @Override
    public SignatureAlgorithm named(String option, String name) {
      return KeyAlgorithm.parse(option, name).algorithm();
    }

    @Override
    public List<SignatureAlgorithm> ofPlugins() {
      return List.of();
    }

    @Override
    public Iterator<String> iterator() {
      return Stream.of(KeyAlgorithm.values()).map(KeyAlgorithm::option).iterator();
    }
  }
}
