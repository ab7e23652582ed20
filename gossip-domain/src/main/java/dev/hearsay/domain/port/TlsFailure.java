// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.domain.port;

/** The reason why a TLS connection failed, for diagnostics. */
public enum TlsFailure {
  /** The remote side's certificate was not issued by a CA that this node trusts. */
  UNTRUSTED_CERTIFICATE,

  /** The remote side rejected this node's certificate. */
  CERTIFICATE_REJECTED,

  /**
   * The remote side reported an internal error. Some TLS libraries do so if this node's certificate
   * was issued for another purpose.
   */
  REMOTE_ERROR
}
