// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.node;

import static dev.hearsay.bootstrap.node.UnusualCa.MEMBER_SERIAL;
import static dev.hearsay.bootstrap.node.UnusualCa.critical;
import static dev.hearsay.bootstrap.node.UnusualCa.root;
import static dev.hearsay.bootstrap.node.UnusualCa.rsaRoot;

import java.math.BigInteger;
import java.util.function.UnaryOperator;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.oiw.OIWObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.CertPolicyId;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.PolicyConstraints;
import org.bouncycastle.asn1.x509.PolicyMappings;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/**
 * The unusual CRLs and CAs that Fabric accepts in a configuration, with Fabric's verdict on a
 * member of that CA. {@code UnusualMspsInteropTest} confirms the verdicts.
 */
public enum UnusualMsp {
  SHA1_CRL(false, ""),
  SHA1_RSA_CRL(false, ""),
  SHA1_RSA_CRL_WITH_OLD_OID(false, ""),
  BYTES_AFTER_SIGNATURE(false, ""),
  THIRD_INTEGER_IN_SIGNATURE(false, ""),
  SECOND_CRL_IN_A_FILE(true, "only one of its CRLs applies"),
  WRONG_KEY_IDENTIFIER(true, "no CA has its authority key identifier"),
  FORGED_CRL(true, "its signature does not verify"),
  FORGED_SHA1_CRL(true, "its signature does not verify"),
  CA_NAMED_BY_ISSUER_AND_SERIAL(true, "does not name its CA by a key identifier"),
  INHIBIT_ANY_POLICY(true, ""),
  INHIBIT_POLICY_MAPPING(true, ""),
  POLICY_MAPPING(true, ""),
  ROOT_REQUIRES_A_POLICY(true, ""),
  EMPTY_PERMITTED_DNS_NAME(true, ""),
  EMPTY_EXCLUDED_DNS_NAME(false, ""),
  /** This one is last, because the organization's administrators cannot sign another update. */
  NO_KEY_IDENTIFIER(false, "invalidates every member");

  private final boolean isMemberValid;
  private final String warning;

  UnusualMsp(boolean isMemberValid, String warning) {
    this.isMemberValid = isMemberValid;
    this.warning = warning;
  }

  public boolean isMemberValid() {
    return isMemberValid;
  }

  /** Returns a part of the warning that a node logs, or an empty string if it logs none. */
  String warning() {
    return warning;
  }

  /** Creates the CA that issues the member. */
  public UnusualCa newCa() {
    return switch (this) {
      case SHA1_CRL -> revoking(root(), crl -> crl.sha1(X9ObjectIdentifiers.ecdsa_with_SHA1));
      case SHA1_RSA_CRL ->
          revoking(rsaRoot(), crl -> crl.sha1(PKCSObjectIdentifiers.sha1WithRSAEncryption));
      case SHA1_RSA_CRL_WITH_OLD_OID ->
          revoking(rsaRoot(), crl -> crl.sha1(OIWObjectIdentifiers.sha1WithRSA));
      case BYTES_AFTER_SIGNATURE -> revoking(root(), UnusualCa.Crl::bytesAfterSignature);
      case THIRD_INTEGER_IN_SIGNATURE -> revoking(root(), UnusualCa.Crl::thirdIntegerInSignature);
      case SECOND_CRL_IN_A_FILE -> {
        UnusualCa ca = root();
        yield ca.with(ca.crl(BigInteger.TEN), ca.crl(MEMBER_SERIAL));
      }
      case WRONG_KEY_IDENTIFIER ->
          revoking(root(), crl -> crl.authority(new AuthorityKeyIdentifier(new byte[] {1, 2, 3})));
      case FORGED_CRL -> revoking(root(), UnusualCa.Crl::forged);
      case FORGED_SHA1_CRL ->
          revoking(root(), crl -> crl.sha1(X9ObjectIdentifiers.ecdsa_with_SHA1).forged());
      case CA_NAMED_BY_ISSUER_AND_SERIAL ->
          revoking(root().intermediate(), UnusualCa.Crl::namingIssuerAndSerial);
      case INHIBIT_ANY_POLICY -> root().intermediate(inhibitAnyPolicy());
      case INHIBIT_POLICY_MAPPING ->
          root()
              .intermediate(
                  critical(
                      Extension.policyConstraints, new PolicyConstraints(null, BigInteger.ZERO)));
      case POLICY_MAPPING -> root().intermediate(mapping("1.2.3.4", "1.2.3.5"));
      case ROOT_REQUIRES_A_POLICY -> root(explicitPolicy()).intermediate();
      case EMPTY_PERMITTED_DNS_NAME ->
          root(critical(Extension.nameConstraints, new NameConstraints(emptyDnsName(), null)));
      case EMPTY_EXCLUDED_DNS_NAME ->
          root(critical(Extension.nameConstraints, new NameConstraints(null, emptyDnsName())));
      case NO_KEY_IDENTIFIER -> revoking(root(), crl -> crl.authority(null));
    };
  }

  private static UnusualCa revoking(UnusualCa ca, UnaryOperator<UnusualCa.Crl> change) {
    return ca.with(change.apply(ca.crl(MEMBER_SERIAL)));
  }

  private static GeneralSubtree[] emptyDnsName() {
    return new GeneralSubtree[] {new GeneralSubtree(new GeneralName(GeneralName.dNSName, ""))};
  }

  public static Extension inhibitAnyPolicy() {
    return critical(Extension.inhibitAnyPolicy, new ASN1Integer(0));
  }

  /** Requires a policy from the second certificate below this one on. */
  public static Extension explicitPolicy() {
    return critical(Extension.policyConstraints, new PolicyConstraints(BigInteger.ONE, null));
  }

  static Extension mapping(String from, String to) {
    return critical(Extension.policyMappings, new PolicyMappings(policy(from), policy(to)));
  }

  private static CertPolicyId policy(String id) {
    return CertPolicyId.getInstance(new ASN1ObjectIdentifier(id));
  }
}
