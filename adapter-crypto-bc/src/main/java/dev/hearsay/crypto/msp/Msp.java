// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.msp.MspAuthorities.Unsupported;
import dev.hearsay.crypto.msp.MspConfiguration.Authorities;
import dev.hearsay.crypto.msp.MspValidation.Rejected;
import dev.hearsay.crypto.msp.MspValidation.Step;
import dev.hearsay.crypto.signature.HashFamily;
import dev.hearsay.crypto.signature.KeyKind;
import dev.hearsay.crypto.signature.SignatureProvider;
import dev.hearsay.crypto.signature.VerificationKey;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.crypto.x509.CertificateSignatureVerifier;
import dev.hearsay.crypto.x509.ChainVerifier;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.message.Rejection;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.der.PemBlock;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The membership service provider (MSP) of one organization. It validates the identities of the
 * organization's members, with the same results as a Fabric peer (identities §3).
 *
 * <p>Results do not depend on the current time, so they can be cached; {@link #isOutdated} covers
 * the only exception. The domain layer checks for expiration separately, using {@link
 * ValidatedIdentity#expiresAt()}. Validating an identity takes a few milliseconds, and this class
 * does no caching. Immutable and thread-safe.
 */
public final class Msp {

  /**
   * The hash functions that compute the identifiers of members and CA chains, keyed by the names
   * used in MSP configurations.
   */
  private static final Map<String, HashFunction> IDENTITY_HASHES =
      Map.of(
          "", HashFunction.SHA256,
          "SHA256", HashFunction.SHA256,
          "SHA384", HashFunction.of("SHA-384"),
          "SHA3_256", HashFunction.of("SHA3-256"),
          "SHA3_384", HashFunction.of("SHA3-384"));

  private final OrgId org;
  private final SignatureProvider provider;
  private final ChannelLevel level;
  private final MspAuthorities authorities;
  private final HashFunction identityHash;
  private final OrganizationalUnitRules units;
  private final HashFamily hashFamily;
  private final List<CrlProblem> crlProblems;

  /**
   * The admin certificates that the configuration lists, with their signatures normalized to low S.
   */
  private final Set<Bytes> admins = new TreeSet<>();

  private Msp(
      MspConfiguration configuration,
      @Nullable List<MspPart> localFiles,
      ChannelLevel level,
      SignatureProvider provider,
      BiFunction<Authorities, Revocations, MspAuthorities> caRules) {
    String where = "MSP " + configuration.mspId();
    if (configuration.mspId().isEmpty()) {
      throw new CryptoConfigurationException(
          where, "it has no MSP ID", "specify the organization's MSP ID, for example Org1MSP");
    }
    if (configuration.authorities().roots().isEmpty()) {
      throw new CryptoConfigurationException(
          where, "it has no root certificate", "add one to the cacerts directory");
    }
    this.org = new OrgId(configuration.mspId());
    this.provider = provider;
    this.level = level;
    var signatures = new CertificateSignatureVerifier(provider);
    var revocations = Revocations.parse(configuration.revocations(), localFiles, signatures);
    this.authorities = caRules.apply(configuration.authorities(), revocations);
    MspAuthorities tls = caRules.apply(configuration.tlsAuthorities(), revocations);
    this.crlProblems =
        revocations.problems(
            configuration.revocations(),
            Stream.concat(authorities.all().stream(), tls.all().stream()).toList());
    this.identityHash = identityHash(configuration.hashes().identity(), where);
    this.units = new OrganizationalUnitRules(configuration.units(), authorities, identityHash);
    this.hashFamily = hashFamily(configuration.hashes().signatureFamily(), where);
    for (MspPart admin : configuration.admins()) {
      Certificate.parsePem(admin.content())
          .ifPresent(certificate -> admins.add(withLowS(certificate).encoded()));
    }
  }

  private HashFunction identityHash(String name, String where) {
    HashFunction hash = isCustomHash(name) ? provider.hash() : IDENTITY_HASHES.get(name);
    if (hash == null) {
      throw new CryptoConfigurationException(
          where,
          "unknown identifier hash function '" + name + "'",
          "use SHA256, SHA384, SHA3_256 or SHA3_384");
    }
    return hash;
  }

  /**
   * Returns whether the name refers to the hash function of a custom signature algorithm. An MSP
   * configuration may specify such a function, for example SM3.
   */
  private boolean isCustomHash(String name) {
    return !provider.hash().equals(HashFunction.SHA256) && name.equals(provider.hash().name());
  }

  private HashFamily hashFamily(String name, String where) {
    return HashFamily.named(isCustomHash(name) ? "" : name)
        .orElseThrow(() ->
            new CryptoConfigurationException(
                where, "unknown hash family '" + name + "'", "use SHA2 or SHA3"));
  }

  /**
   * Creates an MSP of the latest version.
   *
   * @throws CryptoConfigurationException if the configuration is invalid; the message identifies
   *     the invalid part
   */
  public static Msp of(MspConfiguration configuration, SignatureProvider provider) {
    return of(configuration, ChannelLevel.V3_0, provider);
  }

  /**
   * Creates an MSP, checking the configuration the way a Fabric peer does.
   *
   * @param level the capability level of the channel that contains the configuration. It determines
   *     the MSP version: Ed25519 keys require {@link ChannelLevel#V3_0}
   * @throws CryptoConfigurationException if the configuration is invalid; the message identifies
   *     the invalid part
   */
  public static Msp of(
      MspConfiguration configuration, ChannelLevel level, SignatureProvider provider) {
    return of(configuration, /* localFiles= */ null, level, provider, Unsupported.REFUSED);
  }

  private static Msp of(
      MspConfiguration configuration,
      @Nullable List<MspPart> localFiles,
      ChannelLevel level,
      SignatureProvider provider,
      Unsupported unsupported) {
    BiFunction<Authorities, Revocations, MspAuthorities> caRules =
        (cas, revocations) -> MspAuthorities.of(cas, revocations, unsupported);
    Msp msp = new Msp(configuration, localFiles, level, provider, caRules);
    msp.checkAdmins(configuration.admins(), unsupported);
    return msp;
  }

  /**
   * Works like {@link #of(MspConfiguration, ChannelLevel, SignatureProvider)}, but for an existing
   * channel. A CA or an administrator that depends on an unsupported algorithm is not an error
   * there, but can neither issue valid certificates nor sign.
   */
  @InternalApi
  public static Msp ofChannel(
      MspConfiguration configuration, ChannelLevel level, SignatureProvider provider) {
    return of(configuration, /* localFiles= */ null, level, provider, Unsupported.POWERLESS);
  }

  /**
   * Creates the MSP of one of the node's own directories, in which every CRL applies.
   *
   * @param configuration the configuration that was read from the directory
   * @throws CryptoConfigurationException if the configuration is invalid
   */
  public static Msp ofDirectory(
      Path directory, MspConfiguration configuration, SignatureProvider provider) {
    List<MspPart> files = new MspFiles(directory).mayContainCrls();
    return of(configuration, files, ChannelLevel.V3_0, provider, Unsupported.REFUSED);
  }

  /** Creates the MSP of a {@link PemIdentity}, which has no administrators or roles. */
  static Msp ofBundle(
      String mspId,
      Authorities bundle,
      List<MspPart> files,
      SignatureProvider provider,
      InstantSource clock) {
    MspConfiguration configuration =
        new MspConfiguration(
            mspId,
            bundle,
            new Authorities(List.of(), List.of()),
            List.of(),
            List.of(),
            MspConfiguration.Units.NONE,
            MspConfiguration.Hashes.DEFAULT);
    return new Msp(
        configuration,
        files,
        ChannelLevel.V3_0,
        provider,
        (cas, revocations) -> MspAuthorities.ofBundle(cas, revocations, clock));
  }

  /** Returns the organization that this MSP defines. */
  public OrgId org() {
    return org;
  }

  /** Returns the hash family that members use for ECDSA signatures. */
  public HashFamily hashFamily() {
    return hashFamily;
  }

  /**
   * Returns the CRLs that do not work as intended. This class logs nothing, because it also serves
   * other channels and the history of ledgers.
   */
  @InternalApi
  public List<CrlProblem> crlProblems() {
    return crlProblems;
  }

  // ---- validation

  /**
   * Returns whether this MSP can deserialize an identity. The identity does not have to be valid.
   */
  public boolean canDeserialize(ParsedIdentity identity) {
    return deserialize(identity) instanceof Deserialization.Done;
  }

  /**
   * Validates an identity.
   *
   * @throws IllegalArgumentException if the identity has another organization's MSP ID
   */
  public MspValidation validate(ParsedIdentity identity) {
    return switch (deserialize(identity)) {
      case Deserialization.Failed(Rejected rejected) -> rejected;
      case Deserialization.Done done ->
          isCanonical(identity, done.certificate())
              ? validateLive(identity, done)
              : new Rejected(
                  Step.FORMAT,
                  Rejection.INVALID_IDENTITY,
                  "the certificate is not exactly one PEM block with a canonical signature");
    };
  }

  /**
   * Validates the signer of a transaction or block, or an identity listed in a configuration. This
   * is more lenient than {@link #validate}, because clients and administrators encode certificates
   * in different ways. Any data may follow the certificate, such as the issuer's certificate, and
   * the certificate's signature does not have to be canonical.
   *
   * @throws IllegalArgumentException if the identity has another organization's MSP ID
   */
  public MspValidation validateSigner(ParsedIdentity identity) {
    return switch (deserialize(identity)) {
      case Deserialization.Failed(Rejected rejected) -> rejected;
      case Deserialization.Done done -> validateLive(identity, done);
    };
  }

  /**
   * Works like {@link #validateSigner}, but omits the rules for live identities: some name
   * constraints, and CRLs with weaker signatures. Ledgers can contain signatures that break those
   * rules, and must remain readable.
   */
  @InternalApi
  public MspValidation validatePastSigner(ParsedIdentity identity) {
    return switch (deserialize(identity)) {
      case Deserialization.Failed(Rejected rejected) -> rejected;
      case Deserialization.Done done -> validate(identity, done);
    };
  }

  /** Names the unsupported algorithm that keeps a PEM certificate's chain from being verified. */
  @InternalApi
  public Optional<String> unsupportedAlgorithmAbove(Bytes pem) {
    return Certificate.parsePem(pem).map(authorities::verifyChain).orElse(null)
                instanceof ChainVerifier.Invalid invalid
            && invalid.unsupported()
        ? Optional.of(invalid.reason())
        : Optional.empty();
  }

  private sealed interface Deserialization {
    record Done(Certificate certificate, VerificationKey key, ChainVerifier.Result chain)
        implements Deserialization {}

    record Failed(Rejected rejected) implements Deserialization {}
  }

  private Deserialization deserialize(ParsedIdentity identity) {
    if (!identity.org().equals(org)) {
      throw new IllegalArgumentException(
          "the MSP of " + org + " cannot validate an identity of " + identity.org());
    }
    Optional<Certificate> parsed = Certificate.parsePem(identity.idBytes());
    if (parsed.isEmpty()) {
      return new Deserialization.Failed(
          Rejected.undeserializable("the identity contains no valid certificate"));
    }
    Certificate certificate = parsed.get();
    Optional<VerificationKey> key = provider.verificationKey(certificate.publicKey(), hashFamily);
    if (key.isEmpty() || certificate.requiredLevel().compareTo(level) > 0) {
      String reason =
          key.isEmpty()
              ? "its %s is not one of %s"
                  .formatted(KeyKind.of(certificate.publicKey()), provider.supportedKeys())
              : "Ed25519 needs the channel capability " + certificate.requiredLevel();
      return new Deserialization.Failed(
          Rejected.undeserializable("the key of " + certificate + " is not supported: " + reason));
    }
    ChainVerifier.Result chain = authorities.verifyChain(certificate);
    // Fabric needs the issuer as early as deserialization, in order to normalize an ECDSA signature
    // to low S.
    return certificate.isEcdsaSigned() && chain instanceof ChainVerifier.Invalid invalid
        ? new Deserialization.Failed(rejected(Step.DESERIALIZATION, certificate, invalid))
        : new Deserialization.Done(certificate, key.get(), chain);
  }

  private static Rejected rejected(
      Step step, Certificate certificate, ChainVerifier.Invalid invalid) {
    return new Rejected(
        step,
        invalid.issuerKnown() ? Rejection.INVALID_IDENTITY : Rejection.FOREIGN_IDENTITY,
        certificate + " has no valid chain: " + invalid.reason());
  }

  private static boolean isCanonical(ParsedIdentity identity, Certificate certificate) {
    return PemBlock.only(identity.idBytes())
        .filter(block -> block.type().isEmpty() || block.type().equals(PemBlock.CERTIFICATE))
        .filter(block -> certificate.hasCanonicalSignature())
        .isPresent();
  }

  private MspValidation validateLive(ParsedIdentity identity, Deserialization.Done done) {
    Optional<Rejected> rejection =
        done.chain() instanceof ChainVerifier.Valid(List<Certificate> chain)
            ? authorities
                .problemWithLiveNames(chain)
                .map(Rejected::invalid)
                .or(() -> authorities.checkRevocationOfLiveChain(chain))
            : Optional.empty();
    return rejection.isPresent() ? rejection.get() : validate(identity, done);
  }

  private MspValidation validate(ParsedIdentity identity, Deserialization.Done done) {
    Certificate certificate = done.certificate();
    if (certificate.isCa()) {
      return Rejected.invalid(certificate + " is a certificate authority, not a member");
    }
    return switch (done.chain()) {
      case ChainVerifier.Invalid invalid -> rejected(Step.VALIDATION, certificate, invalid);
      case ChainVerifier.Valid(List<Certificate> chain) ->
          check(chain)
              .<MspValidation>map(rejected -> rejected)
              .orElseGet(() -> new MspValidation.Valid(member(identity, done.key(), chain)));
    };
  }

  private Optional<Rejected> check(List<Certificate> chain) {
    Certificate certificate = chain.getFirst();
    if (chain.size() < 2) {
      return Optional.of(
          Rejected.invalid(
              certificate + " is itself in the CA bundle, but no CA in the bundle has issued it"));
    }
    Certificate issuer = chain.get(1);
    if (authorities.hasIntermediates(issuer)) {
      return Optional.of(
          Rejected.invalid(
              issuer + " has intermediate CAs below it, so it must not issue identities"));
    }
    return authorities
        .checkRevocation(certificate, issuer)
        .or(() -> units.check(certificate, certifiersIdentifier(chain)).map(Rejected::invalid));
  }

  private Bytes certifiersIdentifier(List<Certificate> chain) {
    return MspAuthorities.certifiersIdentifier(chain.subList(1, chain.size()), identityHash);
  }

  private Member member(ParsedIdentity identity, VerificationKey key, List<Certificate> chain) {
    Certificate certificate = chain.getFirst().withLowS(chain.get(1));
    Set<Role> roles = units.rolesOf(certificate);
    return new Member(
        new ValidatedIdentity(
            identity.pkiId(provider.hash()), identity.identity(), org, authorities.endOf(chain)),
        key,
        certificate,
        org.mspId() + identityHash.hash(certificate.encoded()).toHex(),
        roles,
        roles.contains(Role.ADMIN) || admins.contains(certificate.encoded()),
        certifiersIdentifier(chain));
  }

  /** Returns whether a member of a CA bundle must be validated again, because its chain expired. */
  public boolean isOutdated(Member member) {
    return authorities.hasPassed(member.identity().expiresAt());
  }

  /**
   * Returns the certificate with its signature normalized to low S. If none of this MSP's CAs
   * issued the certificate, it is returned unchanged.
   */
  Certificate withLowS(Certificate certificate) {
    return authorities.verifyChain(certificate)
                instanceof ChainVerifier.Valid(List<Certificate> chain)
            && chain.size() > 1
        ? certificate.withLowS(chain.get(1))
        : certificate;
  }

  // ---- administrators

  /**
   * Checks the admin certificates. At least one is required unless the MSP identifies
   * administrators by an organizational unit.
   */
  private void checkAdmins(List<MspPart> listed, Unsupported unsupported) {
    if (listed.isEmpty() && !units.defines(Role.ADMIN)) {
      throw new CryptoConfigurationException(
          "MSP " + org,
          "it has neither administrators nor an admin role",
          "add a certificate to admincerts, or enable NodeOUs with an AdminOUIdentifier");
    }
    Predicate<MspPart> isPowerless =
        admin -> Certificate.parsePem(admin.content()).filter(this::isUnsupported).isPresent();
    listed.stream()
        .filter(admin -> unsupported == Unsupported.REFUSED || !isPowerless.test(admin))
        .forEach(this::checkAdmin);
  }

  /** Returns whether an unsupported algorithm is all that is known to be wrong with a chain. */
  private boolean isUnsupported(Certificate certificate) {
    return authorities.verifyChain(certificate) instanceof ChainVerifier.Invalid invalid
        ? invalid.unsupported()
        : !provider.supports(certificate.publicKey());
  }

  /**
   * Checks one admin certificate. If roles are enforced, the certificate needs a suitable role but
   * does not otherwise have to be valid. An admin that breaks only the rules for live identities
   * cannot sign, but leaves the configuration usable.
   */
  private void checkAdmin(MspPart admin) {
    if (validatePastSigner(ParsedIdentity.of(org, admin.content())) instanceof Rejected rejected
        && (rejected.step() == Step.DESERIALIZATION || !units.enforcesRoles())) {
      throw unusableAdmin(admin, rejected.detail());
    }
    if (units.enforcesRoles()) {
      Certificate certificate = Certificate.parsePem(admin.content()).orElseThrow();
      Set<Role> roles = units.rolesOf(certificate);
      if (!roles.contains(Role.ADMIN) && !roles.contains(Role.CLIENT)) {
        throw unusableAdmin(admin, certificate + " has neither the admin role nor the client role");
      }
    }
  }

  private static CryptoConfigurationException unusableAdmin(MspPart admin, String reason) {
    return admin.unusable("it cannot be an administrator: " + reason, "replace or remove it");
  }
}
