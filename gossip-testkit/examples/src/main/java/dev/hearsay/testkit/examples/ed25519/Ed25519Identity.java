// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.ed25519;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.testkit.examples.ed25519.Fields.MalformedMessageException;
import dev.hearsay.testkit.examples.pem.PemReader;
import dev.hearsay.testkit.examples.pem.UnusableMaterialException;
import dev.hearsay.wire.der.Der;
import dev.hearsay.wire.der.PemBlock;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * An identity that has been decoded but not validated. It consists of a certificate and the
 * organization that supposedly issued the certificate.
 *
 * <p>The serialized form is Fabric's {@code SerializedIdentity}, which holds the organization's
 * name and the PEM-encoded certificate.
 *
 * @param org the organization
 * @param certificate the certificate
 * @param pem the PEM-encoded certificate
 * @param serialized the serialized form
 */
record Ed25519Identity(OrgId org, X509Certificate certificate, Bytes pem, PeerIdentity serialized) {

  private static final int MAX_BYTES = 16 * 1024;

  /** The Ed25519 algorithm identifier, followed by the header of a 64-byte signature. */
  private static final byte[] SIGNATURE_HEADER = HexFormat.of().parseHex("300506032b6570034100");

  /** Creates the identity of the certificate's holder. */
  static Ed25519Identity of(OrgId org, X509Certificate certificate) {
    Bytes pem = PemBlock.encode(PemBlock.CERTIFICATE, canonicalDer(certificate));
    Bytes serialized = Fields.write(Bytes.utf8(org.mspId()), pem);
    return new Ed25519Identity(org, certificate, pem, new PeerIdentity(serialized));
  }

  /**
   * Re-encodes a certificate from the part that its issuer signed. The other bytes of a certificate
   * can be changed without breaking the signature, so without re-encoding, the certificate's holder
   * could have several PKI-IDs. For example, the JDK accepts a signature whose bit string declares
   * unused bits.
   */
  private static byte[] canonicalDer(X509Certificate certificate) {
    try {
      return Der.constructed(
          Der.SEQUENCE,
          List.of(certificate.getTBSCertificate(), SIGNATURE_HEADER, certificate.getSignature()));
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException("a certificate that was decoded cannot be encoded", e);
    }
  }

  /**
   * Decodes an identity, or returns empty if the bytes are not an identity in its canonical
   * serialized form.
   */
  static Optional<Ed25519Identity> parse(PeerIdentity serialized) {
    Bytes bytes = serialized.serialized();
    if (bytes.length() > MAX_BYTES) {
      return Optional.empty();
    }
    try {
      Fields fields = Fields.of(bytes);
      X509Certificate certificate = PemReader.certificates(fields.bytes(2)).getFirst();
      return Optional.of(of(new OrgId(fields.bytes(1).toUtf8()), certificate))
          .filter(identity -> identity.serialized.equals(serialized));
    } catch (MalformedMessageException | UnusableMaterialException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns the PKI-ID. As in Fabric, it is the SHA-256 hash of the organization's name and the
   * PEM-encoded certificate.
   */
  PkiId pkiId() {
    return new PkiId(Ed25519Signatures.sha256(Bytes.utf8(org.mspId()), pem));
  }

  /** Returns whether {@code signature} over {@code message} was made with the certificate's key. */
  boolean hasSigned(Bytes message, Bytes signature) {
    return Ed25519Signatures.verify(certificate.getPublicKey(), signature, message);
  }

  /** Converts this identity to the domain type. The caller must have validated the identity. */
  ValidatedIdentity validated() {
    return new ValidatedIdentity(pkiId(), serialized, org, certificate.getNotAfter().toInstant());
  }
}
