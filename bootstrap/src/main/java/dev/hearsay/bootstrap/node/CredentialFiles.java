// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.bootstrap.configuration.PeerSettings;
import dev.hearsay.bootstrap.configuration.PeerSettings.LocalMsp;
import dev.hearsay.cli.node.LocalCertificate;
import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.msp.MspFolder;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.crypto.x509.RevocationList;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.domain.port.CertificateDates.Validity;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.grpc.TransportSecurity;
import dev.hearsay.grpc.TransportSecurity.ClientAuth;
import dev.hearsay.grpc.TransportSecurity.MutualTls;
import dev.hearsay.pki.ChainExpiry;
import dev.hearsay.pki.ChainOrder;
import dev.hearsay.pki.TlsFileReader;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.der.PemBlock;
import dev.hearsay.wire.der.PemFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files from which a node reads its keys and certificates: the MSP directory, the keystore, and
 * the TLS files. Reading them through this class has no side effects and never fails.
 */
final class CredentialFiles {
  private static final int MAX_FILES = 10_000;
  private static final String CONFIGURATION = "config.yaml";

  private final LocalMsp msp;
  private final TransportSecurity security;

  /** The search takes a signature per key, so it is not repeated for the same files. */
  private volatile KeySearch lastSearch = new KeySearch(Bytes.EMPTY, Set.of(), Set.of());

  private record KeySearch(Bytes certificate, Set<Bytes> keys, Set<Bytes> inUse) {}

  CredentialFiles(PeerSettings settings) {
    this.msp = settings.msp();
    this.security = settings.transport().security();
  }

  /**
   * Returns a hash of the keys, certificates and configuration that a node would use. The hash does
   * not change if files are renamed, replaced by links or touched, or if unrelated files are added.
   */
  Bytes fingerprint() {
    String configuration = PemFile.read(msp.folder().resolve(CONFIGURATION)).toUtf8();
    TreeSet<Bytes> digests = new TreeSet<>();
    Path certificate = null;
    Map<Bytes, Path> keys = new TreeMap<>();
    for (Path file : mspFiles()) {
      Bytes content = PemFile.read(file);
      Path directory = Objects.requireNonNullElse(file.getParent(), msp.folder());
      if (file.endsWith(CONFIGURATION)
          || (isCredential(content) && configuration.contains(name(file)))) {
        digests.add(digest(CONFIGURATION, content));
      }
      if (directory.equals(msp.folder().resolve("signcerts"))) {
        // A node uses only the first certificate.
        if (certificate == null && PemBlock.first(content).isPresent()) {
          certificate = file;
          digests.add(digest("signcerts", content));
        }
      } else if (directory.equals(msp.keystore()) || directory.endsWith("keystore")) {
        if (PemFile.blocks(content).stream().anyMatch(PemBlock::isPrivateKey)) {
          keys.put(digest("keystore", content), file);
        }
      } else if (!directory.equals(msp.folder()) && isCredential(content)) {
        digests.add(digest(name(directory), content));
      }
    }
    digests.addAll(certificate == null ? keys.keySet() : keysInUse(certificate, keys));
    tlsFiles().forEach(file -> digests.add(digest(file.toString(), PemFile.read(file))));
    return HashFunction.SHA256.hash(digests.toArray(Bytes[]::new));
  }

  /** Returns the digest of the certificate's key, or of every key if none is known to match. */
  private Set<Bytes> keysInUse(Path certificate, Map<Bytes, Path> keys) {
    if (keys.size() < 2) {
      return keys.keySet();
    }
    Bytes content = PemFile.read(certificate);
    KeySearch search = lastSearch;
    if (!search.certificate().equals(content) || !search.keys().equals(keys.keySet())) {
      Set<Bytes> inUse =
          keys.entrySet().stream()
              .filter(key -> isKeyOf(certificate, key.getValue()))
              .findFirst()
              .map(key -> Set.of(key.getKey()))
              .orElse(keys.keySet());
      search = new KeySearch(content, keys.keySet(), inUse);
      lastSearch = search;
    }
    return search.inUse();
  }

  private static boolean isKeyOf(Path certificate, Path key) {
    try {
      var _ = TlsFileReader.certifiedKey(certificate, key);
      return true;
    } catch (CommException mismatch) {
      return false;
    }
  }

