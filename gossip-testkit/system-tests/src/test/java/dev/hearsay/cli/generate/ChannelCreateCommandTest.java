// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.generate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Cli;
import dev.hearsay.bootstrap.TestPorts;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.fixtures.SampleNetwork;
import dev.hearsay.fixtures.process.CommandResult;
import dev.hearsay.ledger.peer.ChannelFile;
import dev.hearsay.wire.config.ConfigBlocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestInstance(Lifecycle.PER_CLASS)
class ChannelCreateCommandTest {
  private static final int ORGANIZATIONS = 4;

  @TempDir private static Path folder;
  private Path keys = Path.of("");

  /** The options for the sample organizations. */
  private String org1 = "";

  private String org2 = "";
  private String orderer = "";

  @BeforeAll
  void generateKeys() {
    keys = generate("p256");
    org1 = "--org=" + keys + "/peerOrganizations/org1";
    org2 = "--org=" + keys + "/peerOrganizations/org2";
    orderer = "--orderer-org=" + keys + "/ordererOrganizations/orderer";
  }

  /** Generates two organizations and an orderer, and returns their directory. */
  private static Path generate(String algorithm) {
    return generate(algorithm, algorithm);
  }

  private static Path generate(String algorithm, String directory) {
    Path out = folder.resolve(directory);
    List<String> args = new ArrayList<>(List.of("crypto", "generate", "--out=" + out));
    args.addAll(List.of("--org=Org1MSP:1", "--org=Org2MSP:1", "--orderer-org=OrdererMSP"));
    args.addAll(List.of("--algorithm=" + algorithm, "--if-missing"));
    succeeded(Cli.run(args));
    return out;
  }

  private static CommandResult create(String file, String... options) {
    List<String> args = new ArrayList<>(List.of("channel", "create", "--channel=mychannel"));
    args.add("--out=" + folder.resolve(file));
    args.addAll(List.of(options));
    return Cli.run(args);
  }

  /** Creates a channel with Org1 and the orderer of a generated network. */
  private static CommandResult createFor(Path keys, String file, String... options) {
    List<String> args = new ArrayList<>(List.of(options));
    args.add("--org=" + keys + "/peerOrganizations/org1");
    args.add("--orderer-org=" + keys + "/ordererOrganizations/orderer");
    return create(file, args.toArray(String[]::new));
  }

  /** Runs the doctor for the first peer of a generated network. */
  private static CommandResult examine(Path keys, String crypto, String file) throws IOException {
    String yaml =
        """
        peer:
          localMspId: Org1MSP
          mspConfigPath: peerOrganizations/org1/peers/peer0.org1/msp
          listenAddress: "%1$s"
          tls: {enabled: false}
          gossip: {endpoint: "%1$s", bootstrap: "%1$s"}
        hearsay: {adminAddress: "off", crypto: %2$s}
        """
            .formatted("127.0.0.1:" + TestPorts.next(), crypto);
    Path config = Files.writeString(keys.resolve("core.yaml"), yaml);
    return Cli.run("doctor", "--config=" + config, "--channel=mychannel=" + folder.resolve(file));
  }

  private static ChannelFile read(String file) {
    return ChannelFile.named(
        "--channel", "mychannel=" + folder.resolve(file), SignatureProvider::hashNamed);
  }

  /** Returns the output of a command that must have succeeded. */
  private static String succeeded(CommandResult result) {
    assertThat(result.exitCode()).as(result.text()).isZero();
    return result.out();
  }

