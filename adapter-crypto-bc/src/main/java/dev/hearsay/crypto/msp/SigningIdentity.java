// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.crypto.signature.SigningFunction;
import dev.hearsay.crypto.signature.SigningKey;
import dev.hearsay.crypto.signature.VerificationKey;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.SigningException;
import dev.hearsay.wire.HashFunction;
import java.nio.file.Path;
import java.security.KeyException;
import java.security.NoSuchAlgorithmException;
import java.security.NoSuchProviderException;
import java.security.SignatureException;
import java.security.UnrecoverableKeyException;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.security.auth.login.LoginException;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/**
 * The identity of a node, together with the node's private key.
 *
 * @param identity the identity. Its certificate has a low-S signature and is formatted as in
 *     Fabric, so a given certificate always yields the same identity bytes
 * @param key the private key
 */
public record SigningIdentity(ValidatedIdentity identity, SigningKey key) {
  private static final int MAX_CAUSE_DEPTH = 32;
  private static final String SAME_ENROLLMENT =
      "use a key and a certificate from the same enrollment";

  /**
   * Loads a signing identity from a member's MSP directory.
   *
   * @param folder the MSP directory
   * @param mspId the organization's MSP ID
   * @param provider the provider that creates the key
   * @param now the current time, used to reject an expired certificate
   * @throws CryptoConfigurationException if the directory does not contain a valid member; the
   *     message identifies the file
   */
  public static SigningIdentity open(
      Path folder, String mspId, SignatureProvider provider, Instant now) {
    MspFolder member = MspFolder.member(folder, mspId);
    return of(member, Msp.of(member.configuration(), provider), provider, now);
  }

  /**
   * Validates a member's certificate the way other nodes will, and finds its private key.
   *
   * @param folder the member's MSP directory
   * @param msp the MSP created from the same directory
   * @param provider the provider that creates the key
   * @param now the current time, used to reject an expired certificate
   * @throws CryptoConfigurationException if the directory does not contain a valid member; the
   *     message identifies the file
   */
  public static SigningIdentity of(
      MspFolder folder, Msp msp, SignatureProvider provider, Instant now) {
    Member member = validate(folder.certificate(), msp, provider, now);
    SigningKey key = findKey(member.certificate(), folder, msp, provider);
    return new SigningIdentity(member.identity(), key);
  }

  /**
   * Works like {@link #of(MspFolder, Msp, SignatureProvider, Instant)}, but for a private key that
   * is not stored in a file.
   *
   * @param keys the source of the private key
   */
  public static SigningIdentity of(
      MspFolder folder, Msp msp, PrivateKeySource keys, SignatureProvider provider, Instant now) {
    Member member = validate(folder.certificate(), msp, provider, now);
    SubjectPublicKeyInfo certified = member.certificate().publicKey();
    PrivateKeySource.Found found =
        keys.find(HashFunction.SHA256.hash(Bytes.wrap(certified.getPublicKeyData().getOctets())));
    return withExternalKey(
        member,
        folder.certificate(),
        () -> provider.signingKey(found.key(), found.signer(), certified, msp.hashFamily()),
        SAME_ENROLLMENT);
  }

  /** Works like {@link #of(MspFolder, Msp, SignatureProvider, Instant)}, but with a function. */
  @InternalApi
  public static SigningIdentity withSigner(
      MspFolder folder, Msp msp, SigningFunction signer, SignatureProvider provider, Instant now) {
    Member member = validate(folder.certificate(), msp, provider, now);
    SubjectPublicKeyInfo certified = member.certificate().publicKey();
    VerificationKey key = provider.verificationKey(certified, msp.hashFamily()).orElseThrow();
    return withExternalKey(
        member,
        folder.certificate(),
        () -> provider.remoteKey(signer, certified, msp.hashFamily()),
        SAME_ENROLLMENT + ", and make the signing function " + howToSign(key));
  }

  /** A signature over the wrong hash looks like a signature by the wrong key. */
  private static String howToSign(VerificationKey key) {
    String algorithm = key.algorithm().signature();
    return algorithm.endsWith("withECDSA")
        ? "hash the message exactly once, with "
            + algorithm.replace("withECDSA", "").replace("SHA256", "SHA-256")
        : "sign the unhashed message with " + algorithm;
  }

  private static Member validate(MspPart file, Msp msp, SignatureProvider provider, Instant now) {
    return validate(
        file,
        msp,
        provider,
        now,
        "use a node certificate issued by a CA in cacerts or intermediatecerts");
  }

