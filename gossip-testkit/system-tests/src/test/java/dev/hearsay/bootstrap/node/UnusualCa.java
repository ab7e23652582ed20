// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.node;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.crypto.msp.ParsedIdentity;
import dev.hearsay.crypto.msp.SigningIdentity;
import dev.hearsay.crypto.signature.HashFamily;
import dev.hearsay.crypto.signature.ProviderPreference;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.pki.KeyType;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.der.Der;
import dev.hearsay.wire.der.PemBlock;
import dev.hearsay.wire.msp.FabricMSPConfig;
import dev.hearsay.wire.msp.MSPConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V2TBSCertListGenerator;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.DefaultSignatureAlgorithmIdentifierFinder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/** A CA with any critical extensions, which writes CRLs in forms that Hearsay's own CA does not. */
public final class UnusualCa {
  static final BigInteger MEMBER_SERIAL = BigInteger.valueOf(7);
  static final BigInteger CA_SERIAL = BigInteger.ONE;

  private static final SignatureProvider PROVIDER =
      SignatureProvider.select(ProviderPreference.AUTO);
  private static final Date START = Date.from(Instant.parse("2020-01-01T00:00:00Z"));
  private static final Date END = Date.from(Instant.parse("2999-01-01T00:00:00Z"));

  private final X500Name name;
  private final KeyPair keys;
  private final Bytes certificate;
  private final @Nullable UnusualCa issuer;
  private final List<Bytes> crls;

