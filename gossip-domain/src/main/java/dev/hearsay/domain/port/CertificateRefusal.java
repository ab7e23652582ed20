// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.id.ValidatedIdentity;

/**
 * Marks the description of a refused certificate that an operator must see, although failures of
 * its kind are usually routine. The mark is part of the text, because verdicts and events cannot
 * gain a field. A stranger who forges it causes only a rate-limited warning, as a bad certificate
 * does.
 */
@InternalApi
public enum CertificateRefusal {
  /** This node has refused the TLS certificate of the other side. */
  TLS("refused TLS certificate "),

  /** This node has refused an identity that claims to be in the local organization. */
  LOCAL_IDENTITY("it claims to be in this node's organization, but ");

  private final String mark;

  CertificateRefusal(String mark) {
    this.mark = mark;
  }

  /** Returns one line for the log, given a problem that begins with the certificate's name. */
  public String describe(String problem, String remedy) {
    return mark + problem + "; " + remedy;
  }

  /** Returns whether a detail includes a result of {@link #describe}. */
  public boolean isIn(String detail) {
    return detail.contains(mark);
  }

  /**
   * Returns why a stored identity of the local organization is no longer valid, or an empty string.
   * The signatures of such an identity fail even if they are correct.
   */
  public static String ofStored(ValidatedIdentity peer, IdentityValidator crypto) {
    return crypto.validate(peer.identity())
                instanceof MessageCryptoService.IdentityVerdict.Refused no
            && LOCAL_IDENTITY.isIn(no.detail())
        ? no.detail()
        : "";
  }
}
