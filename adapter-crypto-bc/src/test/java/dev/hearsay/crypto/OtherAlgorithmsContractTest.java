// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import dev.hearsay.crypto.algorithm.MlDsa;
import dev.hearsay.crypto.algorithm.Sm2;
import dev.hearsay.crypto.signature.SignatureAlgorithm;
import dev.hearsay.domain.provider.CryptoProvider;
import dev.hearsay.testkit.contracts.CryptoContract;
import dev.hearsay.testkit.contracts.TestAlgorithm;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Signature;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Runs the contract with the algorithms other than P-256. */
@Tag("nightly")
final class OtherAlgorithmsContractTest {

  private static final Provider BOUNCY_CASTLE = new BouncyCastleProvider();

  @Nested
  final class OnP384 extends CryptoContract {
    @Override
    protected CryptoProvider provider() {
      return new BcCryptoContractTest.BuiltIn("p384");
    }
  }

  @Nested
  final class OnEd25519 extends CryptoContract {
    @Override
    protected CryptoProvider provider() {
      return new BcCryptoContractTest.BuiltIn("ed25519");
    }
  }

  @Nested
  final class WithSm2 extends CryptoContract {
    @Override
    protected CryptoProvider provider() {
      return new Sm2();
    }

    @Override
    protected TestAlgorithm algorithm() {
      SignatureAlgorithm sm2 = new Sm2().algorithm();
      return TestAlgorithm.of(
              "1.2.156.10197.1.501",
              () -> sm2.newKeys(BOUNCY_CASTLE, new SecureRandom()),
              () -> sm2.newSignature(BOUNCY_CASTLE))
          .withHash(() -> MessageDigest.getInstance("SM3", BOUNCY_CASTLE));
    }
  }

  @Nested
  final class WithMlDsa extends CryptoContract {
    @Override
    protected CryptoProvider provider() {
      return new MlDsa();
    }

    @Override
    protected TestAlgorithm algorithm() {
      return TestAlgorithm.of(
          "2.16.840.1.101.3.4.3.18",
          () -> KeyPairGenerator.getInstance("ML-DSA-65", BOUNCY_CASTLE).generateKeyPair(),
          () -> Signature.getInstance("ML-DSA-65", BOUNCY_CASTLE));
    }
  }
}
