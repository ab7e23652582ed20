// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import static dev.hearsay.testkit.examples.ed25519.Ed25519TestNetwork.NOW;
import static dev.hearsay.testkit.examples.ed25519.Ed25519TestNetwork.ORG1;
import static dev.hearsay.testkit.examples.ed25519.Ed25519TestNetwork.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.testkit.examples.ed25519.Fields.MalformedMessageException;
import dev.hearsay.wire.msp.FabricMSPConfig;
import dev.hearsay.wire.msp.FabricNodeOUs;
import dev.hearsay.wire.msp.FabricOUIdentifier;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The roles of a certificate with the organizational unit {@code peer}. */
final class Ed25519RolesTest {
  private final Ed25519TestNetwork network;
  private final X509Certificate member;

  Ed25519RolesTest(@TempDir Path folder) {
    network = new Ed25519TestNetwork(folder);
    member = network.issueCertificate(ORG1, NOW.plusSeconds(60));
  }

  @Test
  void aListedCertificateIsAnAdministrator() throws MalformedMessageException {
    ByteString pem = ByteString.copyFrom(Ed25519Identity.of(ORG1, member).pem().toArray());

    assertThat(rolesIn(FabricMSPConfig.newBuilder().addAdmins(pem)))
        .containsOnly(Role.MEMBER, Role.ADMIN);
  }

  @Test
  void aUnitGrantsItsRoleOnlyIfTheNamedCaIssuedTheCertificate() throws MalformedMessageException {
    assertThat(rolesIn(nodeOus().setAdminOuIdentifier(unit(ORG1))))
        .containsOnly(Role.MEMBER, Role.ADMIN);
    assertThat(rolesIn(nodeOus().setAdminOuIdentifier(unit(ORG2)))).containsOnly(Role.MEMBER);
  }

  @Test
  void disabledUnitsGrantNoRole() throws MalformedMessageException {
    assertThat(rolesIn(nodeOus().setEnable(false).setAdminOuIdentifier(unit(ORG1))))
        .containsOnly(Role.MEMBER);
  }

  @Test
  void aCertificateThatMatchesTwoRolesGetsNeither() throws MalformedMessageException {
    assertThat(rolesIn(nodeOus().setAdminOuIdentifier(unit(ORG1)).setPeerOuIdentifier(unit(ORG1))))
        .containsOnly(Role.MEMBER);
  }

  private static FabricNodeOUs.Builder nodeOus() {
    return FabricNodeOUs.newBuilder().setEnable(true);
  }

  private FabricOUIdentifier.Builder unit(OrgId issuer) {
    return FabricOUIdentifier.newBuilder()
        .setOrganizationalUnitIdentifier("peer")
        .setCertificate(
            ByteString.copyFrom(network.rootAuthority(issuer).certificate().pem().toArray()));
  }

  private Set<Role> rolesIn(FabricNodeOUs.Builder nodeOus) throws MalformedMessageException {
    return rolesIn(FabricMSPConfig.newBuilder().setFabricNodeOus(nodeOus));
  }

  private Set<Role> rolesIn(FabricMSPConfig.Builder msp) throws MalformedMessageException {
    return Ed25519Roles.of(Fields.of(Bytes.wrap(msp.build().toByteArray()))).rolesOf(member);
  }
}
