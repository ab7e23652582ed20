// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.crypto.signature;

import dev.hearsay.domain.InternalApi;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.ECNamedCurveTable;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.operator.DefaultAlgorithmNameFinder;

/** A utility that describes the type of a public key for error messages. */
@InternalApi
public final class KeyKind {

  private KeyKind() {}

  /** Returns a phrase such as "key on the curve secp256k1". */
  public static String of(SubjectPublicKeyInfo key) {
    AlgorithmIdentifier algorithm = key.getAlgorithm();
    if (algorithm.getAlgorithm().equals(PKCSObjectIdentifiers.id_RSASSA_PSS)) {
      return "RSA-PSS key";
    }
    if (!algorithm.getAlgorithm().equals(X9ObjectIdentifiers.id_ecPublicKey)) {
      return new DefaultAlgorithmNameFinder().getAlgorithmName(algorithm) + " key";
    }
    return algorithm.getParameters() instanceof ASN1ObjectIdentifier curve
        ? "key on the curve " + nameOf(curve)
        : "key on an unnamed curve";
  }

  private static String nameOf(ASN1ObjectIdentifier curve) {
    String name = ECNamedCurveTable.getName(curve);
    return name == null ? curve.getId() : name;
  }
}
