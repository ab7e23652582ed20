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
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The MSP of one organization, which decides whether an identity is a member. Thread-safe.
 *
 * <p>An MSP consists of the organization's root certificates and the CRLs that those roots signed.
 * In a channel configuration, the certificates and CRLs are stored in Fabric's {@code MSPConfig}.
 * In an MSP directory, they are the files in {@code cacerts} and {@code crls}.
 */
final class Ed25519Msp {

  /** The cache of valid identities is cleared when it reaches this size. */
  private static final int MAX_CACHED = 1024;

  private final OrgId org;
  private final Set<TrustAnchor> roots = new LinkedHashSet<>();
  private final List<X509CRL> revocationLists;
  private final Ed25519Roles roles;
  private final Map<PeerIdentity, IdentityVerdict> validIdentities = new ConcurrentHashMap<>();

  /**
   * Reads an MSP.
   *
   * @throws UnusableMaterialException if there is no root certificate, a root does not have an
   *     Ed25519 key, or a CRL was not signed by any root
   */
  private Ed25519Msp(OrgId org, Stream<Bytes> files, Ed25519Roles roles) {
    this.org = org;
    this.roles = roles;
    Bytes pem =
        Bytes.utf8(
            files
                .filter(file -> !file.isEmpty())
                .map(Bytes::toUtf8)
                .collect(Collectors.joining("\n")));
    try {
      PemReader.certificates(pem).forEach(this::addRoot);
      this.revocationLists = PemReader.revocationLists(pem);
    } catch (UnusableMaterialException e) {
      throw new UnusableMaterialException(
          "the MSP of " + org + " cannot be used: " + e.getMessage(), e);
    }
    if (!revocationLists.stream().allMatch(this::isSignedByRoot)) {
      throw new UnusableMaterialException(
          "the MSP of " + org + " has a revocation list that none of its roots signed: remove it");
    }
  }

  private void addRoot(X509Certificate root) {
    if (!Ed25519Signatures.isEd25519(root.getPublicKey()) || root.getBasicConstraints() < 0) {
      throw new UnusableMaterialException(
          "a root is not a CA certificate with an Ed25519 key; create one with 'hearsay crypto"
              + " generate --algorithm ed25519'");
    }
    roots.add(new TrustAnchor(root, null));
  }

  private boolean isSignedByRoot(X509CRL list) {
    for (TrustAnchor root : roots) {
      try {
        list.verify(root.getTrustedCert().getPublicKey(), Ed25519Signatures.provider());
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
      return new Ed25519Msp(
          organization.org(), Stream.concat(msp.all(2), msp.all(5)), Ed25519Roles.of(msp));
    } catch (MalformedMessageException e) {
      throw new UnusableMaterialException(
          "the MSP of " + organization.org() + " cannot be decoded", e);
    }
  }

  /** Reads the MSP from the directory of an organization or of one of its nodes. */
  static Ed25519Msp read(Path mspFolder, OrgId org) {
    return new Ed25519Msp(
        org,
        Stream.of("cacerts", "crls")
            .flatMap(folder -> PemReader.filesIn(mspFolder.resolve(folder)).stream())
            .map(PemReader::read),
        Ed25519Roles.NONE);
  }

  /**
   * Returns the roles of a valid member. Only an MSP from a channel configuration assigns any role
   * other than {@code MEMBER}.
   */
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
    if (!isIssuedByRoot(certificate)) {
      return invalid(org + " did not issue it");
    }
    if (revocationLists.stream().anyMatch(list -> list.isRevoked(certificate))) {
      return new IdentityVerdict.Refused(Rejection.REVOKED_IDENTITY, org + " has revoked it");
    }
    return new IdentityVerdict.Valid(identity.validated());
  }

  private static IdentityVerdict invalid(String detail) {
    return new IdentityVerdict.Refused(Rejection.INVALID_IDENTITY, detail);
  }

  /**
   * Returns whether a root issued the certificate. The check is performed as of the start of the
   * certificate's validity period, because identity validation in the crypto port ignores
   * expiration.
   */
  private boolean isIssuedByRoot(X509Certificate certificate) {
    try {
      PKIXParameters parameters = new PKIXParameters(roots);
      parameters.setRevocationEnabled(false);
      parameters.setDate(certificate.getNotBefore());
      CertPathValidator.getInstance("PKIX")
          .validate(
              CertificateFactory.getInstance("X.509").generateCertPath(List.of(certificate)),
              parameters);
      return true;
    } catch (CertPathValidatorException e) {
      return false;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK cannot validate certificate paths", e);
    }
  }
}
