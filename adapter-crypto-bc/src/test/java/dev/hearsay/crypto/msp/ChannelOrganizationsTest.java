// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.fixture.TestNetworks;
import dev.hearsay.crypto.fixture.TestOrg;
import dev.hearsay.crypto.generate.GeneratedNetwork;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.wire.der.PemBlock;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ChannelOrganizationsTest {

  private static final List<Endpoint> ANCHORS = List.of(Endpoint.of("peer0.org1", 7051));

  @TempDir private Path folder;

  @Test
  void organizationCanBeReadFromTheFolderOfAMember() {
    GeneratedNetwork.Organization org =
        TestNetworks.organization(folder.resolve("net")).peerOrganizations().getFirst();
    ChannelConfig.Organization read =
        ChannelOrganizations.read(org.mspFolder(), "Org1MSP", ANCHORS);
    assertThat(ChannelOrganizations.read(org.nodes().getFirst().mspFolder(), "Org1MSP", ANCHORS))
        .isEqualTo(read);
    assertThat(read.anchors()).isEqualTo(ANCHORS);
    assertThat(read.tlsCertificates())
        .containsExactly(
            Bytes.utf8(TestNetworks.read(org.nodes().getFirst().tlsFolder().resolve("ca.crt"))));
    assertThat(MspConfigCodec.decode("channel", read.msp()).orElseThrow().mspId())
        .isEqualTo("Org1MSP");
  }

  @Test
  void missingFolderIsReported() {
    Path missing = folder.resolve("missing");
    assertThatExceptionOfType(CryptoConfigurationException.class)
        .isThrownBy(() -> ChannelOrganizations.read(missing, "Org1MSP", List.of()))
        .withMessageContaining(missing.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"crls/2027/a", "cacerts/a"})
  void crlThatTheChannelWouldNotGetIsReported(String file) {
    TestOrg org = new TestOrg("Org1MSP");
    write("cacerts/a", org.root().certificate().pem());
    write(file, Bytes.concat(List.of(org.root().certificate().pem(), crl(org))));

    assertThatExceptionOfType(CryptoConfigurationException.class)
        .isThrownBy(this::read)
        .withMessageContaining(folder.resolve(file) + ": contains a CRL");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cacerts",
        "intermediatecerts",
        "tlscacerts",
        "tlsintermediatecerts",
        "admincerts",
        "crls",
        "role",
        "unit"
      })
  void onlyTheCertificateOrCrlOfAFileEntersTheChannel(String directory) {
    TestOrg org = new TestOrg("Org1MSP");
    Bytes ca = org.root().certificate().pem();
    Stream.of("cacerts/a", "tlscacerts/a", "role/a", "unit/a").forEach(file -> write(file, ca));
    write(
        "config.yaml",
        Bytes.utf8(
            """
            OrganizationalUnitIdentifiers: [{Certificate: unit/a, OrganizationalUnitIdentifier: u}]
            NodeOUs:
              Enable: true
              AdminOUIdentifier: {Certificate: role/a, OrganizationalUnitIdentifier: admin}
            """));
    Bytes pem = directory.equals("crls") ? crl(org) : ca;
    write(directory + "/a", pem);
    ChannelConfig.Organization plain = read();
    Bytes key = PemBlock.encode("PRIVATE KEY", org.root().keys().getPrivate().getEncoded());

    write(
        directory + "/a",
        Bytes.utf8("Exported\n" + pem.toUtf8().replace("\n", "\r\r\n") + key.toUtf8()));

    assertThat(read()).isEqualTo(plain);
  }

  @Test
  void allCertificatesInATlsCaFileEnterTheChannel() {
    Bytes first = new TestOrg("Org1MSP").root().certificate().pem();
    Bytes both = Bytes.utf8(first.toUtf8() + new TestOrg("B").root().certificate().pem().toUtf8());
    write("cacerts/a", first);
    write("tlscacerts/a", both);

    assertThat(read().tlsCertificates()).containsExactly(both);
  }

  @Test
  void fileWithTwoCrlsIsReported() {
    TestOrg org = new TestOrg("Org1MSP");
    write("cacerts/a", org.root().certificate().pem());
    write("crls/a", Bytes.utf8(crl(org).toUtf8() + crl(org).toUtf8()));

    assertThatExceptionOfType(CryptoConfigurationException.class)
        .isThrownBy(this::read)
        .withMessageStartingWith(folder.resolve("crls/a") + ": does not contain exactly one");
  }

  private static Bytes crl(TestOrg org) {
    return org.root().revocationList(List.of(BigInteger.ONE), TestOrg.BEGIN);
  }

  private void write(String file, Bytes content) {
    TestNetworks.write(folder.resolve(file), content);
  }

  private ChannelConfig.Organization read() {
    return ChannelOrganizations.read(folder, "Org1MSP", List.of());
  }
}
