// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.crypto.algorithm;

import dev.hearsay.crypto.SignatureAlgorithmProvider;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.id.Bytes;
import org.bouncycastle.jcajce.spec.SM2ParameterSpec;

/**
 * The SM2 signature algorithm with the SM3 hash, a Chinese national standard. SM2 takes a parameter
 * called the user ID, which must be the same for all members of a network. It is read from the
 * environment variable {@code SM2_USER_ID}, and has a default value if that variable is not set.
 *
 * <p>SM2 works only between Hearsay nodes. The SM2 forks of Fabric differ from Hearsay and from
 * each other in what they sign, how they hash PKI-IDs and blocks, and whether they use GM TLS, the
 * Chinese variant of TLS.
 */
public final class Sm2 implements SignatureAlgorithmProvider {

  private static final String USUAL_ID = "1234567812345678";

  @Override
  public SignatureAlgorithm algorithm() {
    return withUserId(System.getenv().getOrDefault("SM2_USER_ID", USUAL_ID));
  }

  /** Returns the SM2 algorithm with the given user ID, which may be empty. */
  public static SignatureAlgorithm withUserId(String id) {
    return SignatureAlgorithm.named("sm2")
        .curve("sm2p256v1")
        .signature("SM3withSM2", new SM2ParameterSpec(Bytes.utf8(id).toArray()))
        .hash("SM3")
        .build();
  }
}
