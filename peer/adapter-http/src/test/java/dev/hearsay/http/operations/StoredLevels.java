// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.http.operations;

/** Log levels without a logging backend. The specification {@code loud} is malformed. */
final class StoredLevels implements LogLevels {
  private volatile String active = "info";

  @Override
  public String spec() {
    return active;
  }

  @Override
  public void activate(String spec) {
    if (spec.equals("loud")) {
      throw new IllegalArgumentException("invalid logging specification");
    }
    active = spec;
  }
}
