// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.demo;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;

/** Prints a line whenever the status changes. This output is intended for logs and scripts. */
final class ProgressLines implements Display {
  private final PrintWriter out;
  private String last = "";

  ProgressLines(PrintWriter out) {
    this.out = out;
  }

  @Override
  public void show(DemoSnapshot snapshot, String status) {
    if (!status.equals(last)) {
      last = status;
      print(String.format(Locale.ROOT, "%6.1f s  %s", snapshot.uptime().toMillis() / 1e3, status));
    }
  }

  @Override
  public void keep(String line) {
    print(line);
  }

  @Override
  public List<String> explanation() {
    return List.of();
  }

  @Override
  public boolean hasPrompt() {
    return false;
  }

  @Override
  public void showResponse(List<String> lines) {
    lines.forEach(this::print);
  }

  @Override
  public void end(String status) {
    print(status);
  }

  private void print(String line) {
    out.println(line);
    out.flush();
  }
}
