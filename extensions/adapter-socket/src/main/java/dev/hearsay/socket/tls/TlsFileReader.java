// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.socket.tls;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The name under which compiled plugins look for the reader of TLS files.
 *
 * @deprecated use {@link dev.hearsay.wire.tls.TlsFileReader}
 */
@Deprecated
public final class TlsFileReader {
  private TlsFileReader() {}

  /** Reads all certificates in a file, which must contain at least one. */
  public static List<X509Certificate> certificates(Path file) {
    return dev.hearsay.wire.tls.TlsFileReader.certificates(file);
  }
}
