// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.x509;

import dev.hearsay.domain.InternalApi;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A verifier that builds and checks the chain from a certificate to a root CA, following the rules
 * of a Fabric peer (identities §3.5). These rules differ from PKIX in two ways. First, validity
 * periods are checked not against the current time but against the leaf certificate's {@code
 * notBefore} time plus one second. Second, a certificate with more than one chain is invalid.
 *
 * <p>An MSP checks revocation and {@link #problemWithLiveNames} afterward. The search for a chain
 * verifies at most {@value #MAX_SIGNATURES} signatures, so CAs that certify each other in a cycle
 * cannot slow down a node. Immutable and thread-safe.
 */
public final class ChainVerifier {

  private static final int MAX_SIGNATURES = 100;

  /**
   * Matches a host name. The quantifiers are possessive, because the regex engine recurses on a
   * repeated group that can backtrack.
   */
  private static final Pattern HOST_NAME = Pattern.compile("\\w[\\w-]*+(?:\\.\\w[\\w-]*+)*+\\.?");

  private final List<Certificate> roots;
  private final List<Certificate> intermediates;
  private final CertificateSignatureVerifier signatures;
  private final Rules rules;

  /** The set of rules, which depends on where the CAs come from. */
  private sealed interface Rules {}

  /** Fabric's rules for an MSP directory or a channel. Results do not depend on the time. */
  private record MspRules() implements Rules {}

  /** The rules for a CA bundle; see {@link #forBundle}. */
  private record BundleRules(InstantSource clock) implements Rules {}

  /**
   * Creates a verifier for chains that lead through {@code intermediates} to one of {@code roots}.
   */
  public ChainVerifier(
      List<Certificate> roots,
      List<Certificate> intermediates,
      CertificateSignatureVerifier signatures) {
    this(roots, intermediates, signatures, new MspRules());
  }

  private ChainVerifier(
      List<Certificate> roots,
      List<Certificate> intermediates,
      CertificateSignatureVerifier signatures,
      Rules rules) {
    this.rules = rules;
    this.roots = roots.stream().distinct().toList();
    this.intermediates = intermediates.stream().distinct().toList();
    this.signatures = signatures;
  }

  /**
   * Returns a verifier that, like TLS and unlike Fabric, requires a chain that is valid now. Of
   * several chains, it takes the one that lasts the longest. Name constraints apply to subjects,
   * whether or not the constraints are critical.
   */
  @InternalApi
  public ChainVerifier forBundle(InstantSource clock) {
    return new ChainVerifier(roots, intermediates, signatures, new BundleRules(clock));
  }

  /** The result of a verification. */
  public sealed interface Result {}

  /**
   * The result for a certificate that has exactly one valid chain.
   *
   * @param chain the chain, starting with the certificate, followed by its issuer and ending with a
   *     root
   */
  public record Valid(List<Certificate> chain) implements Result {

    /** Copies the list. */
    public Valid {
      chain = List.copyOf(chain);
    }
  }

  /**
   * The result for a certificate that has no valid chain, or more than one.
   *
   * @param issuerKnown whether one of the CAs issued the certificate
   * @param unsupported whether a chain may exist that uses an unsupported algorithm, which the
   *     reason then names
   * @param reason a one-line explanation for logs
   */
  public record Invalid(boolean issuerKnown, boolean unsupported, String reason)
      implements Result {}

  /**
   * Verifies the chain of {@code certificate}. A root is its own chain. If Fabric's name
   * constraints leave no chain, a chain under RFC 5280's constraints is returned, which {@link
   * #problemWithLiveNames} refuses. Stored ledgers can contain such certificates.
   */
  public Result verify(Certificate certificate) {
    Instant time = timeOfValidation(certificate);
    Result result = new Search(time, FabricNameConstraints::permit).run(certificate);
    return result instanceof Invalid invalid
            && invalid.issuerKnown()
            && new Search(time, CertificateExtensions::permitsNamesOf).run(certificate)
                instanceof Valid valid
        ? valid
        : result;
  }

  /** The leaf's own expiration is not part of the result, because the domain checks it. */
  private Instant timeOfValidation(Certificate leaf) {
    Instant issued = leaf.notBefore().plusSeconds(1);
    return rules instanceof BundleRules(InstantSource clock)
        ? Collections.max(
            List.of(issued, Collections.min(List.of(clock.instant(), leaf.notAfter()))))
        : issued;
  }

  /**
   * Returns when the identity with a valid chain expires. With a bundle, it expires with any of its
   * CAs.
   */
  public Instant endOf(List<Certificate> chain) {
    return rules instanceof BundleRules ? firstExpiration(chain) : chain.getFirst().notAfter();
  }

  private static Instant firstExpiration(List<Certificate> chain) {
    return chain.stream().map(Certificate::notAfter).min(Instant::compareTo).orElseThrow();
  }

  /**
   * Returns whether a result of {@link #endOf} has passed, so that {@link #verify} may now differ.
   */
  public boolean hasPassed(Instant end) {
    return rules instanceof BundleRules(InstantSource clock) && clock.instant().isAfter(end);
  }

  /**
   * Applies the remaining rules for names to a valid chain: Fabric's rules for alternative names,
   * and the critical constraints on directory names (Fabric ignores the others). For an MSP, this
   * check is not part of {@link #verify}, because it must invalidate neither a configuration nor
   * the history of a ledger.
   *
   * @return a one-line description of a violation, or empty if there is none
   */
  @InternalApi
  public Optional<String> problemWithLiveNames(List<Certificate> chain) {
    for (Certificate certificate : chain) {
      if (rules instanceof MspRules && !FabricNameConstraints.canRead(certificate.extensions())) {
        return Optional.of(
            certificate
                + " has an alternative name or a name constraint that Fabric does not support");
      }
    }
    return IntStream.range(1, chain.size())
        .mapToObj(ca -> problemWithLiveNames(chain.get(ca), chain.subList(0, ca)))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static Optional<String> problemWithLiveNames(
      Certificate authority, List<Certificate> below) {
    CertificateExtensions extensions = authority.extensions();
    if (!FabricNameConstraints.permit(extensions, below)
        || !extensions.permitsOtherNamesOf(below)) {
      return Optional.of(forbiddenNames(authority));
    }
    return extensions.hasCriticalConstraints()
        ? SubjectConstraints.problem(authority, below)
        : Optional.empty();
  }

  private static String forbiddenNames(Certificate authority) {
    return authority + " must not issue certificates with these names";
  }

  /** A depth-first search for all chains. */
  private final class Search {

    private final Instant time;
    private final BiPredicate<CertificateExtensions, List<Certificate>> permitsNames;
    private final List<List<Certificate>> chains = new ArrayList<>();
    private int verifiedSignatures;
    private boolean issuerKnown;
    private String reason = "";
    private String unsupportedAlgorithm = "";

    Search(Instant time, BiPredicate<CertificateExtensions, List<Certificate>> permitsNames) {
      this.time = time;
      this.permitsNames = permitsNames;
    }

    Result run(Certificate leaf) {
      Optional<String> problem = problemOf(leaf, time);
      if (problem.isPresent()) {
        return new Invalid(true, false, problem.get());
      }
      boolean isRoot = roots.contains(leaf);
      if (!isRoot || rules instanceof BundleRules) { // A bundle may list a leaf next to its CA.
        extend(List.of(leaf));
      }
      if (isRoot && !issuerKnown) {
        add(List.of(leaf));
      }
      if (chains.isEmpty() && reason.isEmpty() && !unsupportedAlgorithm.isEmpty()) {
        return new Invalid(issuerKnown, /* unsupported= */ true, unsupportedAlgorithm);
      }
      chains.sort(Comparator.comparing(ChainVerifier::firstExpiration).reversed());
      return switch (rules instanceof MspRules ? chains.size() : Math.min(chains.size(), 1)) {
        case 0 -> new Invalid(issuerKnown, false, reason.isEmpty() ? unknownIssuer(leaf) : reason);
        case 1 ->
            problemWithCommonName(chains.getFirst())
                .<Result>map(found -> new Invalid(true, false, found))
                .orElseGet(() -> new Valid(chains.getFirst()));
        default -> new Invalid(true, false, "it has " + chains.size() + " chains instead of one");
      };
    }

    private void extend(List<Certificate> chain) {
      for (Certificate root : roots) {
        if (isIssuer(root, chain)) {
          add(append(chain, root));
        }
      }
      for (Certificate intermediate : intermediates) {
        if (isIssuer(intermediate, chain)) {
          extend(append(chain, intermediate));
        }
      }
    }

    private boolean isIssuer(Certificate authority, List<Certificate> chain) {
      Certificate last = chain.getLast();
      if (!authority.subject().equals(last.issuer())
          || contains(chain, authority)
          || ++verifiedSignatures > MAX_SIGNATURES) {
        return false;
      }
      if (!signatures.isSignedBy(last, authority)) {
        unsupportedAlgorithm =
            signatures.unsupportedAlgorithm(last, authority).orElse(unsupportedAlgorithm);
        return false;
      }
      issuerKnown = true;
      Optional<String> problem = problemOfIssuer(authority, chain, time);
      if (problem.isEmpty() && !permitsNames.test(authority.extensions(), chain)) {
        problem = Optional.of(forbiddenNames(authority));
      }
      if (problem.isEmpty() && rules instanceof BundleRules) {
        problem = SubjectConstraints.problem(authority, chain);
      }
      problem.ifPresent(found -> reason = found);
      return problem.isEmpty();
    }

    private void add(List<Certificate> chain) {
      Optional<String> problem = problemWithKeyUsage(chain).or(() -> problemWithPolicies(chain));
      if (problem.isEmpty()) {
        chains.add(chain);
      } else {
        issuerKnown = true;
        reason = problem.get();
      }
    }

    private static List<Certificate> append(List<Certificate> chain, Certificate next) {
      List<Certificate> longer = new ArrayList<>(chain);
      longer.add(next);
      return longer;
    }
  }

  private static String unknownIssuer(Certificate leaf) {
    return "it was not signed by any of the organization's CAs (its issuer is '%s')"
        .formatted(leaf.issuerName());
  }

  // ---- rules: each returns a one-line problem description, or empty

  private static Optional<String> problemOf(Certificate certificate, Instant time) {
    String unknown = certificate.extensions().unknownCritical();
    if (!unknown.isEmpty()) {
      return Optional.of(certificate + " has an unknown critical extension (" + unknown + ")");
    }
    if (time.isBefore(certificate.notBefore())) {
      return Optional.of(certificate + " is not valid until " + certificate.notBefore());
    }
    return time.isAfter(certificate.notAfter())
        ? Optional.of(certificate + " expired at " + certificate.notAfter())
        : Optional.empty();
  }

  /** Checks {@code authority} as the issuer of the last certificate in {@code chain}. */
  private static Optional<String> problemOfIssuer(
      Certificate authority, List<Certificate> chain, Instant time) {
    CertificateExtensions extensions = authority.extensions();
    if (!extensions.ca()) {
      return Optional.of(
          authority
              + " must not issue certificates: it is a leaf or a version 1 certificate, without the"
              + " basic constraint CA:TRUE");
    }
    if (!extensions.permitsCertificateSigning()) {
      return Optional.of(
          authority + " must not issue certificates: its key usage lacks keyCertSign");
    }
    if (extensions.maxPathLength() >= 0 && chain.size() - 1 > extensions.maxPathLength()) {
      return Optional.of(authority + " has too many CAs below it");
    }

    return problemOf(authority, time);
  }

  /**
   * Checks the extended key usage. Fabric requires all certificates, even client certificates, to
   * allow server authentication.
   */
  private static Optional<String> problemWithKeyUsage(List<Certificate> chain) {
    return chain.stream()
        .filter(certificate -> !certificate.extensions().permitsServerAuthentication())
        .findFirst()
        .map(found -> found + " has an extended key usage without server authentication");
  }

  private static Optional<String> problemWithPolicies(List<Certificate> chain) {
    return PolicyExtensions.needEvaluation(chain)
        ? Optional.of(
            "its chain requires an explicit certificate policy or maps anyPolicy, and Hearsay does"
                + " not evaluate certificate policies")
        : Optional.empty();
  }

  /**
   * If a CA in the chain has name constraints, checks the common name. A certificate is rejected if
   * it has no alternative names and its common name looks like a host name. Such a host name would
   * bypass the name constraints, which apply to host names only in alternative names.
   */
  private static Optional<String> problemWithCommonName(List<Certificate> chain) {
    Certificate leaf = chain.getFirst();
    return leaf.extensions().encodedNames().isEmpty()
            && HOST_NAME.matcher(leaf.commonName()).matches()
            && chain.stream().skip(1).anyMatch(c -> c.extensions().hasNameConstraints())
        ? Optional.of("name constraints cannot be applied to the common name of " + leaf)
        : Optional.empty();
  }

  /**
   * Returns whether {@code chain} contains {@code authority} or another certificate of the same CA.
   */
  private static boolean contains(List<Certificate> chain, Certificate authority) {
    return chain.stream()
        .anyMatch(c ->
            c.subject().equals(authority.subject())
                && c.publicKey().equals(authority.publicKey())
                && c.extensions().encodedNames().equals(authority.extensions().encodedNames()));
  }
}
