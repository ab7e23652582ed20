// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static dev.hearsay.testkit.contracts.Asn1.integer;
import static dev.hearsay.testkit.contracts.Asn1.sequence;
import static dev.hearsay.testkit.contracts.Asn1.time;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.der.PemBlock;
import java.time.Instant;
import java.util.List;

/**
 * A certificate revocation list (RFC 5280).
 *
 * @param issuer the CA that the CRL names as its issuer
 * @param signer the key that signs the CRL
 * @param serials the serial numbers of the revoked certificates
 * @param issued when the CRL was issued and the certificates were revoked
 * @param nextUpdate when the CRL is due to be replaced
 * @param hasKeyId whether the CRL contains the identifier of the issuer's key
 */
record TestCrl(
    TestCertificate issuer,
    TestKey signer,
    List<Long> serials,
    Instant issued,
    Instant nextUpdate,
    boolean hasKeyId) {

  static TestCrl of(TestCertificate issuer, Long... serials) {
    return new TestCrl(
        issuer,
        issuer.key(),
        List.of(serials),
        TestCertificate.MEMBER_START,
        TestCertificate.END,
        true);
  }

  TestCrl withSigner(TestKey signer) {
    return new TestCrl(issuer, signer, serials, issued, nextUpdate, hasKeyId);
  }

  TestCrl withDates(Instant issued, Instant nextUpdate) {
    return new TestCrl(issuer, signer, serials, issued, nextUpdate, hasKeyId);
  }

  TestCrl withoutKeyId() {
    return new TestCrl(issuer, signer, serials, issued, nextUpdate, false);
  }

  Bytes der() {
    byte[][] entries =
        serials.stream()
            .map(serial -> sequence(integer(serial), time(issued)))
            .toArray(byte[][]::new);
    byte[] keyId =
        TestCertificate.extension(TestCertificate.AUTHORITY_KEY_ID, false, issuer.authorityKeyId());
    return TestCertificate.sign(
        sequence(
            integer(1),
            signer.algorithm().identifier(),
            issuer.subject(),
            time(issued),
            time(nextUpdate),
            sequence(entries),
            hasKeyId ? Asn1.tagged(0, sequence(keyId)) : new byte[0]),
        signer);
  }

  Bytes pem() {
    return PemBlock.encode("X509 CRL", der().toArray());
  }
}
