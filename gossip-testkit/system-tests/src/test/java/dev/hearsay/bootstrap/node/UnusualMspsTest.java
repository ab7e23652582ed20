// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.node;

import static dev.hearsay.bootstrap.node.UnusualCa.root;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.bootstrap.Cli;
import dev.hearsay.crypto.block.BlockMaker;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService.BlockVerdict;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.fixtures.LogCapture;
import dev.hearsay.fixtures.process.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A CRL that Fabric applies is applied, any other causes a warning, and no CA stops a channel
 * needlessly.
 */
class UnusualMspsTest {
  private static final OrgId ORG2 = new OrgId("Org2MSP");
  private static final ChannelId CHANNEL = ChannelId.of("unusual");
  private static final String ANY_POLICY = "2.5.29.32.0";

  @TempDir private Path temporary;
  private NodeFolder folder;
  private CryptoAdapter crypto;
  private final LogCapture nodeLog = new LogCapture("hearsay.node");
  private final LogCapture adapterLog = new LogCapture("dev.hearsay.crypto");

  @BeforeEach
  void generateKeys() {
    folder = new NodeFolder(temporary);
    crypto = folder.crypto();
  }

  @AfterEach
  void stopCapturing() {
    nodeLog.close();
    adapterLog.close();
  }

  @ParameterizedTest
  @EnumSource
  void memberHasFabricsVerdictAndASkippedCrlIsReportedOnce(UnusualMsp shape) {
    UnusualCa ca = shape.newCa();
    ChannelConfig config = config(CHANNEL, ca.addTo(org2()));

    crypto.channels().accept(config);
    crypto.channels().accept(config);

    assertThat(verdictOn(ca.member(ORG2)) instanceof IdentityVerdict.Valid)
        .isEqualTo(shape.isMemberValid());
    if (shape.warning().isEmpty()) {
      assertThat(warnings("unusual")).isEmpty();
    } else {
      assertThat(warnings("unusual"))
          .singleElement()
          .asString()
          .contains("channel unusual, MSP Org2MSP", shape.warning());
    }
  }

  @Test
  void eachChannelThatSharesAnMspIsNamedButHistoryIsSilent() {
    Bytes msp = UnusualMsp.WRONG_KEY_IDENTIFIER.newCa().addTo(org2());

    LedgerCrypto.of(crypto.service()).verifyPast(config(ChannelId.of("unusual-past"), msp), 5);
    assertThat(
            LedgerCrypto.of(crypto.service()).verifierOf(config(ChannelId.of("unusual-past"), msp)))
        .isPresent();
    crypto.channels().accept(config(CHANNEL, msp));

    assertThat(warnings("unusual"))
        .singleElement()
        .asString()
        .contains("channel unusual,", "harmless")
        .doesNotContain("past");
  }

  @Test
  void crlOfATlsCaCausesNoWarning() {
    UnusualCa tls = root().intermediate();
    Bytes msp = UnusualCa.withCrl(tls.addAsTlsCaTo(org2()), tls.crl(UnusualCa.MEMBER_SERIAL));

    crypto.channels().accept(config(CHANNEL, msp));

    assertThat(warnings("unusual")).isEmpty();
  }

  @Test
  void caThatASha1CrlRevokesLosesItsMembersButLeavesTheConfigurationUsable() {
    UnusualCa root = root();
    UnusualCa revoked = root.intermediate();
    root.with(root.crl(UnusualCa.CA_SERIAL).sha1(X9ObjectIdentifiers.ecdsa_with_SHA1));

    crypto.channels().accept(config(CHANNEL, revoked.addTo(org2())));

    assertThat(verdictOn(revoked.member(ORG2)))
        .isInstanceOfSatisfying(
            IdentityVerdict.Refused.class,
            refused -> assertThat(refused.reason()).isEqualTo(Rejection.REVOKED_IDENTITY));
  }

  @ParameterizedTest
  @EnumSource(names = {"SHA1_CRL", "BYTES_AFTER_SIGNATURE", "EMPTY_EXCLUDED_DNS_NAME"})
  void signerThatIsRefusedForNewBlocksRemainsValidInHistory(UnusualMsp shape) {
    UnusualCa ca = shape.newCa();
    Organization signers = organization(ca.addTo(org2()));
    ChannelConfig config =
        new ChannelConfig(CHANNEL, 1, List.of(folder.firstOrgInChannel()), List.of(signers));
    Bytes block =
        new BlockMaker(CHANNEL, ca.member(ORG2), new SplittableRandom(1)).next("data").serialized();
    crypto.channels().accept(config);

    assertThat(crypto.service().verifyBlock(CHANNEL, 1, block))
        .isInstanceOf(BlockVerdict.Refused.class);
    LedgerCrypto.of(crypto.service()).verifyPast(config, 1);
    assertThat(crypto.service().verifyBlock(CHANNEL, 1, block))
        .isInstanceOf(BlockVerdict.Valid.class);
  }

