// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.crypto.generate;

import dev.hearsay.crypto.signature.SignatureAlgorithm;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Signature;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.operator.ContentSigner;

/** A signer for a single certificate or CRL. */
final class CertificateSigner implements ContentSigner {

  private final SignatureAlgorithm algorithm;
  private final Provider provider;
  private final PrivateKey key;
  private final ByteArrayOutputStream content = new ByteArrayOutputStream();

  CertificateSigner(SignatureAlgorithm algorithm, Provider provider, PrivateKey key) {
    this.algorithm = algorithm;
    this.provider = provider;
    this.key = key;
  }

  @Override
  public AlgorithmIdentifier getAlgorithmIdentifier() {
    return algorithm.inCertificates();
  }

  @Override
  public OutputStream getOutputStream() {
    return content;
  }

  @Override
  public byte[] getSignature() {
    try {
      Signature signature = algorithm.newSignature(provider);
      signature.initSign(key);
      signature.update(content.toByteArray());
      return signature.sign();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the new key cannot sign", e);
    }
  }
}