  private UnusualCa(
      String name, KeyPair keys, @Nullable UnusualCa issuer, List<Extension> extensions) {
    this.name = new X500Name("CN=" + name);
    this.keys = keys;
    this.issuer = issuer;
    this.crls = issuer == null ? new ArrayList<>() : issuer.crls;
    List<Extension> all = new ArrayList<>(extensions);
    all.add(critical(Extension.basicConstraints, new BasicConstraints(true)));
    all.add(critical(Extension.keyUsage, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign)));
    all.add(extension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(keyId())));
    this.certificate = (issuer == null ? this : issuer).issue(this.name, CA_SERIAL, keys, all);
  }

  public static UnusualCa root(Extension... extensions) {
    return new UnusualCa("unusual root", KeyType.P256.newPair(), null, List.of(extensions));
  }

  static UnusualCa rsaRoot() {
    return new UnusualCa("unusual root", KeyType.RSA.newPair(), null, List.of());
  }

  public static UnusualCa mlDsaRoot() {
    return new UnusualCa("unusual root", KeyType.ML_DSA.newPair(), null, List.of());
  }

  public UnusualCa intermediate(Extension... extensions) {
    return new UnusualCa("unusual intermediate", KeyType.P256.newPair(), this, List.of(extensions));
  }

  public static Extension critical(ASN1ObjectIdentifier type, ASN1Encodable value) {
    return extension(type, true, value);
  }

  static Extension extension(ASN1ObjectIdentifier type, boolean isCritical, ASN1Encodable value) {
    try {
      return Extension.create(type, isCritical, value);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private byte[] keyId() {
    return HashFunction.SHA256.hash(Bytes.wrap(keys.getPublic().getEncoded())).toArray();
  }

  Bytes certificate() {
    return certificate;
  }

  private boolean isRsa() {
    return keys.getPublic().getAlgorithm().equals("RSA");
  }

  private boolean isMlDsa() {
    return keys.getPublic().getAlgorithm().equals("ML-DSA");
  }

  private String signatureName(String hash) {
    return isMlDsa() ? "ML-DSA-87" : hash + (isRsa() ? "withRSA" : "withECDSA");
  }

  private Bytes issue(
      X500Name subject, BigInteger serial, KeyPair owner, List<Extension> extensions) {
    var builder = new X509v3CertificateBuilder(name, serial, START, END, subject, publicKey(owner));
    try {
      for (Extension extension : extensions) {
        builder.addExtension(extension);
      }
      var signer = new JcaContentSignerBuilder(signatureName("SHA256"));
      return PemBlock.encode(
          PemBlock.CERTIFICATE, builder.build(signer.build(keys.getPrivate())).getEncoded());
    } catch (IOException | OperatorCreationException e) {
      throw new IllegalStateException("cannot issue a test certificate", e);
    }
  }

  private static SubjectPublicKeyInfo publicKey(KeyPair pair) {
    return SubjectPublicKeyInfo.getInstance(pair.getPublic().getEncoded());
  }

  /** Issues a client's identity with a DNS name and {@link #MEMBER_SERIAL}. */
  public SigningIdentity member(OrgId org) {
    return member(org, new GeneralName(GeneralName.dNSName, "client.example"));
  }

  public SigningIdentity member(OrgId org, GeneralName alternativeName) {
    KeyPair own = KeyType.P256.newPair();
    GeneralNames host = new GeneralNames(alternativeName);
    Bytes pem =
        issue(
            new X500Name("OU=client,CN=client"),
            MEMBER_SERIAL,
            own,
            List.of(extension(Extension.subjectAlternativeName, false, host)));
    ParsedIdentity parsed = ParsedIdentity.of(org, pem);
    return new SigningIdentity(
        new ValidatedIdentity(
            parsed.pkiId(HashFunction.SHA256), parsed.identity(), org, END.toInstant()),
        PROVIDER
            .signingKey(
                PrivateKeyInfo.getInstance(own.getPrivate().getEncoded()),
                publicKey(own),
                HashFamily.SHA2)
            .orElseThrow());
  }

  /** Starts a correct CRL that revokes a certificate of this CA. */
  Crl crl(BigInteger serial) {
    return new Crl(serial);
  }

  /** Adds a CRL that revokes this CA's member. */
  public UnusualCa revokingItsMember() {
    return with(crl(MEMBER_SERIAL));
  }

  /** Adds a file with these CRLs to the organization's configuration. */
  UnusualCa with(Crl... file) {
    crls.add(Bytes.concat(List.of(file).stream().map(Crl::pem).toList()));
    return this;
  }

  /** Adds only a CRL to an {@code MSPConfig}. */
  static Bytes withCrl(Bytes mspConfig, Crl crl) {
    return edit(mspConfig, msp -> msp.addRevocationList(string(crl.pem())));
  }

  /**
   * Adds this CA, its root and their CRLs to an {@code MSPConfig}, and lets any CA issue clients.
   */
  public Bytes addTo(Bytes mspConfig) {
    return edit(
        mspConfig,
        msp -> {
          msp.getFabricNodeOusBuilder().getClientOuIdentifierBuilder().clearCertificate();
          crls.forEach(crl -> msp.addRevocationList(string(crl)));
          return issuer == null
              ? msp.addRootCerts(string(certificate))
              : msp.addRootCerts(string(issuer.certificate))
                  .addIntermediateCerts(string(certificate));
        });
  }

  /** Adds this intermediate CA and its root to the TLS CAs of an {@code MSPConfig}. */
  public Bytes addAsTlsCaTo(Bytes mspConfig) {
    Bytes root = Objects.requireNonNull(issuer).certificate;
    return edit(
        mspConfig,
        msp -> msp.addTlsRootCerts(string(root)).addTlsIntermediateCerts(string(certificate)));
  }

  private static Bytes edit(Bytes mspConfig, UnaryOperator<FabricMSPConfig.Builder> change) {
    try {
      MSPConfig outer = MSPConfig.parseFrom(mspConfig.toArray());
      FabricMSPConfig changed =
          change.apply(FabricMSPConfig.parseFrom(outer.getConfig()).toBuilder()).build();
      return Bytes.wrap(outer.toBuilder().setConfig(changed.toByteString()).build().toByteArray());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static ByteString string(Bytes bytes) {
    return ByteString.copyFrom(bytes.toArray());
  }

  /** A CRL that has not been signed yet. */
  final class Crl {
    private final BigInteger serial;
    private ASN1ObjectIdentifier algorithm =
        new DefaultSignatureAlgorithmIdentifierFinder()
            .find(signatureName("SHA256"))
            .getAlgorithm();
    private String hash = "SHA256";
    private @Nullable AuthorityKeyIdentifier authority = new AuthorityKeyIdentifier(keyId());
    private KeyPair signer = keys;
    private UnaryOperator<byte[]> signatureChange = signature -> signature;

    private Crl(BigInteger serial) {
      this.serial = serial;
    }

    Crl sha1(ASN1ObjectIdentifier id) {
      algorithm = id;
      hash = "SHA1";
      return this;
    }

    Crl authority(@Nullable AuthorityKeyIdentifier id) {
      authority = id;
      return this;
    }

    Crl namingIssuerAndSerial() {
      return authority(
          new AuthorityKeyIdentifier(new GeneralNames(new GeneralName(name)), CA_SERIAL));
    }

    Crl forged() {
      signer = KeyType.P256.newPair();
      return this;
    }

    Crl bytesAfterSignature() {
      signatureChange = signature -> Arrays.copyOf(signature, signature.length + 3);
      return this;
    }

    Crl thirdIntegerInSignature() {
      signatureChange =
          signature -> {
            List<byte[]> integers = new ArrayList<>(Der.children(signature, Der.SEQUENCE));
            integers.add(Der.integer(BigInteger.ONE));
            return Der.constructed(Der.SEQUENCE, integers);
          };
      return this;
    }

    Bytes pem() {
      var id =
          isRsa()
              ? new AlgorithmIdentifier(algorithm, DERNull.INSTANCE)
              : new AlgorithmIdentifier(algorithm);
      var content = new V2TBSCertListGenerator();
      content.setSignature(id);
      content.setIssuer(name);
      content.setThisUpdate(new Time(START));
      content.setNextUpdate(new Time(END));
      content.addCRLEntry(new ASN1Integer(serial), new Time(START), 0);
      if (authority != null) {
        content.setExtensions(
            new Extensions(extension(Extension.authorityKeyIdentifier, false, authority)));
      }
      try {
        byte[] signed = content.generateTBSCertList().getEncoded();
        Signature signature = Signature.getInstance(signatureName(hash));
        signature.initSign(signer.getPrivate());
        signature.update(signed);
        byte[] bits = Der.bitString(signatureChange.apply(signature.sign()));
        return PemBlock.encode(
            "X509 CRL", Der.constructed(Der.SEQUENCE, List.of(signed, id.getEncoded(), bits)));
      } catch (IOException | GeneralSecurityException e) {
        throw new IllegalStateException("cannot sign a test CRL", e);
      }
    }
  }
}
