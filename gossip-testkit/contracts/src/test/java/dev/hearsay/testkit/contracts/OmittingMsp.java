// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import com.google.protobuf.ByteString;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.wire.der.PemBlock;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.EdECKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.naming.NamingException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.hyperledger.fabric.protos.msp.FabricNodeOUs;
import org.hyperledger.fabric.protos.msp.FabricOUIdentifier;

/** The MSP of an {@link OmittingCrypto}. A failed check throws an exception. */
final class OmittingMsp {

  private static final String NAME_CONSTRAINTS = "2.5.29.30";

  private final Omission omitted;
  private final FabricMSPConfig config;
  private final List<X509Certificate> roots = new ArrayList<>();
  private final List<X509Certificate> intermediates;
  private final List<X509Certificate> admins;
  private final List<X509CRL> crls = new ArrayList<>();

  /** A valid certificate, followed by the certificates of its CAs. */
  record Member(OrgId org, ByteString pem, List<X509Certificate> chain, Set<Role> roles) {

    X509Certificate certificate() {
      return chain.getFirst();
    }

    Bytes certifiers() throws GeneralSecurityException {
      MessageDigest digest = Sha256.digest();
      for (X509Certificate ca : chain.subList(1, chain.size())) {
        digest.update(ca.getEncoded());
      }
      return Bytes.wrap(digest.digest());
    }
  }

  OmittingMsp(Omission omitted, FabricMSPConfig config) throws Exception {
    this.omitted = omitted;
    this.config = config;
    roots.addAll(parse(config.getRootCertsList()));
    if (omitted == Omission.SEPARATE_TLS_CAS) {
      roots.addAll(parse(config.getTlsRootCertsList()));
    }
    intermediates = parse(config.getIntermediateCertsList());
    admins = parse(config.getAdminsList());
    for (ByteString crl : config.getRevocationListList()) {
      crls.add((X509CRL) CertificateFactory.getInstance("X.509").generateCRL(crl.newInput()));
    }
    omitted.require(
        Omission.HASH_FAMILY, !config.getCryptoConfig().getSignatureHashFamily().equals("SHA3"));
    omitted.require(Omission.ROOT_CAS, !roots.isEmpty());
    boolean hasRoles = config.getFabricNodeOus().getEnable();
    omitted.require(Omission.ADMINISTRATORS, hasRoles || !admins.isEmpty());
    for (X509Certificate admin : admins) {
      Set<Role> roles = rolesOf(admin, chainOf(admin).get(1));
      omitted.require(
          Omission.ROLES_OF_ADMINISTRATORS,
          !roles.contains(Role.PEER) && !roles.contains(Role.ORDERER));
    }
  }

