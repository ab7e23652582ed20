// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.generate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.bootstrap.Main;
import dev.hearsay.crypto.generate.CryptoGenerator;
import dev.hearsay.crypto.generate.GeneratorSettings;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.crypto.generate.OrganizationPlan;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.ledger.ChannelFile;
import dev.hearsay.wire.config.ConfigBlocks;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(Lifecycle.PER_CLASS)
class ChannelCreateCommandTest {
  private static final int ORGANIZATIONS = 4;

  @TempDir private static Path folder;
  private String org1 = "";
  private String org2 = "";
  private String orderer = "";
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @BeforeAll
  void generateKeys() {
    Path crypto = folder.resolve("crypto");
    assertThat(
            hearsay(
                "crypto",
                "generate",
                "--out",
                crypto.toString(),
                "--org",
                "Org1MSP:1",
                "--org",
                "Org2MSP:1",
                "--orderer-org",
                "OrdererMSP"))
        .isZero();
    org1 = crypto.resolve("peerOrganizations/org1").toString();
    org2 = crypto.resolve("peerOrganizations/org2").toString();
    orderer = crypto.resolve("ordererOrganizations/orderer").toString();
  }

  @BeforeEach
  void clearOutput() {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
  }

  private int hearsay(String... args) {
    return Main.run(args, new PrintWriter(out, true), new PrintWriter(err, true));
  }

  /** Runs the command with further arguments. */
  private int create(String file, String... more) {
    List<String> args =
        new ArrayList<>(List.of("channel", "create", "--channel", "mychannel", "--out"));
    args.add(folder.resolve(file).toString());
    args.addAll(List.of(more));
    return hearsay(args.toArray(String[]::new));
  }

  private ChannelConfig read(String file) {
    return ChannelFile.named("--channel", "mychannel=" + folder.resolve(file)).config();
  }

  @Test
  void writesABlockFromWhichNodesCanJoin() {
    assertThat(
            create(
                "two.block",
                "--org",
                org1,
                "--anchor",
                "a:1",
                "--anchor",
                "b:2",
                "--org",
                org2,
                "--anchor",
                "c:3",
                "--orderer-org",
                orderer))
        .as(err.toString())
        .isZero();

    assertThat(out.toString().lines())
        .hasSize(3)
        .contains("Org1MSP: anchor peers a:1, b:2", "Org2MSP: anchor peer c:3")
        .first()
        .asString()
        .contains("two.block: genesis block ", " of mychannel");
    ChannelConfig config = read("two.block");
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
      args.addAll(List.of("--org", "Org%sMSP=%s".formatted(i, org1)));
      args.addAll(List.of("--anchor", "a%s:1".formatted(i), "--anchor", "b%s:2".formatted(i)));
      args.addAll(List.of("--orderer-org", "Orderer%sMSP=%s".formatted(i, orderer)));
      args.addAll(List.of("--orderer", "o%s:3".formatted(i)));
    }

    assertThat(create("many.block", args.toArray(String[]::new))).as(err.toString()).isZero();

