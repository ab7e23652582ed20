// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.der.Der;
import dev.hearsay.wire.der.PemBlock;
import dev.hearsay.wire.der.PemFile;
import dev.hearsay.wire.der.Pkcs8;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/**
 * An unencrypted private key from a PEM file.
 *
 * @param origin the path of the file
 * @param key the DER-encoded key, in PKCS #8 or an older format
 */
@InternalApi
public record KeyFile(String origin, Bytes key) {

  private static final int MAX_PRINTED_TYPE = 64;

  /**
   * Extracts the key from a file, which may also contain other content.
   *
   * @throws CryptoConfigurationException if the file contains no unencrypted private key; the
   *     message identifies the file
   */
  public static KeyFile of(MspPart part) {
    List<PemBlock> intact =
        PemFile.blocks(part.content()).stream()
            .filter(block -> !block.content().isEmpty())
            .toList();
    PemBlock key =
        intact.stream()
            .filter(PemBlock::isPrivateKey)
            .findFirst()
            .orElseThrow(() -> invalid(part, withoutKey(intact)));
    if (key.encrypted()) {
      throw invalid(part, "contains an encrypted key");
    }
    if (key.content().at(0) != Der.SEQUENCE) {
      String format = key.type().startsWith("EC ") ? "SEC 1" : "PKCS #8";
      throw invalid(part, "contains no valid " + format + " key");
    }
    return new KeyFile(part.origin(), key.content());
  }

  private static String withoutKey(List<PemBlock> blocks) {
    return blocks.stream()
        .map(PemBlock::type)
        .filter(type -> !type.isEmpty() && type.length() <= MAX_PRINTED_TYPE)
        .findFirst()
        .map(type -> "contains a " + type + ", not a private key")
        .orElse("contains no valid PEM block");
  }

  private static CryptoConfigurationException invalid(MspPart part, String reason) {
    return part.unusable(reason, "provide an unencrypted PKCS #8 private key in PEM format");
  }

  /**
   * Decodes the key as the private counterpart of a certificate's public key, or returns empty if
   * the key is malformed.
   */
  public Optional<PrivateKeyInfo> decode(SubjectPublicKeyInfo certified) {
    try {
      return Optional.of(PrivateKeyInfo.getInstance(Pkcs8.of(key, certified.getEncoded())));
    } catch (IOException | RuntimeException malformed) {
      // Bouncy Castle throws a variety of exceptions for malformed input.
      return Optional.empty();
    }
  }

  /** Returns a description that omits the key. */
  @Override
  public String toString() {
    return "KeyFile[" + origin + "]";
  }
}
