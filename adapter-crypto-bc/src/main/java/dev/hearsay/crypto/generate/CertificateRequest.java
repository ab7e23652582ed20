// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.generate;

import dev.hearsay.crypto.msp.Role;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.HashFunction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/**
 * The content of a certificate to be issued by a {@link CertificateAuthority}.
 *
 * @param commonName the common name of the subject
 * @param units the organizational units of the subject
 * @param key the public key
 * @param notBefore the start of the validity period, in whole seconds
 * @param notAfter the end of the validity period, in whole seconds
 * @param extensions the extensions; the CA adds the authority key identifier
 */
@InternalApi
public record CertificateRequest(
    String commonName,
    List<String> units,
    SubjectPublicKeyInfo key,
    Instant notBefore,
    Instant notAfter,
    List<Extension> extensions) {

  private static final Pattern IP = Pattern.compile("[0-9]+(\\.[0-9]+){3}|[^:]*:.*");
  private static final KeyPurposeId[] SERVER_AND_CLIENT = {
    KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
  };

  /** Copies the lists. */
  public CertificateRequest {
    units = List.copyOf(units);
    extensions = List.copyOf(extensions);
  }

  /** Returns a request for the certificate of a root or intermediate CA. */
  public static CertificateRequest authority(
      String commonName, SubjectPublicKeyInfo key, Instant notBefore, Instant notAfter) {
    List<Extension> extensions =
        List.of(
            critical(Extension.basicConstraints, new BasicConstraints(true)),
            critical(
                Extension.keyUsage,
                new KeyUsage(KeyUsage.digitalSignature | KeyUsage.keyCertSign | KeyUsage.cRLSign)),
            nonCritical(Extension.extendedKeyUsage, new ExtendedKeyUsage(SERVER_AND_CLIENT)),
            nonCritical(Extension.subjectKeyIdentifier, new SubjectKeyIdentifier(keyId(key))));
    return new CertificateRequest(commonName, List.of(), key, notBefore, notAfter, extensions);
  }

  /** Returns a request for the certificate of a member with one role. */
  public static CertificateRequest member(
      String commonName, Role role, SubjectPublicKeyInfo key, Instant notBefore, Instant notAfter) {
    List<Extension> extensions =
        List.of(
            critical(Extension.basicConstraints, new BasicConstraints(false)),
            critical(Extension.keyUsage, new KeyUsage(KeyUsage.digitalSignature)));
    return new CertificateRequest(
        commonName, List.of(unitOf(role)), key, notBefore, notAfter, extensions);
  }

  /** Returns the organizational unit that Fabric's tools use for a role. */
  static String unitOf(Role role) {
    return role.name().toLowerCase(Locale.ROOT);
  }

  /** Returns a request for a TLS certificate that is valid for both servers and clients. */
  public static CertificateRequest tls(
      String commonName,
      List<String> hosts,
      SubjectPublicKeyInfo key,
      Instant notBefore,
      Instant notAfter) {
    List<Extension> extensions =
        List.of(
            critical(Extension.basicConstraints, new BasicConstraints(false)),
            critical(Extension.keyUsage, tlsUsage(key)),
            nonCritical(Extension.extendedKeyUsage, new ExtendedKeyUsage(SERVER_AND_CLIENT)),
            nonCritical(Extension.subjectAlternativeName, names(hosts)));
    return new CertificateRequest(commonName, List.of(), key, notBefore, notAfter, extensions);
  }

  /**
   * Returns the key usage for a TLS certificate. The key encipherment usage is set only for RSA
   * keys, because it is forbidden for elliptic curves (RFC 8813), Ed25519 (RFC 8410) and ML-DSA
   * (RFC 9881).
   */
  private static KeyUsage tlsUsage(SubjectPublicKeyInfo key) {
    boolean isRsa = key.getAlgorithm().getAlgorithm().equals(PKCSObjectIdentifiers.rsaEncryption);
    return new KeyUsage(KeyUsage.digitalSignature | (isRsa ? KeyUsage.keyEncipherment : 0));
  }

  private static GeneralNames names(List<String> hosts) {
    return new GeneralNames(
        hosts.stream().map(CertificateRequest::name).distinct().toArray(GeneralName[]::new));
  }

  /** Writes an IPv4-mapped address as an IPv4 address, because Fabric cannot parse it otherwise. */
  private static GeneralName name(String host) {
    return isIp(host)
        ? new GeneralName(GeneralName.iPAddress, InetAddress.ofLiteral(host).getHostAddress())
        : new GeneralName(GeneralName.dNSName, host);
  }

  /** Returns the host names and IP addresses for which a TLS certificate is valid. */
  static List<String> hostsOf(Certificate certificate) {
    List<String> hosts = new ArrayList<>();
    for (GeneralName name : certificate.alternativeNames()) {
      if (name.getTagNo() == GeneralName.dNSName) {
        hosts.add(name.getName().toString());
      } else if (name.getTagNo() == GeneralName.iPAddress) {
        hosts.add(address(ASN1OctetString.getInstance(name.getName()).getOctets()));
      }
    }
    return hosts;
  }

  private static String address(byte[] octets) {
    try {
      return InetAddress.getByAddress(octets).getHostAddress();
    } catch (UnknownHostException wrongLength) {
      throw new IllegalArgumentException("a certificate has a malformed IP address", wrongLength);
    }
  }

  private static boolean isIp(String host) {
    return IP.matcher(host).matches();
  }

  /** Returns a copy of this request with the given organizational units. */
  public CertificateRequest withUnits(List<String> others) {
    return new CertificateRequest(commonName, others, key, notBefore, notAfter, extensions);
  }

  /** Returns a copy of this request with the given validity period. */
  public CertificateRequest during(Instant from, Instant to) {
    return new CertificateRequest(commonName, units, key, from, to, extensions);
  }

  /**
   * Returns a copy of this request with the given extension, which replaces any extension of the
   * same type.
   */
  public CertificateRequest with(Extension extension) {
    List<Extension> more = new ArrayList<>(extensions);
    more.removeIf(other -> other.getExtnId().equals(extension.getExtnId()));
    more.add(extension);
    return new CertificateRequest(commonName, units, key, notBefore, notAfter, more);
  }

  static byte[] keyId(SubjectPublicKeyInfo key) {
    return HashFunction.SHA256.hash(Bytes.wrap(key.getPublicKeyData().getOctets())).toArray();
  }

  static Extension critical(ASN1ObjectIdentifier id, ASN1Encodable value) {
    return extension(id, true, value);
  }

  static Extension nonCritical(ASN1ObjectIdentifier id, ASN1Encodable value) {
    return extension(id, false, value);
  }

  private static Extension extension(
      ASN1ObjectIdentifier id, boolean critical, ASN1Encodable value) {
    try {
      return Extension.create(id, critical, value);
    } catch (IOException e) {
      throw new UncheckedIOException("extension " + id + " cannot be encoded", e);
    }
  }
}
