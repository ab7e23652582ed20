// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import dev.hearsay.domain.InternalApi;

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
}
