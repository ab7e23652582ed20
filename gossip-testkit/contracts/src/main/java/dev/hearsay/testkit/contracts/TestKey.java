// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.Sha256;
import dev.hearsay.wire.der.Der;
import dev.hearsay.wire.der.PemBlock;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.interfaces.ECKey;
import java.util.List;

/** The key pair of a member or CA in a contract test. */
record TestKey(TestAlgorithm algorithm, KeyPair pair) {

  /** Signs a message, with a low S value if the algorithm requires that. */
  Bytes sign(Bytes message) {
    Bytes signature = algorithm.sign(pair.getPrivate(), message);
    return hasForbiddenS(signature) ? withOtherS(signature) : signature;
  }

  /** Returns whether a signature is mathematically correct, whatever its S value. */
  boolean hasSigned(Bytes message, Bytes signature) {
    return algorithm.verify(pair.getPublic(), signature, message);
  }

  /** Returns whether a correct signature has a high S value that the algorithm forbids. */
  boolean hasForbiddenS(Bytes signature) {
    return algorithm.hasLowS() && numbers(signature).getLast().compareTo(order().shiftRight(1)) > 0;
  }

  /** Returns the other correct form of an ECDSA signature. Anyone can compute it. */
  Bytes withOtherS(Bytes signature) {
    List<BigInteger> numbers = numbers(signature);
    return Bytes.wrap(
        Asn1.sequence(
            Der.integer(numbers.getFirst()), Der.integer(order().subtract(numbers.getLast()))));
  }

  /** Adds the order of the curve to R, which changes nothing for a verifier that reduces R. */
  Bytes withLargerR(Bytes signature) {
    List<BigInteger> numbers = numbers(signature);
    return Bytes.wrap(
        Asn1.sequence(
            Der.integer(numbers.getFirst().add(order())), Der.integer(numbers.getLast())));
  }

  private static List<BigInteger> numbers(Bytes signature) {
    return Der.children(signature.toArray(), Der.SEQUENCE).stream()
        .map(number -> Der.positiveInteger(number).orElseThrow())
        .toList();
  }

  private BigInteger order() {
    return ((ECKey) pair.getPublic()).getParams().getOrder();
  }

  /** Returns the key identifier for certificates and CRLs. */
  byte[] identifier() {
    return Sha256.digest().digest(pair.getPublic().getEncoded());
  }

  /** Returns the private key as an unencrypted PKCS #8 file. */
  Bytes pem() {
    return PemBlock.encode("PRIVATE KEY", pair.getPrivate().getEncoded());
  }
}
