// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import dev.hearsay.http.report.NodeSummary.Opinion;
import java.nio.charset.Charset;

/** The characters that represent the states of peers. */
public enum Symbols {
  /** The symbols for terminals that support Unicode. */
  UNICODE('●', '✗', '·'),
  /** The symbols for all other terminals. */
  ASCII('o', 'X', '.');

  private final char alive;
  private final char dead;
  private final char unknown;

  Symbols(char alive, char dead, char unknown) {
    this.alive = alive;
    this.dead = dead;
    this.unknown = unknown;
  }

  /** Returns the symbols for a terminal with the given charset. */
  public static Symbols in(Charset charset) {
    boolean supported =
        charset.canEncode()
            && charset.newEncoder().canEncode("" + UNICODE.alive + UNICODE.dead + UNICODE.unknown);
    return supported ? UNICODE : ASCII;
  }

  /** Returns the symbol that shows how a node sees another node or itself. */
  char of(Opinion opinion) {
    return switch (opinion) {
      case SELF -> '-';
      case ALIVE -> alive;
      case DEAD -> dead;
      case UNKNOWN -> unknown;
    };
  }

  /** Returns a legend that explains the symbols. */
  String legend() {
    return "%c alive   %c dead   %c unknown".formatted(alive, dead, unknown);
  }
}
