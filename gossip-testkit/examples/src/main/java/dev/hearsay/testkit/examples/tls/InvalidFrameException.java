// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.examples.tls;

import dev.hearsay.domain.port.LinkEnd;
import java.io.IOException;

/** Thrown when the remote side violates the protocol. The link must be closed. */
final class InvalidFrameException extends IOException {

  private static final long serialVersionUID = 1L;

  private final LinkEnd linkEnd;

  InvalidFrameException(LinkEnd linkEnd, String detail) {
    super(detail);
    this.linkEnd = linkEnd;
  }

  /** Creates an exception with the cause {@link LinkEnd#GARBAGE}. */
  InvalidFrameException(String detail) {
    this(LinkEnd.GARBAGE, detail);
  }

  /** Returns the cause to report when the link is closed. */
  LinkEnd linkEnd() {
    return linkEnd;
  }
}
