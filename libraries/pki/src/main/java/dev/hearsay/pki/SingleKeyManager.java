// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pki;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.EdECKey;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * A key manager that presents the node's only certificate to any remote side that supports the
 * certificate's key type. It presents the certificate even if a server asks for one that was issued
 * by a different CA, because gossip always needs the certificate (wire §8).
 */
public final class SingleKeyManager extends X509ExtendedKeyManager {

  private static final String ALIAS = "node";
  private static final int P521_BITS = 521;

  private final TlsFileReader.CertifiedKey own;

  /** Creates a key manager that presents {@code own}. */
  public SingleKeyManager(TlsFileReader.CertifiedKey own) {
    this.own = own;
  }

  private @Nullable String alias(String... keyTypes) {
    return Arrays.asList(keyTypes).contains(own.key().getAlgorithm()) ? ALIAS : null;
  }

  private String @Nullable [] aliases(String keyType) {
    return alias(keyType) == null ? null : new String[] {ALIAS};
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return own.chain().toArray(X509Certificate[]::new);
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return own.key();
  }

  @Override
  public @Nullable String chooseEngineClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
    return alias(keyTypes);
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String keyType, Principal @Nullable [] issuers, SSLEngine engine) {
    return isVerifiedBy(engine.getHandshakeSession()) ? alias(keyType) : null;
  }

  /**
   * Returns whether the client can verify this node's signatures. If this node has an Ed25519 or
   * P-521 key, the client must have announced support for that key type. Without this check, the
   * JDK would notice a mismatch only later, and would then abort the handshake with an ambiguous
   * alert.
   */
  private boolean isVerifiedBy(SSLSession handshake) {
    String algorithm =
        switch (own.key()) {
          case EdECKey _ -> "Ed25519";
          case ECKey key when key.getParams().getOrder().bitLength() == P521_BITS ->
              "SHA512withECDSA";
          default -> "";
        };
    return algorithm.isEmpty()
        || (handshake instanceof ExtendedSSLSession extended
            && List.of(extended.getPeerSupportedSignatureAlgorithms()).contains(algorithm));
  }

  @Override
  public @Nullable String chooseClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return alias(keyTypes);
  }

  @Override
  public @Nullable String chooseServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return alias(keyType);
  }

  @Override
  public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
    return aliases(keyType);
  }

  @Override
  public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
    return aliases(keyType);
  }
}
