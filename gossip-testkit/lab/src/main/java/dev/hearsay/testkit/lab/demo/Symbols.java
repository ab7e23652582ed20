// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import dev.hearsay.http.report.NodeSummary.Opinion;
import java.nio.charset.Charset;

/** The characters for the states of peers. */
public enum Symbols {
  /** For Unicode terminals. */
  UNICODE('●', '✗', '·'),
  /** For other terminals. */
  ASCII('o', 'X', '.');

  private final char alive;
  private final char dead;
  private final char unknown;

  Symbols(char alive, char dead, char unknown) {
    this.alive = alive;
    this.dead = dead;
    this.unknown = unknown;
  }

  /** The symbols for terminals with this charset. */
  public static Symbols in(Charset charset) {
    boolean supported =
        charset.canEncode()
            && charset.newEncoder().canEncode("" + UNICODE.alive + UNICODE.dead + UNICODE.unknown);
    return supported ? UNICODE : ASCII;
  }

  /** The symbol for what a node thinks of another one, or of itself. */
  char of(Opinion opinion) {
    return switch (opinion) {
      case SELF -> '-';
      case ALIVE -> alive;
      case DEAD -> dead;
      case UNKNOWN -> unknown;
    };
  }

  /** Explains them. */
  String legend() {
    return "%c alive   %c dead   %c unknown".formatted(alive, dead, unknown);
  }
}
