// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.domain.policy.Principal.Role;
import dev.hearsay.domain.port.MessageCryptoService.IdentityVerdict;
import dev.hearsay.testkit.examples.ed25519.Fields.MalformedMessageException;
import dev.hearsay.testkit.examples.pem.PemReader;
import dev.hearsay.testkit.examples.pem.UnusableMaterialException;
import dev.hearsay.wire.der.PemFile;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The MSP of one organization, which decides whether an identity is a member. Thread-safe.
 *
 * <p>An MSP consists of the organization's root certificates and the CRLs that those roots signed.
 * In a channel configuration, the certificates and CRLs are stored in Fabric's {@code MSPConfig}.
 * In an MSP directory, they are the files in {@code cacerts} and {@code crls}. Intermediate CAs
 * issue no members here, and as in Fabric, neither does the root above them.
 */
final class Ed25519Msp {

  /** The cache of valid identities is cleared when it reaches this size. */
  private static final int MAX_CACHED = 1024;

  private static final int CERTIFICATE_SIGNING = 5;
  private static final String NAME_CONSTRAINTS = "2.5.29.30";

  /** The extended key usages for server authentication and for any purpose. */
  private static final Set<String> USABLE_PURPOSES = Set.of("1.3.6.1.5.5.7.3.1", "2.5.29.37.0");

  private final OrgId org;
  private final Set<X509Certificate> roots = new LinkedHashSet<>();
  private final List<X509Certificate> intermediates;
  private final List<X509CRL> revocationLists;
  private final Ed25519Roles roles;
  private final Map<PeerIdentity, IdentityVerdict> validIdentities = new ConcurrentHashMap<>();

  /**
   * Reads an MSP.
   *
   * @throws UnusableMaterialException if there is no root certificate, a root does not have an
   *     Ed25519 key, or a CRL was not signed by any root
   */
  private Ed25519Msp(
      OrgId org,
      Stream<Bytes> rootFiles,
      Stream<Bytes> intermediateFiles,
      Stream<Bytes> crlFiles,
      Ed25519Roles roles) {
    this.org = org;
    this.roles = roles;
    try {
      certificatesIn(rootFiles).forEach(this::addRoot);
      if (roots.isEmpty()) {
        throw new UnusableMaterialException("it has no root certificate");
      }
      this.intermediates =
          certificatesIn(intermediateFiles).stream().filter(ca -> !roots.contains(ca)).toList();
      this.revocationLists =
          crlFiles.flatMap(file -> PemReader.revocationLists(file).stream()).toList();
    } catch (UnusableMaterialException e) {
      throw new UnusableMaterialException(
          "the MSP of " + org + " cannot be used: " + e.getMessage(), e);
    }
    if (!revocationLists.stream().allMatch(this::isSignedByRoot)) {
      throw new UnusableMaterialException(
          "the MSP of " + org + " has a revocation list that none of its roots signed: remove it");
    }
  }

  /** As in Fabric, a file without a PEM block is skipped. */
  private static List<X509Certificate> certificatesIn(Stream<Bytes> files) {
    return files
        .filter(file -> !PemFile.blocks(file).isEmpty())
        .flatMap(file -> PemReader.certificates(file).stream())
        .toList();
  }

  private void addRoot(X509Certificate root) {
    if (!Ed25519Signatures.isEd25519(root.getPublicKey()) || root.getBasicConstraints() < 0) {
      throw new UnusableMaterialException(
          "a root is not a CA certificate with an Ed25519 key; create one with 'hearsay crypto"
              + " generate --algorithm ed25519'");
    }
    roots.add(root);
  }

  private boolean isSignedByRoot(X509CRL list) {
    for (X509Certificate root : roots) {
      try {
        list.verify(root.getPublicKey(), Ed25519Signatures.provider());
        return true;
      } catch (GeneralSecurityException e) {
        // Another root may have signed the CRL.
      }
    }
    return false;
  }

  /** Returns the MSP of an organization in a channel configuration. */
  static Ed25519Msp of(Organization organization) {
    try {
      Fields msp = Fields.of(organization.msp()).message(2);
      OrgId org = organization.org();
      if (!msp.bytes(1).toUtf8().equals(org.mspId())) {
        throw new UnusableMaterialException("the MSP of " + org + " has another name");
      }
      Ed25519Msp read =
          new Ed25519Msp(org, msp.all(2), msp.all(3), msp.all(5), Ed25519Roles.of(msp));
      if (!read.roles.hasAdministrators(read::isIssued)) {
        throw new UnusableMaterialException("the MSP of " + org + " has no valid administrators");
      }
      return read;
    } catch (MalformedMessageException e) {
      throw new UnusableMaterialException(
          "the MSP of " + organization.org() + " cannot be decoded", e);
    }
  }

