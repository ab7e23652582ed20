// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import java.io.PrintWriter;
import java.util.List;

/**
 * Where a simulation prints.
 *
 * @param text receives the human-readable report
 * @param out receives machine-readable results that are directed to standard output
 */
record RunOutput(PrintWriter text, PrintWriter out) {

  void print(List<String> lines) {
    lines.forEach(text::println);
    text.flush();
  }
}
