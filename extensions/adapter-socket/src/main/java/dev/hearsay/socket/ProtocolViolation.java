// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.socket;

import dev.hearsay.domain.port.LinkEnd;
import java.io.IOException;

/** Thrown when the remote side sends something that the protocol or a limit does not allow. */
final class ProtocolViolation extends IOException {

  private static final long serialVersionUID = 1L;

  private final LinkEnd end;

  ProtocolViolation(LinkEnd end, String message) {
    super(message);
    this.end = end;
  }

  ProtocolViolation(String message) {
    this(LinkEnd.GARBAGE, message);
  }

  /** Returns the cause to report for the link. */
  LinkEnd end() {
    return end;
  }
}
