// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto.x509;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.wire.der.Der;
import java.util.List;
import java.util.Objects;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;

/**
 * What a certificate's extensions say about the processing of certificate policies (RFC 5280,
 * section 6.1). Hearsay does not evaluate policies, but can tell when they have no effect.
 *
 * @param isCritical whether one of the {@link #TYPES} is critical
 * @param canInvalidate whether the certificate requires an explicit policy, or maps a policy to or
 *     from {@code anyPolicy}. Without such a certificate, policies never invalidate a chain. An
 *     extension that is malformed counts too
 */
record PolicyExtensions(boolean isCritical, boolean canInvalidate) {

  static final PolicyExtensions NONE = new PolicyExtensions(false, false);

  static final List<ASN1ObjectIdentifier> TYPES =
      List.of(Extension.inhibitAnyPolicy, Extension.policyConstraints, Extension.policyMappings);

  /** The tag of {@code inhibitPolicyMapping}, the only other field of {@code policyConstraints}. */
  private static final byte INHIBIT_MAPPING = (byte) 0x81;

  /** The encoding of 2.5.29.32.0. */
  private static final Bytes ANY_POLICY = Bytes.hex("0604551d2000");

  static PolicyExtensions of(Extensions extensions) {
    List<Extension> present =
        TYPES.stream().map(extensions::getExtension).filter(Objects::nonNull).toList();
    return present.isEmpty()
        ? NONE
        : new PolicyExtensions(
            present.stream().anyMatch(Extension::isCritical),
            !present.stream().allMatch(PolicyExtensions::isHarmless));
  }

  /**
   * Returns whether the validity of a chain depends on policies that a critical extension demands
   * to be evaluated. The root's own requirements do not count, because it is the trust anchor.
   */
  static boolean needEvaluation(List<Certificate> chain) {
    List<PolicyExtensions> all = chain.stream().map(each -> each.extensions().policies()).toList();
    return all.stream().anyMatch(PolicyExtensions::isCritical)
        && all.subList(0, all.size() - 1).stream().anyMatch(PolicyExtensions::canInvalidate);
  }

  private static boolean isHarmless(Extension extension) {
    Bytes value = Bytes.wrap(extension.getExtnValue().getOctets());
    if (extension.getExtnId().equals(Extension.inhibitAnyPolicy)) {
      return Der.content(value.toArray(), Der.INTEGER).isPresent();
    }
    boolean isMappings = extension.getExtnId().equals(Extension.policyMappings);
    Der.Reader fields = new Der.Reader(value, Der.SEQUENCE);
    while (fields.hasNext()) {
      Bytes field = fields.next();
      if (isMappings ? !mapsSpecificPolicies(field) : field.at(0) != INHIBIT_MAPPING) {
        return false;
      }
    }
    return fields.isComplete();
  }

  private static boolean mapsSpecificPolicies(Bytes mapping) {
    List<Bytes> policies = Der.fields(mapping, Der.SEQUENCE);
    return policies.size() == 2 && !policies.contains(ANY_POLICY);
  }
}
