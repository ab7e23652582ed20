// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.msp;

import dev.hearsay.crypto.base.CryptoConfigurationException;
import dev.hearsay.crypto.x509.Certificate;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.Bytes;

/**
 * A certificate, key or CRL in an MSP configuration, with its origin for error messages.
 *
 * @param origin the file or channel configuration field that it came from
 * @param content the bytes, usually PEM-encoded
 */
@InternalApi
public record MspPart(String origin, Bytes content) {

  /** The placeholder for an absent part. */
  public static final MspPart NONE = new MspPart("", Bytes.EMPTY);

  /** Returns whether the part is absent. */
  public boolean isNone() {
    return content.isEmpty();
  }

  /** Returns an error that points to this part. */
  CryptoConfigurationException unusable(String reason, String fix) {
    return new CryptoConfigurationException(origin, reason, fix);
  }

  /** Parses this part as a PEM certificate, or throws an error that suggests {@code fix}. */
  Certificate requireCertificate(String fix) {
    return Certificate.parsePem(content)
        .orElseThrow(() -> unusable("contains no valid certificate", fix));
  }
}
