// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.signature;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.wire.HashFunction;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Security;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.crypto.CryptoServicesRegistrar;
import org.bouncycastle.crypto.CryptoServicesRegistrar.Property;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A factory for the keys that create and verify the signatures of identities. Each key uses the
 * fastest available library that supports the key's {@link Scheme}. A library must pass a {@link
 * KnownAnswer} test for a scheme before it is used for that scheme. Because most nodes need only
 * one scheme, each test is deferred until its scheme is first used.
 *
 * <p>Thread-safe. Create one instance per process and share it, because loading the libraries takes
 * a noticeable fraction of a second.
 */
public final class SignatureProvider {

  private static final Logger LOG = LoggerFactory.getLogger(SignatureProvider.class);
  private static final String JDK_EC_PROVIDER = "SunEC";

  private final List<CryptoLibrary> libraries;
  private final Map<Scheme, Optional<CryptoLibrary>> selected;

  /** The custom algorithms, most recently added first. */
  private final List<CustomAlgorithm> customAlgorithms;

  /** How to select another crypto adapter, in parentheses, or empty. */
  private final String adapterHint;

  private SignatureProvider(
      List<CryptoLibrary> libraries,
      Map<Scheme, Optional<CryptoLibrary>> selected,
      List<CustomAlgorithm> customAlgorithms,
      String adapterHint) {
    this.libraries = libraries;
    this.selected = selected;
    this.customAlgorithms = customAlgorithms;
    this.adapterHint = adapterHint;
  }

  /**
   * Loads the libraries. The preferred library is tried first, followed by Corretto, Bouncy Castle
   * and the JDK.
   *
   * @throws CryptoConfigurationException if the preferred library is not available or fails the
   *     test for P-256 with SHA-256, the scheme that every Fabric network uses
   */
  public static SignatureProvider select(ProviderPreference preference) {
    Map<ProviderPreference, Candidate> candidates = new LinkedHashMap<>();
    candidates.put(ProviderPreference.CORRETTO, corretto());
    candidates.put(ProviderPreference.BC, bouncyCastleLibrary());
    candidates.put(ProviderPreference.JDK, jdk());
    return select(candidates, preference);
  }

  /** Selects from {@code candidates}, which are tried in order. */
  static SignatureProvider select(
      Map<ProviderPreference, Candidate> candidates, ProviderPreference preference) {
    requireUsable(preference, candidates);
    List<CryptoLibrary> libraries = new ArrayList<>();
    candidates.forEach((name, candidate) -> {
      switch (candidate) {
        case Candidate.Available(CryptoLibrary library) ->
            libraries.add(name == preference ? 0 : libraries.size(), library);
        case Candidate.Unavailable(String reason) ->
            LOG.debug("Signature provider {} is not used: {}", name, reason);
      }
    });
    return new SignatureProvider(List.copyOf(libraries), new ConcurrentHashMap<>(), List.of(), "");
  }

  private static void requireUsable(
      ProviderPreference preference, Map<ProviderPreference, Candidate> candidates) {
    Candidate preferred = candidates.get(preference);
    if (preferred == null) {
      return;
    }
    Optional<String> failure =
        switch (preferred) {
          case Candidate.Unavailable(String reason) -> Optional.of(reason);
          case Candidate.Available(CryptoLibrary library) ->
              KnownAnswer.of(Scheme.P256_SHA2).test(library);
        };
    failure.ifPresent(reason -> {
      throw new CryptoConfigurationException(
          "signature provider '" + preference.setting() + "'",
          "it cannot be used: " + reason,
          "choose auto, or a different provider: corretto, bc, or jdk");
    });
  }

  /**
   * Adds an algorithm, unless Fabric already supports it. The hash function of an added algorithm
   * is used for PKI-IDs and blocks. Members with other key types are still accepted.
   *
   * @return a provider that also creates keys for this algorithm
   * @throws CryptoConfigurationException if the algorithm's library cannot generate keys, sign and
   *     verify in the way that the algorithm specifies
   */
  public SignatureProvider with(SignatureAlgorithm algorithm) {
    if (Scheme.of(algorithm).isPresent()) {
      return this;
    }
    return adding(CustomAlgorithm.test(algorithm, generatorFor(algorithm)));
  }

  /** Returns a provider that also creates RSA keys, which Fabric refuses for identities. */
  @InternalApi
  public SignatureProvider withRsa() {
    Provider jdk = Security.getProvider("SunRsaSign");
    return adding(CustomAlgorithm.rsa(() -> jdk == null ? bouncyCastle() : jdk));
  }

  private SignatureProvider adding(CustomAlgorithm added) {
    return new SignatureProvider(
        libraries,
        selected,
        Stream.concat(Stream.of(added), customAlgorithms.stream()).toList(),
        adapterHint);
  }

