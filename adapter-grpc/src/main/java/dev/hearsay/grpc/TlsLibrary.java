// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.grpc;

import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSsl;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The choice of TLS library for a node: either BoringSSL, which gRPC bundles for most platforms, or
 * the JDK's TLS. BoringSSL uses less CPU time (ADR 10), but it cannot verify signatures made with
 * Ed25519 or P-521 keys. It also cannot verify signatures if the signer's certificate has a key
 * usage that does not include digital signature.
 *
 * <p>A node starts with BoringSSL. It switches to the JDK for all new connections if it finds an
 * Ed25519 or P-521 key in its own certificate, a trusted CA's certificate or a server's
 * certificate. It also switches if its own certificate or a server's certificate has a key usage
 * that does not include digital signature.
 */
final class TlsLibrary {

  private static final Logger LOG = LoggerFactory.getLogger(TlsLibrary.class);

  private static final int MAX_CURVE_BITS = 384;

  /** The index of the digital signature bit in {@link X509Certificate#getKeyUsage}. */
  private static final int DIGITAL_SIGNATURE = 0;

  /**
   * BoringSSL's name for the alert that a server sends when BoringSSL cannot verify any of that
   * server's certificates. The JDK words its alerts differently.
   */
  private static final String NO_COMMON_ALGORITHM = "SSLV3_ALERT_HANDSHAKE_FAILURE";

  /** The error that BoringSSL reports when a server certificate has an unsuitable key usage. */
  private static final String NOT_FOR_SIGNATURES = "KEY_USAGE_BIT_INCORRECT";

  private final AtomicBoolean boringSsl = new AtomicBoolean(OpenSsl.isAvailable());

  boolean isBoringSsl() {
    return boringSsl.get();
  }

  /** Switches to the JDK if BoringSSL does not support a certificate that this node presents. */
  void onOwnCertificate(X509Certificate own) {
    boolean[] usage = own.getKeyUsage();
    if (usage != null && !usage[DIGITAL_SIGNATURE]) {
      useJdk("%s, whose keyUsage has no digitalSignature".formatted(own.getSubjectX500Principal()));
    }
    onAuthorities(List.of(own));
  }

  /** Switches to the JDK if BoringSSL does not support one of the newly trusted CA certificates. */
  void onAuthorities(Collection<X509Certificate> certificates) {
    certificates.stream()
        .filter(certificate -> !boringSslVerifies(certificate.getPublicKey()))
        .findFirst()
        .ifPresent(certificate -> useJdk(certificate.getSubjectX500Principal().toString()));
  }

  private static boolean boringSslVerifies(PublicKey key) {
    return key instanceof RSAPublicKey
        || (key instanceof ECPublicKey curve
            && curve.getParams().getCurve().getField().getFieldSize() <= MAX_CURVE_BITS);
  }

  /**
   * Examines why a connection to a server failed, and switches to the JDK if BoringSSL may be the
   * cause.
   *
   * @return whether BoringSSL may be the cause, in which case a retry may succeed
   */
  boolean onFailure(@Nullable Throwable failure) {
    String text = failure == null ? "" : StatusText.of(failure);
    if (text.contains(NOT_FOR_SIGNATURES)) {
      useJdk("a server, whose keyUsage has no digitalSignature");
    } else if (text.contains(NO_COMMON_ALGORITHM)) {
      useJdk("a server");
    } else {
      return false;
    }
    return true;
  }

  private void useJdk(String owner) {
    if (boringSsl.getAndSet(false)) {
      LOG.warn(
          "using the JDK's slower TLS implementation because BoringSSL does not support the"
              + " certificate of {}",
          StatusText.oneLine(owner));
    }
  }
}