    ChannelFile file = ChannelFile.read(folder.resolve("many.block"));
    assertThat(file.config().applicationOrgs())
        .hasSize(ORGANIZATIONS)
        .allSatisfy(member -> {
          String number = member.org().mspId().replaceAll("\\D", "");
          assertThat(member.anchors())
              .containsExactly(
                  new Endpoint("a" + number + ":1"), new Endpoint("b" + number + ":2"));
        });
    assertThat(ConfigBlocks.orderingService(file.block()).orElseThrow().orderers())
        .extracting(node -> node.endpoint().text())
        .containsExactly("o1:3", "o2:3", "o3:3", "o4:3");
  }

  @Test
  void addressBeforeTheFirstOfSeveralOrganizationsIsAnError() {
    assertError(
        create(
            "a",
            "--anchor",
            "a:1",
            "--org",
            org1,
            "--anchor",
            "b:2",
            "--org",
            org2,
            "--orderer-org",
            orderer),
        "--anchor appears before the first --org; put it after the organization");
    assertError(
        create(
            "a",
            "--org",
            org1,
            "--orderer",
            "a:1",
            "--orderer-org",
            orderer,
            "--orderer-org",
            "OtherMSP=" + orderer),
        "--orderer appears before the first --orderer-org; put it after the organization");
    assertError(create("a", "--anchor", "a:1", "--orderer-org", orderer), "--org=[MSPID=]DIR");
    assertThat(folder.resolve("a")).doesNotExist();
  }

  @Test
  void foldersOfCryptogenNeedAnMspIdentifier() throws IOException {
    Path others = folder.resolve("others");
    Files.createDirectories(others);
    Files.createSymbolicLink(others.resolve("msp"), Path.of(org1, "msp"));

    assertThat(create("x.block", "--org", others.toString(), "--orderer-org", orderer))
        .isEqualTo(2);
    assertThat(err.toString().lines())
        .singleElement()
        .asString()
        .contains("the organization's MSP ID is unknown")
        .contains("--org Org1MSP=" + others);
    assertThat(create("named.block", "--org", "MineMSP=" + others, "--orderer-org", orderer))
        .as(err.toString())
        .isZero();
    assertThat(read("named.block").applicationOrgs())
        .singleElement()
        .extracting(Organization::org)
        .isEqualTo(new OrgId("MineMSP"));
  }

  @Test
  void channelRequiresTheGivenCapability() {
    assertThat(create("v3.block", "--org", org1, "--orderer-org", orderer, "--capability", "V3_0"))
        .isZero();

    assertThat(read("v3.block").rules().level()).isEqualTo(ChannelLevel.V3_0);
  }

  /** The folder of the keys, and a configuration of the first peer. */
  private Path generate(String algorithm) throws IOException {
    Path keys = folder.resolve(algorithm);
    assertThat(
            hearsay(
                "crypto",
                "generate",
                "--out",
                keys.toString(),
                "--org",
                "Org1MSP:1",
                "--orderer-org",
                "OrdererMSP",
                "--algorithm",
                algorithm,
                "--if-missing"))
        .isZero();
    Files.writeString(
        keys.resolve("core.yaml"),
        """
        peer:
          localMspId: Org1MSP
          mspConfigPath: peerOrganizations/org1/peers/peer0.org1/msp
          gossip: {endpoint: "127.0.0.1:7051"}
        hearsay: {adminAddress: "off"}
        """);
    clearOutput();
    return keys;
  }

  /** Creates a channel for these keys, and has their peer examined. */
  private int examine(Path keys, String... options) {
    String file = keys.getFileName() + String.join("", options) + ".block";
    List<String> args = new ArrayList<>(List.of("--org", keys + "/peerOrganizations/org1"));
    args.addAll(List.of("--orderer-org", keys + "/ordererOrganizations/orderer"));
    args.addAll(List.of(options));
    assertThat(create(file, args.toArray(String[]::new))).as(err.toString()).isZero();
    return hearsay(
        "doctor",
        "--config",
        keys.resolve("core.yaml").toString(),
        "--channel",
        "mychannel=" + folder.resolve(file));
  }

  @ParameterizedTest
  @ValueSource(strings = {"p256", "p384", "ed25519"})
  void channelAcceptsKeysOfEachAlgorithm(String algorithm) throws IOException {
    assertThat(examine(generate(algorithm))).as(out.toString()).isZero();

    assertThat(out.toString().contains("capability V3_0, required by the Ed25519 keys of Org1MSP"))
        .isEqualTo(algorithm.equals("ed25519"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sm2", "ml-dsa-65"})
  void channelAcceptsKeysThatFabricDoesNotHave(String algorithm) throws IOException {
    Path keys = generate(algorithm);
    Path config = keys.resolve("core.yaml");
    Files.writeString(
        config, Files.readString(config).replace("off\"", "off\", crypto: " + algorithm));

    assertThat(examine(keys)).as(out.toString()).isZero();

    assertThat(out.toString())
        .contains(
            "hearsay.crypto must be " + algorithm + " on every node to support the channel's keys");
  }

  @Test
  void authorityWhoseMembersNoNodeCanVerifyIsAnError() {
    Path keys = folder.resolve("brainpool");
    SignatureAlgorithm algorithm =
        SignatureAlgorithm.named("brainpool")
            .curve("brainpoolP256r1")
            .signature("SHA256withECDSA")
            .build();
    GeneratorSettings settings =
        new GeneratorSettings(
            keys,
            List.of(OrganizationPlan.of("Org1MSP", 1)),
            List.of(OrganizationPlan.of("OrdererMSP", 1)),
            KeyAlgorithm.P256,
            List.of());
    var ignored = new CryptoGenerator(Clock.systemUTC()).generate(settings, algorithm);

    int exitCode =
        create(
            "brainpool.block",
            "--org",
            keys + "/peerOrganizations/org1",
            "--orderer-org",
            keys + "/ordererOrganizations/orderer");

    assertError(
        exitCode, "ca.org1-cert.pem", "its key on the curve brainpoolP256r1 is not supported");
  }

  @Test
  void capabilityThatExcludesKeysIsNamed() throws IOException {
    Path keys = generate("ed25519");

    assertThat(examine(keys, "--capability", "V2_0")).isEqualTo(1);

    assertThat(out.toString())
        .contains("capability V2_0, so the Ed25519 keys of Org1MSP and OrdererMSP will be rejected")
        .contains("which requires the channel capability V3_0");
  }

  @Test
  void ifMissingDoesNothingIfTheFileExists() throws IOException {
    Files.writeString(folder.resolve("mine.block"), "mine");

    assertThat(create("mine.block", "--org", org1, "--orderer-org", orderer, "--if-missing"))
        .isZero();

    assertThat(folder.resolve("mine.block")).hasContent("mine");
  }

  @Test
  void existingFileIsNotOverwritten() {
    assertThat(create("once.block", "--org", org1, "--orderer-org", orderer)).isZero();

    assertError(
        create("once.block", "--org", org1, "--orderer-org", orderer),
        "once.block: already exists and will not be overwritten; specify another file");
  }

  @Test
  void errorsAreOneLineWithARemedy() {
    assertError(create("a", "--org", org1), "--orderer-org");
    assertError(
        create("a", "--org", org1, "--org", org1, "--orderer-org", orderer),
        "Org1MSP is listed twice; specify it once");
    assertError(
        create("a", "--org", org1, "--orderer-org", "OrdererMSP=" + orderer + "/msp"),
        "no orderers found; specify the directory of an orderer organization");
    assertError(
        create("a", "--org", org1, "--anchor", "nowhere", "--orderer-org", orderer),
        "endpoint 'nowhere' is not host:port");
    assertError(
        create(
            "a", "--org", org1, "--orderer-org", orderer, "--orderer", "a:1", "--orderer", "b:2"),
        "has 1 orderer, but 2 addresses were given");
    assertError(
        create("a", "--org", "crypt/org1", "--orderer-org", orderer),
        "--org crypt/org1: directory 'crypt/org1' does not exist");
    assertError(
        create("nowhere/a", "--org", org1, "--orderer-org", orderer),
        "directory " + folder.resolve("nowhere") + " does not exist; create it first");
    assertError(
        create("a", "--org", org1, "--orderer-org", "OrdererMSP=nowhere"),
        "--orderer-org OrdererMSP=nowhere: directory 'nowhere' does not exist");
    assertError(
        hearsay(
            "channel",
            "create",
            "--channel",
            "c".repeat(250),
            "--org",
            org1,
            "--orderer-org",
            orderer,
            "--out",
            folder.resolve("a").toString()),
        "the channel name is too long: it has 250 characters, and the limit is 249");
    assertError(create("a", "--org", "Org1MSP=" + folder, "--orderer-org", orderer), "cacerts");
    assertThat(folder.resolve("a")).doesNotExist();
  }

  private void assertError(int exitCode, String... parts) {
    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString().lines())
        .singleElement()
        .asString()
        .startsWith("hearsay: ")
        .contains(parts);
    clearOutput();
  }
}