  /** Returns a provider whose error for an unsupported key says how to select another adapter. */
  @InternalApi
  public SignatureProvider withAdapterHint(String hint) {
    return new SignatureProvider(libraries, selected, customAlgorithms, " (" + hint + ")");
  }

  /** Returns the hash function for PKI-IDs and blocks. */
  public HashFunction hash() {
    return customAlgorithms.isEmpty() ? HashFunction.SHA256 : customAlgorithms.getFirst().hash();
  }

  /**
   * Looks up a hash function by the name used in a channel configuration, such as {@code SM3}.
   *
   * @return the function, or empty if Bouncy Castle does not support it
   */
  public static Optional<HashFunction> hashNamed(String name) {
    try {
      return Optional.of(HashFunction.of(name, BouncyCastle.PROVIDER));
    } catch (IllegalArgumentException unknown) {
      return Optional.empty();
    }
  }

  // ---- libraries

  /** A library, or the reason why it is unavailable. */
  sealed interface Candidate {
    record Available(CryptoLibrary library) implements Candidate {}

    record Unavailable(String reason) implements Candidate {}
  }

  static Candidate corretto() {
    try {
      return CorrettoLoader.load();
    } catch (LinkageError e) {
      return new Candidate.Unavailable("it is not on the class path");
    }
  }

  /** A separate class for loading Corretto, which may be missing at runtime. */
  private static final class CorrettoLoader {

    static Candidate load() {
      Provider corretto = AmazonCorrettoCryptoProvider.INSTANCE;
      Throwable failure = AmazonCorrettoCryptoProvider.INSTANCE.getLoadingError();
      if (failure != null) {
        return new Candidate.Unavailable(
            "its native code cannot be loaded: " + failure.getMessage());
      }
      Provider jdk = Security.getProvider(JDK_EC_PROVIDER);
      return new Candidate.Available(
          new CryptoLibrary("Corretto", () -> corretto, () -> jdk == null ? corretto : jdk));
    }
  }

  static Candidate bouncyCastleLibrary() {
    Supplier<Provider> provider = () -> BouncyCastle.PROVIDER;
    return new Candidate.Available(new CryptoLibrary("Bouncy Castle", provider, provider));
  }

  /**
   * A holder that creates the provider lazily. The provider registers thousands of algorithms, and
   * most nodes need none of them.
   */
  private static final class BouncyCastle {
    static final Provider PROVIDER = new BouncyCastleProvider();

    static {
      // Bouncy Castle also stores its defaults in thread-local variables of the thread that loads
      // it. Clear them, because that thread may outlive these classes.
      CryptoServicesRegistrar.clearThreadProperty(Property.DSA_DEFAULT_PARAMS);
      CryptoServicesRegistrar.clearThreadProperty(Property.DH_DEFAULT_PARAMS);
    }
  }

  private static Candidate jdk() {
    Provider provider = Security.getProvider(JDK_EC_PROVIDER);
    return provider == null
        ? new Candidate.Unavailable("this Java runtime has no provider " + JDK_EC_PROVIDER)
        : new Candidate.Available(new CryptoLibrary("the JDK", () -> provider, () -> provider));
  }

  /**
   * Returns the name of the library used for {@code scheme}, or empty if no library supports it.
   */
  public Optional<String> servedBy(Scheme scheme) {
    return library(scheme).map(CryptoLibrary::name);
  }

  private Optional<CryptoLibrary> library(Scheme scheme) {
    return selected.computeIfAbsent(scheme, this::firstThatPasses);
  }

  private Optional<CryptoLibrary> firstThatPasses(Scheme scheme) {
    for (CryptoLibrary library : libraries) {
      Optional<String> failure = KnownAnswer.of(scheme).test(library);
      if (failure.isEmpty()) {
        LOG.debug("{} signatures use {}", scheme, library.name());
        return Optional.of(library);
      }
      LOG.debug("{} is not used for {}: {}", library.name(), scheme, failure.get());
    }
    LOG.warn("No library supports {}: identities with such keys are rejected", scheme);
    return Optional.empty();
  }

  /**
   * Returns the Bouncy Castle provider, even if another library is used for signing. Bouncy Castle
   * supports all certificate and key algorithms.
   */
  public Provider bouncyCastle() {
    return BouncyCastle.PROVIDER;
  }

  /**
   * Returns the provider that generates keys for a scheme and uses those keys to sign certificates.
   */
  public Provider generatorFor(Scheme scheme) {
    return library(scheme)
        .filter(library -> scheme != Scheme.ED25519)
        .map(library -> library.signatures().get())
        .orElseGet(this::bouncyCastle);
  }

  /**
   * Returns the provider that generates keys and signs certificates for an algorithm that Fabric
   * does not support.
   */
  public Provider generatorFor(SignatureAlgorithm algorithm) {
    Provider library = algorithm.library();
    return library == null ? bouncyCastle() : library;
  }

