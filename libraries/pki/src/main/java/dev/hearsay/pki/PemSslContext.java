// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pki;

import dev.hearsay.domain.port.CommException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * A factory for the JDK TLS contexts of HTTP servers and clients. These contexts use the same PEM
 * files as the transports.
 */
public final class PemSslContext {
  private static final char[] NO_PASSWORD = {};

  private PemSslContext() {}

  /**
   * Creates a TLS context.
   *
   * @param certificate the file with the certificate to present
   * @param key the file with that certificate's private key
   * @param roots the files that contain the CAs to trust for the remote side
   * @throws CommException if a file cannot be used; the message is a single line
   */
  public static SSLContext of(Path certificate, Path key, List<Path> roots) {
    TlsFileReader.CertifiedKey pair = TlsFileReader.certifiedKey(certificate, key);
    List<X509Certificate> trusted = TlsFileReader.certificates(roots);
    try {
      KeyStore keys = KeyStore.getInstance("PKCS12");
      keys.load(null, null);
      keys.setKeyEntry(
          "own", pair.key(), NO_PASSWORD, pair.chain().toArray(X509Certificate[]::new));
      KeyManagerFactory presented =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      presented.init(keys, NO_PASSWORD);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          presented.getKeyManagers(), new TrustManager[] {new FabricTrustManager(trusted)}, null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new CommException(
          "TLS file %s cannot be used: %s".formatted(certificate, e.getMessage()), e);
    }
  }
}