  static Stream<UnusualCa> casThatNeedPolicyEvaluation() {
    Extension explicit = UnusualMsp.explicitPolicy();
    return Stream.of(
        root().intermediate(explicit),
        root().intermediate(UnusualMsp.mapping(ANY_POLICY, "1.2.3.4")),
        root().intermediate(UnusualMsp.mapping("1.2.3.4", ANY_POLICY)),
        root(UnusualMsp.inhibitAnyPolicy()).intermediate(notCritical(explicit)),
        root().intermediate(new Extension(Extension.policyMappings, true, new byte[] {5, 0})));
  }

  @ParameterizedTest
  @MethodSource("casThatNeedPolicyEvaluation")
  void caThatNeedsPolicyEvaluationIsRefusedWithTheReason(UnusualCa ca) {
    assertThatThrownBy(() -> crypto.channels().accept(config(CHANNEL, ca.addAsTlsCaTo(org2()))))
        .hasMessageContainingAll(
            "tls_intermediate_certs", "does not evaluate certificate policies");
  }

  @Test
  void policyExtensionsThatAreNotCriticalAreIgnored() {
    UnusualCa ca = root().intermediate(notCritical(UnusualMsp.explicitPolicy()));

    crypto.channels().accept(config(CHANNEL, ca.addTo(org2())));

    assertThat(verdictOn(ca.member(ORG2))).isInstanceOf(IdentityVerdict.Valid.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "doctor"})
  void commandReportsASkippedLocalCrlAndStillSucceeds(String command) throws IOException {
    Path file = Files.createDirectories(crls()).resolve("old.pem");
    Files.write(file, root().crl(UnusualCa.MEMBER_SERIAL).pem().toArray());
    folder.with("peer.gossip.externalEndpoint", folder.value("peer.listenAddress"));

    CommandResult result =
        Cli.run(List.of(command, "--config", folder.write("core.yaml").toString()));

    assertThat(result.out()).contains(file + ": this CRL revokes nothing");
    assertThat(result.exitCode()).as(result.text()).isZero();
    assertThat(warnings(file.toString())).hasSize(1);
  }

  @Test
  void crlInATlsFileIsReported() throws IOException {
    Path roots = temporary.resolve("tls-roots.pem");
    Files.copy(temporary.resolve(folder.value("peer.tls.rootcert.file")), roots);
    appendCrl(roots);
    folder.with("peer.tls.rootcert.file", roots.toString());

    CommandResult result =
        Cli.run(List.of("check", "--config", folder.write("core.yaml").toString()));

    assertThat(result.exitCode()).as(result.text()).isZero();
    assertThat(warnings(roots.toString()))
        .singleElement()
        .asString()
        .contains("TLS handshakes do not check CRLs");
  }

  private Path crls() {
    return folder.peer(0).mspFolder().resolve("crls");
  }

  private static void appendCrl(Path file) throws IOException {
    Files.writeString(
        file, Files.readString(file) + root().crl(UnusualCa.MEMBER_SERIAL).pem().toUtf8());
  }

  private static Extension notCritical(Extension extension) {
    return new Extension(extension.getExtnId(), false, extension.getExtnValue());
  }

  private Bytes org2() {
    return folder.secondOrgInChannel().msp();
  }

  private static Organization organization(Bytes msp) {
    return new Organization(ORG2, msp, List.of(), List.of());
  }

  private ChannelConfig config(ChannelId channel, Bytes org2) {
    return new ChannelConfig(
        channel, 1, List.of(folder.firstOrgInChannel(), organization(org2)), List.of());
  }

  private IdentityVerdict verdictOn(SigningIdentity member) {
    return crypto.service().validate(member.identity().identity());
  }

  /** Other tests log at the same time, so only the lines about a subject count. */
  private List<String> warnings(String subject) {
    return Stream.concat(nodeLog.lines().stream(), adapterLog.lines().stream())
        .filter(line -> line.startsWith("WARN") && line.contains(subject))
        .toList();
  }
}