  static X509Certificate parse(ByteString pem) throws GeneralSecurityException {
    Bytes der = PemBlock.first(Bytes.wrap(pem.toByteArray())).orElseThrow().content();
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(der.toArray()));
  }

  private static List<X509Certificate> parse(List<ByteString> pems)
      throws GeneralSecurityException {
    List<X509Certificate> certificates = new ArrayList<>();
    for (ByteString pem : pems) {
      certificates.add(parse(pem));
    }
    return certificates;
  }

  Member validate(ByteString pem, ChannelLevel level) throws Exception {
    X509Certificate leaf = parse(pem);
    PublicKey key = leaf.getPublicKey();
    omitted.require(Omission.KEY_TYPE, key instanceof ECKey || key instanceof EdECKey);
    omitted.require(
        Omission.ED25519_CAPABILITY, !(key instanceof EdECKey) || level == ChannelLevel.V3_0);
    omitted.require(Omission.MEMBER_IS_NO_CA, leaf.getBasicConstraints() < 0);
    omitted.require(
        Omission.VALIDITY_PERIOD,
        leaf.getNotBefore().toInstant().isBefore(leaf.getNotAfter().toInstant()));
    List<X509Certificate> chain = chainOf(leaf);
    for (X509Certificate each : chain) {
      omitted.require(
          intermediates.contains(each)
              ? Omission.EXTENSIONS_OF_INTERMEDIATES
              : Omission.CRITICAL_EXTENSIONS,
          !each.hasUnsupportedCriticalExtension());
      List<String> purposes = each.getExtendedKeyUsage();
      omitted.require(
          Omission.EXTENDED_KEY_USAGE,
          purposes == null || purposes.contains(TestCertificate.SERVER_AUTHENTICATION));
    }
    for (int i = 1; i < chain.size(); i++) {
      checkIssuer(chain.get(i), i - 1, leaf);
      checkRevocation(chain.get(i - 1), chain.get(i));
    }
    omitted.require(
        Omission.ISSUER_WITHOUT_INTERMEDIATES,
        intermediates.stream().noneMatch(below -> hasIssued(chain.get(1), below)));
    return new Member(new OrgId(config.getName()), pem, chain, rolesOf(leaf, chain.get(1)));
  }

  private List<X509Certificate> chainOf(X509Certificate leaf) {
    List<X509Certificate> chain = new ArrayList<>(List.of(leaf));
    do {
      List<X509Certificate> issuers =
          Stream.concat(roots.stream(), intermediates.stream())
              .filter(ca -> !chain.contains(ca) && hasIssued(ca, chain.getLast()))
              .toList();
      omitted.require(Omission.SINGLE_CHAIN, issuers.size() <= 1);
      omitted.require(Omission.SHA1, !chain.getLast().getSigAlgName().startsWith("SHA1"));
      chain.add(issuers.getFirst());
    } while (!roots.contains(chain.getLast()) && omitted != Omission.CHAIN_TO_A_ROOT);
    return chain;
  }

  private boolean hasIssued(X509Certificate ca, X509Certificate certificate) {
    return (omitted == Omission.ISSUER_NAME
            || ca.getSubjectX500Principal().equals(certificate.getIssuerX500Principal()))
        && (omitted == Omission.CA_SIGNATURE
            || OmittingCrypto.succeeds(() -> certificate.verify(ca.getPublicKey())));
  }

  private void checkIssuer(X509Certificate ca, int casBelow, X509Certificate leaf) {
    omitted.require(Omission.ISSUER_IS_A_CA, ca.getBasicConstraints() >= 0);
    omitted.require(Omission.PATH_LENGTH, casBelow <= Math.max(0, ca.getBasicConstraints()));
    omitted.require(Omission.KEY_USAGE, ca.getKeyUsage()[5]);
    omitted.require(
        Omission.VALIDITY_OF_THE_CA,
        OmittingCrypto.succeeds(() -> ca.checkValidity(leaf.getNotBefore())));
    omitted.require(Omission.NAME_CONSTRAINTS, ca.getExtensionValue(NAME_CONSTRAINTS) == null);
  }

  private void checkRevocation(X509Certificate certificate, X509Certificate issuer) {
    for (X509CRL crl : omitted == Omission.LATER_CRLS ? crls.stream().limit(1).toList() : crls) {
      boolean applies =
          (omitted == Omission.CRL_SIGNATURE
                  || OmittingCrypto.succeeds(() -> crl.verify(issuer.getPublicKey())))
              && (omitted != Omission.OUTDATED_CRLS
                  || crl.getNextUpdate().toInstant().isAfter(CryptoTestBed.EARLIER));
      omitted.require(
          intermediates.contains(certificate) ? Omission.REVOCATION_OF_CAS : Omission.REVOCATION,
          !applies || crl.getRevokedCertificate(certificate.getSerialNumber()) == null);
    }
  }

  private Set<Role> rolesOf(X509Certificate leaf, X509Certificate issuer) throws Exception {
    List<?> units = unitsOf(leaf);
    for (FabricOUIdentifier unit : config.getOrganizationalUnitIdentifiersList()) {
      omitted.require(
          Omission.REQUIRED_UNITS,
          units.contains(unit.getOrganizationalUnitIdentifier()) && mayAssign(issuer, unit));
    }
    Set<Role> roles = EnumSet.noneOf(Role.class);
    FabricNodeOUs nodeOus = config.getFabricNodeOus();
    if (nodeOus.getEnable() || omitted == Omission.NODE_OUS_ENABLED) {
      for (var role :
          Map.of(
                  Role.CLIENT, nodeOus.getClientOuIdentifier(),
                  Role.PEER, nodeOus.getPeerOuIdentifier(),
                  Role.ADMIN, nodeOus.getAdminOuIdentifier(),
                  Role.ORDERER, nodeOus.getOrdererOuIdentifier())
              .entrySet()) {
        if (units.contains(role.getValue().getOrganizationalUnitIdentifier())) {
          omitted.require(Omission.CA_OF_A_ROLE, mayAssign(issuer, role.getValue()));
          roles.add(role.getKey());
        }
      }
      omitted.require(Omission.ANY_ROLE, !roles.isEmpty());
      omitted.require(Omission.SINGLE_ROLE, roles.size() <= 1);
    }
    if (omitted == Omission.LISTED_ADMINISTRATOR
        ? admins.stream().anyMatch(admin -> admin.getSerialNumber().equals(leaf.getSerialNumber()))
        : admins.contains(leaf)) {
      roles.add(Role.ADMIN);
    }
    roles.add(Role.MEMBER);
    return roles;
  }

  private static boolean mayAssign(X509Certificate issuer, FabricOUIdentifier unit)
      throws GeneralSecurityException {
    return unit.getCertificate().isEmpty() || parse(unit.getCertificate()).equals(issuer);
  }

  static List<?> unitsOf(X509Certificate certificate) throws NamingException {
    List<Object> units = new ArrayList<>();
    for (Rdn rdn : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
      if (rdn.toAttributes().get("OU") != null) {
        units.addAll(Collections.list(rdn.toAttributes().get("OU").getAll()));
      }
    }
    return units;
  }
}
