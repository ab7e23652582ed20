// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.policy.Principal.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The MSP of an organization, which can be written as an MSP directory or as part of a channel
 * configuration. Each {@code with} method returns a copy that differs in one respect.
 */
final class TestMsp {

  /** The roles in the order of fields 2 to 5 of {@code FabricNodeOUs}. */
  static final List<Role> ROLES = List.of(Role.CLIENT, Role.PEER, Role.ADMIN, Role.ORDERER);

  private final OrgId org;
  private List<TestCertificate> roots = List.of();
  private List<TestCertificate> intermediates = List.of();
  private List<TestCertificate> tlsRoots = List.of();
  private List<TestCertificate> admins = List.of();
  private List<Bytes> crls = List.of();
  private List<Unit> requiredUnits = List.of();
  private boolean enforcesRoles = true;
  private String hashFamily = "SHA2";
  private final Map<Role, Unit> roles = new EnumMap<>(Role.class);

  /**
   * An organizational unit.
   *
   * @param issuer the CA that may assign the unit, or null if every CA may
   */
  record Unit(String name, @Nullable TestCertificate issuer) {}

  private TestMsp(OrgId org) {
    this.org = org;
  }

  /** Creates an MSP with NodeOUs, in which the unit of each role has the role's name. */
  static TestMsp of(String mspId, TestCertificate root) {
    TestMsp msp = new TestMsp(new OrgId(mspId));
    ROLES.forEach(role -> msp.roles.put(role, new Unit(unitOf(role), null)));
    return msp.withRoots(root);
  }

  static String unitOf(Role role) {
    return role.name().toLowerCase(Locale.ROOT);
  }

  private TestMsp with(Consumer<TestMsp> change) {
    TestMsp copy = new TestMsp(org);
    copy.roots = roots;
    copy.intermediates = intermediates;
    copy.tlsRoots = tlsRoots;
    copy.admins = admins;
    copy.crls = crls;
    copy.requiredUnits = requiredUnits;
    copy.enforcesRoles = enforcesRoles;
    copy.hashFamily = hashFamily;
    copy.roles.putAll(roles);
    change.accept(copy);
    return copy;
  }

  TestMsp withRoots(TestCertificate... roots) {
    return with(copy -> copy.roots = List.of(roots));
  }

  TestMsp withIntermediates(TestCertificate... intermediates) {
    return with(copy -> copy.intermediates = List.of(intermediates));
  }

  TestMsp withTlsRoot(TestCertificate root) {
    return with(copy -> copy.tlsRoots = List.of(root));
  }

  TestMsp withAdmin(TestMember admin) {
    return with(copy -> copy.admins = List.of(admin.certificate()));
  }

  TestMsp withCrls(TestCrl... crls) {
    return with(copy -> copy.crls = Stream.of(crls).map(TestCrl::pem).toList());
  }

  TestMsp withEncodedCrl(Bytes crl) {
    return with(copy -> copy.crls = List.of(crl));
  }

  /** Adds a CRL of the first root CA. */
  TestMsp revoking(TestMember member) {
    return withCrls(TestCrl.of(root(), member.certificate().serial()));
  }

  TestMsp withRequiredUnit(String name, TestCertificate issuer) {
    return with(copy -> copy.requiredUnits = List.of(new Unit(name, issuer)));
  }

  TestMsp withRole(Role role, Unit unit) {
    return with(copy -> copy.roles.put(role, unit));
  }

  /** Disables NodeOUs, but keeps their definitions. */
  TestMsp withRolesDisabled() {
    return with(copy -> copy.enforcesRoles = false);
  }

  /** Requires SHA3-256 in the members' ECDSA signatures. Only a channel can configure that. */
  TestMsp withSha3() {
    return with(copy -> copy.hashFamily = "SHA3");
  }

  OrgId org() {
    return org;
  }

  /** Returns the first root CA. */
  TestCertificate root() {
    return roots.getFirst();
  }

  /** Returns a new member, whose certificate the first root CA has issued. */
  TestMember newMember(Role role) {
    TestCertificate issued = root().issue("member", root().key().algorithm().newKey());
    return new TestMember(org, issued.withUnits(unitOf(role)));
  }

  // ---- in a channel configuration

  Organization inChannel() {
    Bytes mspConfig = new Protobuf().bytes(2, fabricMspConfig()).encode();
    return new Organization(org, mspConfig, List.of(), pems(tlsRoots));
  }

  private Bytes fabricMspConfig() {
    Protobuf nodeOus = new Protobuf().number(1, enforcesRoles ? 1 : 0);
    roles.forEach((role, unit) -> nodeOus.bytes(2 + ROLES.indexOf(role), encode(unit)));
    return new Protobuf()
        .text(1, org.mspId())
        .repeated(2, pems(roots))
        .repeated(3, pems(intermediates))
        .repeated(4, pems(admins))
        .repeated(5, crls)
        .repeated(7, requiredUnits.stream().map(TestMsp::encode).toList())
        .message(8, new Protobuf().text(1, hashFamily).text(2, "SHA256"))
        .repeated(9, pems(tlsRoots))
        .message(11, nodeOus)
        .encode();
  }

  private static Bytes encode(Unit unit) {
    return new Protobuf().repeated(1, issuerOf(unit)).text(2, unit.name()).encode();
  }

  private static List<Bytes> issuerOf(Unit unit) {
    return unit.issuer() == null ? List.of() : List.of(unit.issuer().pem());
  }

  private static List<Bytes> pems(List<TestCertificate> certificates) {
    return certificates.stream().map(TestCertificate::pem).toList();
  }

  // ---- as a directory

  /** Writes the MSP directory of a node, and its private key. */
  void write(Path directory, TestMember node, Path keystore) throws IOException {
    write(directory.resolve("cacerts"), pems(roots));
    write(directory.resolve("intermediatecerts"), pems(intermediates));
    write(directory.resolve("tlscacerts"), pems(tlsRoots));
    write(directory.resolve("admincerts"), pems(admins));
    write(directory.resolve("crls"), crls);
    write(directory.resolve("signcerts"), List.of(node.pem()));
    Files.write(Files.createDirectories(keystore).resolve("priv_sk"), node.key().pem().toArray());
    Files.writeString(directory.resolve("config.yaml"), configYaml());
  }

  private static void write(Path directory, List<Bytes> files) throws IOException {
    for (int i = 0; i < files.size(); i++) {
      Files.write(Files.createDirectories(directory).resolve(i + ".pem"), files.get(i).toArray());
    }
  }

  private String configYaml() {
    StringBuilder yaml = new StringBuilder();
    for (Unit unit : requiredUnits) {
      yaml.append("OrganizationalUnitIdentifiers:\n  - ").append(yamlOf(unit));
    }
    yaml.append("NodeOUs:\n  Enable: ").append(enforcesRoles).append('\n');
    roles.forEach((role, unit) -> {
      String name = role.name().charAt(0) + unitOf(role).substring(1);
      yaml.append("  ").append(name).append("OUIdentifier:\n    ").append(yamlOf(unit));
    });
    return yaml.toString();
  }

  private String yamlOf(Unit unit) {
    String certificate =
        unit.issuer() == null
            ? ""
            : "Certificate: cacerts/" + roots.indexOf(unit.issuer()) + ".pem\n    ";
    return certificate + "OrganizationalUnitIdentifier: " + unit.name() + "\n";
  }
}
