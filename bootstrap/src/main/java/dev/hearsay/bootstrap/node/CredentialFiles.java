// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.node;

import dev.hearsay.bootstrap.configuration.PeerSettings;
import dev.hearsay.bootstrap.configuration.PeerSettings.LocalMsp;
import dev.hearsay.cli.node.LocalCertificate;
import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.msp.MspFolder;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.CommException;
import dev.hearsay.domain.port.SigningService.CertificateDates.Validity;
import dev.hearsay.domain.provider.TlsCredentials;
import dev.hearsay.grpc.TransportSecurity;
import dev.hearsay.grpc.TransportSecurity.ClientAuth;
import dev.hearsay.grpc.TransportSecurity.MutualTls;
import dev.hearsay.wire.HashFunction;
import dev.hearsay.wire.der.PemFile;
import dev.hearsay.wire.tls.ChainExpiry;
import dev.hearsay.wire.tls.ChainOrder;
import dev.hearsay.wire.tls.TlsFileReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

  CredentialFiles(PeerSettings settings) {
    this.msp = settings.msp();
    this.security = settings.transport().security();
  }

  /**
   * Returns a hash of the keys, certificates and configuration in the files. The hash does not
   * change if files are moved, replaced by links or touched, or if unrelated files are added.
   */
  Bytes fingerprint() {
    TreeSet<Bytes> digests = new TreeSet<>();
    Stream.concat(mspFiles().stream(), tlsFiles())
        .distinct()
        .limit(MAX_FILES)
        .forEach(file -> {
          Bytes content = PemFile.read(file);
          if (file.endsWith(CONFIGURATION) || PemFile.isPemOrDer(content)) {
            digests.add(HashFunction.SHA256.hash(content));
          }
        });
    return HashFunction.SHA256.hash(digests.toArray(Bytes[]::new));
  }

  private List<Path> mspFiles() {
    try {
      return MspFolder.files(msp.folder(), msp.keystore());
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