  /**
   * Returns a hash of the names and contents of all files. Unlike {@link #fingerprint}, it covers
   * files that only a plugin understands, such as the name of a remote key.
   */
  Bytes fingerprintOfAllFiles() {
    return HashFunction.SHA256.hash(
        Stream.concat(mspFiles().stream(), tlsFiles())
            .map(file -> digest(file.toString(), PemFile.read(file)))
            .toArray(Bytes[]::new));
  }

  private static Bytes digest(String purpose, Bytes content) {
    return HashFunction.SHA256.hash(Bytes.utf8(purpose), HashFunction.SHA256.hash(content));
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  /** Recognizes PEM and DER, but not text that starts with 0, which is DER's first byte too. */
  private static boolean isCredential(Bytes content) {
    if (!PemFile.isPemOrDer(content)) {
      return false;
    }
    String text = content.toUtf8();
    return text.contains("-----BEGIN") || !PrintableText.multiline(text).equals(text);
  }

  private List<Path> mspFiles() {
    try {
      return MspFolder.files(msp.folder(), msp.keystore()).stream().limit(MAX_FILES).toList();
    } catch (CryptoConfigurationException unreadable) {
      return List.of();
    }
  }

  private Stream<Path> tlsFiles() {
    TlsCredentials tls = tls();
    return tls == null
        ? Stream.empty()
        : Stream.concat(
            Stream.of(tls.certificate(), tls.key(), tls.clientCertificate(), tls.clientKey()),
            tls.roots().stream());
  }

  /** Returns the TLS files that contain a CRL, which has no effect there. */
  List<Path> tlsFilesWithCrls() {
    return tlsFiles()
        .distinct()
        .filter(file -> RevocationList.countIn(PemFile.read(file)) > 0)
        .toList();
  }

  /** Returns the TLS files, including the root CAs for clients, or null if TLS is off. */
  @Nullable TlsCredentials tls() {
    return security instanceof MutualTls tls ? credentials(tls, allRoots(tls)) : null;
  }

  private static List<Path> allRoots(MutualTls tls) {
    return tls.clientAuth() instanceof ClientAuth.Required(List<Path> clientRoots)
        ? Stream.concat(tls.roots().stream(), clientRoots.stream()).distinct().toList()
        : tls.roots();
  }

  /** Returns the certificates and keys in {@code tls} with the given root CAs. */
  static TlsCredentials credentials(MutualTls tls, List<Path> roots) {
    return new TlsCredentials(
        tls.server().certificate(),
        tls.server().key(),
        tls.client().certificate(),
        tls.client().key(),
        roots);
  }

  /** Returns the node's certificates, omitting any that cannot be read. */
  List<LocalCertificate> ownCertificates() {
    List<LocalCertificate> found = new ArrayList<>();
    mspFiles().stream()
        .filter(file -> file.startsWith(msp.folder().resolve("signcerts")))
        .flatMap(file ->
            Certificate.parsePem(PemFile.read(file))
                .map(certificate -> own(LocalCertificate.Use.ENROLLMENT, file, certificate, null))
                .stream())
        .findFirst()
        .ifPresent(found::add);
    if (security instanceof MutualTls tls) {
      Path server = tls.server().certificate();
      Path client = tls.client().certificate();
      forTls(LocalCertificate.Use.SERVER_TLS, server, allRoots(tls)).ifPresent(found::add);
      if (!client.equals(server)) {
        forTls(LocalCertificate.Use.CLIENT_TLS, client, allRoots(tls)).ifPresent(found::add);
      }
    }
    return found;
  }

  /** Returns the first certificate in a file. The file may contain a key before the certificate. */
  private static Optional<LocalCertificate> forTls(
      LocalCertificate.Use use, Path file, List<Path> roots) {
    List<Certificate> chain =
        PemFile.blocks(PemFile.read(file)).stream()
            .flatMap(block -> Certificate.parse(block.content()).stream())
            .toList();
    return ChainOrder.leafOf(chain, Certificate::isCa, Certificate::subject, Certificate::issuer)
        .map(certificate -> own(use, file, certificate, earlierCa(file, roots)));
  }

  private static @Nullable Validity earlierCa(Path file, List<Path> roots) {
    try {
      return ChainExpiry.earlierCa(
              TlsFileReader.certificates(file), TlsFileReader.certificates(roots))
          .orElse(null);
    } catch (CommException unreadable) {
      return null;
    }
  }

  private static LocalCertificate own(
      LocalCertificate.Use use, Path file, Certificate certificate, @Nullable Validity earlierCa) {
    return new LocalCertificate(
        use, file, certificate.notBefore(), certificate.notAfter(), earlierCa);
  }
}