  // ---- keys

  /**
   * Creates a key that verifies signatures.
   *
   * @param info the public key of a certificate
   * @param family the hash family for ECDSA signatures
   * @return the key, or empty if its type is not supported for identities; only Ed25519, the curves
   *     in {@link Curve} and {@linkplain #with added} algorithms are supported
   */
  public Optional<VerificationKey> verificationKey(SubjectPublicKeyInfo info, HashFamily family) {
    return supported(info, family).flatMap(algorithm -> algorithm.key(info));
  }

  /** Returns whether this type of key is supported for identities. */
  public boolean supports(SubjectPublicKeyInfo key) {
    return verificationKey(key, HashFamily.SHA2).isPresent();
  }

  /**
   * Returns the exception to throw for a certificate whose key type is not supported.
   *
   * @param where the file or configuration section that contains the certificate
   */
  public CryptoConfigurationException unsupported(String where, SubjectPublicKeyInfo key) {
    return new CryptoConfigurationException(
        where,
        "its %s is not supported; the supported keys are %s"
            .formatted(KeyKind.of(key), supportedKeys()),
        "use a crypto adapter that supports this key"
            + adapterHint
            + ", or obtain a certificate for a supported key");
  }

  /** Returns a list of the supported identity key types, formatted for error messages. */
  public String supportedKeys() {
    return Stream.concat(
            customAlgorithms.stream().map(added -> added.supported().algorithm().name()),
            Stream.of("P-224, P-256, P-384, P-521 and Ed25519"))
        .collect(Collectors.joining(", "));
  }

  private Optional<SupportedAlgorithm> supported(SubjectPublicKeyInfo info, HashFamily family) {
    return customAlgorithms.stream()
        .filter(added -> added.keys().equals(info.getAlgorithm()))
        .map(CustomAlgorithm::supported)
        .findFirst()
        .or(() -> Scheme.of(info, family).flatMap(this::supported));
  }

  private Optional<SupportedAlgorithm> supported(Scheme scheme) {
    return library(scheme)
        .map(library -> new SupportedAlgorithm(scheme.algorithm(), scheme.form(), library));
  }

  /**
   * Returns the key of a CA that signs certificates with an {@linkplain #with added} algorithm.
   *
   * @param signature the signature algorithm identifier from the certificate
   * @return the key, or empty if the CA does not use an added algorithm
   */
  public Optional<VerificationKey> authorityKey(
      SubjectPublicKeyInfo info, AlgorithmIdentifier signature) {
    return customAlgorithms.stream()
        .filter(added -> added.keys().equals(info.getAlgorithm()))
        .filter(added -> added.signatures().equals(signature.getAlgorithm()))
        .findFirst()
        .flatMap(added -> added.supported().key(info));
  }

  /**
   * Creates a signing key.
   *
   * @param secret the private key
   * @param info the corresponding public key
   * @param family the hash family for ECDSA signatures
   * @return the key, or empty if the two keys do not match or their type is not supported for
   *     identities
   */
  public Optional<SigningKey> signingKey(
      PrivateKeyInfo secret, SubjectPublicKeyInfo info, HashFamily family) {
    return verificationKey(info, family)
        .flatMap(key -> signingKey(secret, key))
        .filter(SigningKey::matchesPublicKey);
  }

  /**
   * Works like {@link #signingKey(PrivateKeyInfo, SubjectPublicKeyInfo, HashFamily)}, but for a key
   * that only its own library can use, such as a key in an HSM.
   *
   * @param signer the key's library, or null to use a registered provider that accepts the key
   * @throws dev.hearsay.domain.port.SigningException if the key is currently unusable
   */
  public Optional<SigningKey> signingKey(
      PrivateKey secret, @Nullable Provider signer, SubjectPublicKeyInfo info, HashFamily family) {
    return verificationKey(info, family)
        .flatMap(key -> SigningKey.external(key, secret, signer, hash()));
  }

  /**
   * Returns a key that signs with a function, or empty if its signatures do not match {@code info}.
   *
   * @throws dev.hearsay.domain.port.SigningException if the function fails
   */
  @InternalApi
  public Optional<SigningKey> remoteKey(
      SigningFunction function, SubjectPublicKeyInfo info, HashFamily family) {
    return verificationKey(info, family).flatMap(key -> SigningKey.external(key, function, hash()));
  }

  private Optional<SigningKey> signingKey(PrivateKeyInfo secret, VerificationKey key) {
    try {
      PrivateKey parsed = key.library().privateKey(key.algorithm(), secret.getEncoded());
      return Optional.of(new SigningKey(key, parsed, hash(), key.library()));
    } catch (GeneralSecurityException | IOException invalid) {
      return Optional.empty();
    }
  }
}