  private static void assertError(CommandResult result, String... parts) {
    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.err()).hasLineCount(1).startsWith("hearsay: ").contains(parts);
  }

  @Test
  void writesABlockFromWhichNodesCanJoin() {
    CommandResult result =
        create("two.block", org1, "--anchor=a:1", "--anchor=b:2", org2, "--anchor=c:3", orderer);

    assertThat(succeeded(result).lines())
        .hasSize(3)
        .contains("Org1MSP: anchor peers a:1, b:2", "Org2MSP: anchor peer c:3")
        .first()
        .asString()
        .contains("two.block: genesis block ", " of mychannel");
    ChannelConfig config = read("two.block").config();
    assertThat(config.applicationOrgs().stream().map(Organization::org))
        .containsExactly(new OrgId("Org1MSP"), new OrgId("Org2MSP"));
    assertThat(config.applicationOrgs().getFirst().anchors())
        .containsExactly(new Endpoint("a:1"), new Endpoint("b:2"));
    assertThat(config.applicationOrgs().getLast().anchors()).containsExactly(new Endpoint("c:3"));
    assertThat(config.rules().level()).isEqualTo(ChannelLevel.V1_4_3);
  }

  @Test
  void eachOfManyOrganizationsHasItsOwnAnchorPeersAndOrderers() {
    List<String> args = new ArrayList<>();
    for (int i = 1; i <= ORGANIZATIONS; i++) {
      args.add("--org=Org%sMSP=%s/peerOrganizations/org1".formatted(i, keys));
      args.addAll(List.of("--anchor=a%s:1".formatted(i), "--anchor=b%s:2".formatted(i)));
      Path own = generate("p256", "orderers" + i);
      args.add("--orderer-org=Orderer%sMSP=%s/ordererOrganizations/orderer".formatted(i, own));
      args.add("--orderer=o%s:3".formatted(i));
    }

    succeeded(create("many.block", args.toArray(String[]::new)));

    assertThat(read("many.block").config().applicationOrgs())
        .hasSize(ORGANIZATIONS)
        .allSatisfy(member -> {
          String number = member.org().mspId().replaceAll("\\D", "");
          assertThat(member.anchors())
              .containsExactly(
                  new Endpoint("a" + number + ":1"), new Endpoint("b" + number + ":2"));
        });
    assertThat(ConfigBlocks.orderingService(read("many.block").block()).orElseThrow().orderers())
        .extracting(node -> node.endpoint().text())
        .containsExactly("o1:3", "o2:3", "o3:3", "o4:3");
  }

  @Test
  void addressBeforeTheFirstOfSeveralOrganizationsIsAnError() {
    assertError(
        create("a", "--anchor=a:1", org1, "--anchor=b:2", org2, orderer),
        "--anchor appears before the first --org; put it after the organization");
    assertError(
        create("a", org1, "--orderer=a:1", orderer, "--orderer-org=OtherMSP=" + keys),
        "--orderer appears before the first --orderer-org; put it after the organization");
    assertError(create("a", "--anchor=a:1", orderer), "--org=[MSPID=]DIR");
    assertThat(folder.resolve("a")).doesNotExist();
  }

  @Test
  @EnabledOnOs(
      value = {OS.LINUX, OS.MAC},
      disabledReason = "needs symbolic links")
  void cryptogenDirectoriesNeedAnMspId() throws IOException {
    Path others = Files.createDirectories(folder.resolve("others"));
    Files.createSymbolicLink(others.resolve("msp"), keys.resolve("peerOrganizations/org1/msp"));

    assertError(
        create("a", "--org=" + others, orderer),
        "the organization's MSP ID is unknown",
        "--org Org1MSP=" + others);
    succeeded(create("named.block", "--org=MineMSP=" + others, orderer));
    assertThat(read("named.block").config().applicationOrgs())
        .extracting(Organization::org)
        .containsExactly(new OrgId("MineMSP"));
  }

  @Test
  void channelRequiresTheGivenCapability() {
    succeeded(create("v3.block", org1, orderer, "--capability=V3_0"));

    assertThat(read("v3.block").config().rules().level()).isEqualTo(ChannelLevel.V3_0);
  }

  @ParameterizedTest
  @CsvSource({"p256, bc", "p384, bc", "ed25519, bc", "sm2, sm2", "ml-dsa-65, ml-dsa-65"})
  @Tag("slow")
  void channelAcceptsKeysOfEachAlgorithm(String algorithm, String crypto) throws IOException {
    Path keys = generate(algorithm);

    String out = succeeded(createFor(keys, algorithm + ".block"));

    succeeded(examine(keys, crypto, algorithm + ".block"));
    assertThat(out.contains("capability V3_0, required by the Ed25519 keys of Org1MSP"))
        .isEqualTo(algorithm.equals("ed25519"));
    assertThat(out.contains("hearsay.crypto must be " + crypto + " on every node to support"))
        .isEqualTo(!crypto.equals("bc"));
  }

  @Test
  void caWithAnUnsupportedKeyIsAnError() {
    Path keys = folder.resolve("brainpool");
    SignatureAlgorithm algorithm =
        SignatureAlgorithm.named("brainpool")
            .curve("brainpoolP256r1")
            .signature("SHA256withECDSA")
            .build();
    var _ = SampleNetwork.withOneOrganization(keys, algorithm);

    assertError(
        createFor(keys.resolve("crypto"), "a"),
        "ca.org1-cert.pem",
        "its key on the curve brainpoolP256r1 is not supported");
  }

  @Test
  void capabilityThatExcludesKeysIsReported() throws IOException {
    Path keys = generate("ed25519");

    assertThat(succeeded(createFor(keys, "v2.block", "--capability=V2_0")))
        .contains(
            "capability V2_0, so the Ed25519 keys of Org1MSP and OrdererMSP will be rejected");
    CommandResult doctor = examine(keys, "bc", "v2.block");
    assertThat(doctor.exitCode()).isEqualTo(1);
    assertThat(doctor.out()).contains("which requires the channel capability V3_0");
  }

  @Test
  void orderersWithTheSameTlsCertificateAreAnError() {
    assertError(
        create("a", org1, orderer, "--orderer-org=B=" + keys + "/ordererOrganizations/orderer"),
        "server.crt: another orderer has the same TLS certificate");
  }

  @Test
  void existingFileIsNotOverwritten() throws IOException {
    Files.writeString(folder.resolve("mine.block"), "mine");

    succeeded(create("mine.block", org1, orderer, "--if-missing"));
    assertError(
        create("mine.block", org1, orderer),
        "mine.block: already exists and will not be overwritten; specify another file");
    assertThat(folder.resolve("mine.block")).hasContent("mine");
  }

  @Test
  void errorsAreOneLineWithAFix() {
    assertError(create("a", org1), "--orderer-org");
    assertError(create("a", org1, org1, orderer), "Org1MSP is listed twice; specify it once");
    assertError(
        create("a", org1, orderer + "/msp"),
        "no orderers found; specify the directory of an orderer organization");
    assertError(
        create("a", org1, "--anchor=nowhere", orderer), "endpoint 'nowhere' is not host:port");
    assertError(
        create("a", org1, orderer, "--orderer=a:1", "--orderer=b:2"),
        "has 1 orderer, but 2 addresses were given");
    assertError(
        create("a", "--org=crypt/org1", orderer),
        "--org crypt/org1: directory '" + Path.of("crypt/org1") + "' does not exist");
    assertError(
        create("nowhere/a", org1, orderer),
        "directory " + folder.resolve("nowhere") + " does not exist; create it first");
    assertError(
        create("a", org1, "--orderer-org=OrdererMSP=nowhere"),
        "--orderer-org OrdererMSP=nowhere: directory 'nowhere' does not exist");
    String longName = "--channel=" + "c".repeat(250);
    assertError(
        Cli.run("channel", "create", longName, org1, orderer, "--out=" + folder.resolve("a")),
        "the channel name is too long: it has 250 characters, and the limit is 249");
    assertError(create("a", "--org=Org1MSP=" + folder, orderer), "cacerts");
    assertThat(folder.resolve("a")).doesNotExist();
  }
}