  /** Validates a node's own certificate, and suggests {@code fix} if the MSP rejects it. */
  static Member validate(
      MspPart file, Msp msp, SignatureProvider provider, Instant now, String fix) {
    Certificate certificate =
        file.requireCertificate("provide the node's own certificate in PEM format");
    if (now.isAfter(certificate.notAfter())) {
      throw file.unusable(
          "the certificate " + certificate + " expired at " + certificate.notAfter(),
          "enroll " + certificate.name() + " again");
    }
    if (provider.verificationKey(certificate.publicKey(), msp.hashFamily()).isEmpty()) {
      throw provider.unsupported(file.origin(), certificate.publicKey());
    }
    ParsedIdentity identity = ParsedIdentity.of(msp.org(), msp.withLowS(certificate).pem());
    if (ParsedIdentity.isTooLarge(identity.identity())) {
      throw file.unusable(
          MspValidation.Rejected.unparsable(identity.identity()).detail(),
          "use a certificate with fewer extensions, or an algorithm with smaller keys and"
              + " signatures");
    }
    return switch (msp.validate(identity)) {
      case MspValidation.Valid(Member member) -> member;
      case MspValidation.Rejected rejected ->
          throw file.unusable("it is not a member of " + msp.org() + ": " + rejected.detail(), fix);
    };
  }

  private static SigningKey findKey(
      Certificate certificate, MspFolder folder, Msp msp, SignatureProvider provider) {
    return folder.keys().stream()
        .flatMap(file -> file.decode(certificate.publicKey()).stream())
        .map(key -> provider.signingKey(key, certificate.publicKey(), msp.hashFamily()))
        .flatMap(Optional::stream)
        .findFirst()
        .orElseThrow(() -> keyMissing(folder, certificate));
  }

  private static SigningIdentity withExternalKey(
      Member member, MspPart file, Supplier<Optional<SigningKey>> key, String mismatchFix) {
    Certificate certificate = member.certificate();
    try {
      return key.get()
          .map(matching -> new SigningIdentity(member.identity(), matching))
          .orElseThrow(() -> mismatch(file, certificate, mismatchFix));
    } catch (SigningException failure) {
      String reason =
          "the private key of " + certificate + " cannot be used: " + failure.getMessage();
      if (isMisconfiguration(failure)) {
        CryptoConfigurationException permanent =
            file.unusable(
                reason,
                "use a key that can sign, and a provider that accepts it, and check the"
                    + " credentials");
        if (causesOf(failure).anyMatch(SigningIdentity::isRefusedLogin)) {
          permanent.initCause(new LoginException(permanent.getMessage()));
        }
        throw permanent;
      }
      CryptoConfigurationException temporary =
          file.unusable(reason, "check the signer and the connection to it");
      temporary.initCause(failure);
      throw temporary;
    }
  }

  /** The cause tells a renewal that the signer works, and may have the right key later. */
  private static CryptoConfigurationException mismatch(
      MspPart file, Certificate certificate, String fix) {
    CryptoConfigurationException mismatch =
        file.unusable("this node's private key does not match the certificate " + certificate, fix);
    mismatch.initCause(new SignatureException(mismatch.getMessage()));
    return mismatch;
  }

  /** Recognizes a wrong key, provider or PIN. Retrying cannot help, and could lock the PIN. */
  private static boolean isMisconfiguration(Throwable failure) {
    return causesOf(failure)
        .anyMatch(cause ->
            cause instanceof KeyException
                || cause instanceof UnrecoverableKeyException
                || cause instanceof NoSuchAlgorithmException
                || cause instanceof NoSuchProviderException
                || isRefusedLogin(cause));
  }

  private static boolean isRefusedLogin(Throwable cause) {
    // PKCS #11 providers, including the JDK's, have no public exception type for this.
    return cause instanceof LoginException
        || String.valueOf(cause.getMessage()).contains("CKR_PIN_");
  }

  private static Stream<Throwable> causesOf(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSE_DEPTH);
  }

  private static CryptoConfigurationException keyMissing(
      MspFolder folder, Certificate certificate) {
    String where =
        folder.keys().size() == 1
            ? folder.keys().getFirst().origin()
            : folder.keystore().toString();
    return new CryptoConfigurationException(
        where,
        "no key in this directory matches the certificate %s in %s"
            .formatted(certificate, folder.certificate().origin()),
        "add the certificate's private key");
  }
}