  /** Reads the MSP from the directory of an organization or of one of its nodes. */
  static Ed25519Msp read(Path mspFolder, OrgId org) {
    Function<String, Stream<Bytes>> filesIn =
        folder -> PemReader.filesIn(mspFolder.resolve(folder)).stream().map(PemReader::read);
    return new Ed25519Msp(
        org,
        filesIn.apply("cacerts"),
        filesIn.apply("intermediatecerts"),
        filesIn.apply("crls"),
        ConfigYaml.read(mspFolder));
  }

  /** Returns the roles of a valid member. */
  Set<Role> rolesOf(Ed25519Identity member) {
    return roles.rolesOf(member.certificate());
  }

  /** Checks that a root CA issued the identity's certificate and has not revoked it. */
  IdentityVerdict validate(Ed25519Identity identity) {
    IdentityVerdict cached = validIdentities.get(identity.serialized());
    if (cached != null) {
      return cached;
    }
    IdentityVerdict verdict = validateCertificate(identity);
    if (verdict instanceof IdentityVerdict.Valid) {
      if (validIdentities.size() >= MAX_CACHED) {
        validIdentities.clear();
      }
      validIdentities.put(identity.serialized(), verdict);
    }
    return verdict;
  }

  private IdentityVerdict validateCertificate(Ed25519Identity identity) {
    X509Certificate certificate = identity.certificate();
    if (!Ed25519Signatures.isEd25519(certificate.getPublicKey())) {
      return invalid("its key is not an Ed25519 key");
    }
    if (certificate.getBasicConstraints() >= 0) {
      return invalid("its certificate is a CA certificate");
    }
    if (!isIssued(certificate)) {
      return invalid(org + " did not issue it");
    }
    if (!roles.admits(certificate)) {
      return invalid("it lacks a required organizational unit, or does not have exactly one role");
    }
    if (revocationLists.stream().anyMatch(list -> list.isRevoked(certificate))) {
      return new IdentityVerdict.Refused(Rejection.REVOKED_IDENTITY, org + " has revoked it");
    }
    return new IdentityVerdict.Valid(identity.validated());
  }

  private static IdentityVerdict invalid(String detail) {
    return new IdentityVerdict.Refused(Rejection.INVALID_IDENTITY, detail);
  }

  /** Returns whether a certificate has exactly one valid chain, as Fabric requires. */
  private boolean isIssued(X509Certificate certificate) {
    return roots.stream().filter(root -> isValidChain(certificate, root)).count() == 1;
  }

  /**
   * Validates a chain as of the start of the certificate's validity period, because identity
   * validation in the crypto port ignores expiration.
   */
  private boolean isValidChain(X509Certificate certificate, X509Certificate root) {
    Date issued = Date.from(certificate.getNotBefore().toInstant().plusSeconds(1));
    try {
      PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(root, null)));
      parameters.setRevocationEnabled(false);
      parameters.setDate(issued);
      CertPathValidator.getInstance("PKIX")
          .validate(
              CertificateFactory.getInstance("X.509").generateCertPath(List.of(certificate)),
              parameters);
      // The JDK uses only the name and key of a trust anchor, so the rest is checked here.
      root.checkValidity(issued);
      return mayIssueMembers(root) && hasUsablePurpose(root) && hasUsablePurpose(certificate);
    } catch (CertPathValidatorException | CertificateException e) {
      return false;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK cannot validate certificate paths", e);
    }
  }

  private boolean mayIssueMembers(X509Certificate root) {
    return (root.getKeyUsage() == null || root.getKeyUsage()[CERTIFICATE_SIGNING])
        && !root.hasUnsupportedCriticalExtension()
        && root.getExtensionValue(NAME_CONSTRAINTS) == null
        && intermediates.stream()
            .noneMatch(ca -> ca.getIssuerX500Principal().equals(root.getSubjectX500Principal()));
  }

  /** Fabric requires every certificate to allow server authentication, even a client's. */
  private static boolean hasUsablePurpose(X509Certificate certificate) throws CertificateException {
    List<String> purposes = certificate.getExtendedKeyUsage();
    return purposes == null || purposes.stream().anyMatch(USABLE_PURPOSES::contains);
  }
}
