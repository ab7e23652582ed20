// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.signature;

/**
 * Signs with a private key that Hearsay cannot read, such as a key in a key management service.
 * Hearsay verifies each signature against the node's certificate before using it.
 *
 * <p>Implementations must be thread-safe. They may block, but need their own timeout of a few
 * seconds, because the node cannot cancel a call.
 */
@FunctionalInterface
public interface SigningFunction {

  /**
   * Signs a message as {@link java.security.Signature} does.
   *
   * <p>For ECDSA, hash the message with SHA-256, <b>even on P-384</b>, and return the signature in
   * ASN.1 DER. Hearsay converts a high S value to a low one. For Ed25519, sign the message itself,
   * and return the 64 bytes.
   *
   * @param message the whole message, which has not been hashed
   * @throws Exception if signing fails. The exception is logged, so it must not contain secrets. At
   *     startup and during a renewal, a {@link java.security.KeyException} or a {@link
   *     javax.security.auth.login.LoginException} counts as a configuration error, which is not
   *     retried until the node's files change. Failures such as an {@link java.io.IOException}
   *     count as temporary
   */
  byte[] sign(byte[] message) throws Exception;
}
