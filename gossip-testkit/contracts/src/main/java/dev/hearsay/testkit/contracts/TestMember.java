// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.id.PkiId;
import dev.hearsay.domain.id.ValidatedIdentity;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The holder of a certificate, who claims to be a member of an organization.
 *
 * @param org the organization that the identity names
 * @param pem the certificate as it appears in the identity
 */
record TestMember(OrgId org, TestCertificate certificate, Bytes pem) {

  TestMember(OrgId org, TestCertificate certificate) {
    this(org, certificate, certificate.pem());
  }

  /** Returns this member with a changed certificate. */
  TestMember with(UnaryOperator<TestCertificate> change) {
    return new TestMember(org, change.apply(certificate));
  }

  TestMember withOrg(OrgId org) {
    return new TestMember(org, certificate, pem);
  }

  TestMember withPem(Bytes pem) {
    return new TestMember(org, certificate, pem);
  }

  /** Returns another member whose certificate differs only in its serial number and key. */
  TestMember sibling() {
    return with(same -> same.withSerial(~same.serial() >>> 1).withKey(key().algorithm().newKey()));
  }

  TestKey key() {
    return certificate.key();
  }

  /** Returns Fabric's {@code SerializedIdentity}. */
  PeerIdentity identity() {
    return new PeerIdentity(new Protobuf().text(1, org.mspId()).bytes(2, pem).encode());
  }

  PkiId pkiId() {
    return new PkiId(key().algorithm().hash(List.of(Bytes.utf8(org.mspId()), pem)));
  }

  /** Returns what validation must report for this member. */
  ValidatedIdentity validated() {
    return new ValidatedIdentity(pkiId(), identity(), org, certificate.notAfter());
  }

  SignedData sign(Bytes message) {
    return new SignedData(identity(), message, key().sign(message));
  }
}
