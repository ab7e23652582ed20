// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.crypto.algorithm;

import dev.hearsay.crypto.SignatureAlgorithmProvider;
import dev.hearsay.crypto.signature.SignatureAlgorithm;

/** The ML-DSA-65 post-quantum signature algorithm (FIPS 204). */
public final class MlDsa implements SignatureAlgorithmProvider {

  @Override
  public SignatureAlgorithm algorithm() {
    return SignatureAlgorithm.named("ml-dsa-65").keys("ML-DSA-65").signature("ML-DSA-65").build();
  }
}
