// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import dev.hearsay.wire.der.Der;
import java.math.BigInteger;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SignatureException;
import java.security.SignatureSpi;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Hashes a message and sends the hash to an HSM for signing. The signature is DER-encoded. */
final class TokenSignature extends SignatureSpi {

  private final MessageDigest hash;
  private @Nullable TokenKey key;

  TokenSignature(MessageDigest hash) {
    this.hash = hash;
  }

  @Override
  protected void engineInitSign(PrivateKey privateKey) throws InvalidKeyException {
    if (!(privateKey instanceof TokenKey token)) {
      throw new InvalidKeyException("not a key in an HSM");
    }
    key = token;
    hash.reset();
  }

  @Override
  protected void engineUpdate(byte b) {
    hash.update(b);
  }

  @Override
  protected void engineUpdate(byte[] bytes, int offset, int length) {
    hash.update(bytes, offset, length);
  }

  @Override
  protected byte[] engineSign() throws SignatureException {
    if (key == null) {
      throw new SignatureException("no key");
    }
    byte[] signature = key.sign(hash.digest());
    int half = signature.length / 2;
    BigInteger r = new BigInteger(1, Arrays.copyOf(signature, half));
    BigInteger s = new BigInteger(1, Arrays.copyOfRange(signature, half, signature.length));
    return Der.constructed(Der.SEQUENCE, List.of(Der.integer(r), Der.integer(s)));
  }

  @Override
  protected void engineInitVerify(PublicKey publicKey) throws InvalidKeyException {
    throw new InvalidKeyException("only signing is supported");
  }

  @Override
  protected boolean engineVerify(byte[] signature) throws SignatureException {
    throw new SignatureException("only signing is supported");
  }

  @Override
  @Deprecated
  protected void engineSetParameter(String parameter, Object value) {
    throw new UnsupportedOperationException(parameter);
  }

  @Override
  @Deprecated
  protected Object engineGetParameter(String parameter) {
    throw new UnsupportedOperationException(parameter);
  }
}
