// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.limit.PrintableText;
import dev.hearsay.pki.FailureText;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A problem that the doctor command found.
 *
 * @param evidence a one-line description of what was observed. Parts of it may come from other
 *     peers, so unprintable characters are replaced and long text is truncated
 * @param remedy the suggested fix, which is the problem's remedy unless the evidence rules that out
 */
record Finding(Problem problem, String evidence, String remedy) {
  private static final int MAX_LENGTH = 1_000;

  private static final String HANDSHAKE_TIMEOUT_REMEDY =
      "If the TLS handshake times out, check that the server, and any proxy in front of it, is"
          + " running and not overloaded. If so, a VPN, tunnel, or overlay network may be dropping"
          + " large packets: lower the MTU or clamp the TCP MSS, and allow ICMP for path MTU"
          + " discovery.";

  Finding {
    // Unlike the log, a diagnosis shows where a name contains an invisible character.
    evidence = PrintableText.of(evidence.replaceAll("\\p{Cntrl}+", " "), MAX_LENGTH);
  }

  Finding(Problem problem, String evidence) {
    this(problem, evidence, problem.remedy());
  }

  /** Returns a finding about a failure to connect, with a remedy that fits the reported detail. */
  static Finding unconnected(Problem problem, Endpoint server, String detail) {
    if (detail.contains(FailureText.MAY_EXPECT_TLS)) {
      return new Finding(
          problem,
          server + ": " + detail,
          "Set `peer.tls.enabled` to `true` if the other side uses TLS. Otherwise, check the"
              + " address.");
    }
    boolean isStalled = detail.contains(FailureText.HANDSHAKE_TIMEOUT);
    return new Finding(
        problem, server + ": " + detail, isStalled ? HANDSHAKE_TIMEOUT_REMEDY : problem.remedy());
  }

  /** Describes the same observation differently, and keeps a remedy that is specific to it. */
  Finding restated(Problem newProblem, String newEvidence) {
    return new Finding(
        newProblem, newEvidence, remedy.equals(problem.remedy()) ? newProblem.remedy() : remedy);
  }

  /** Returns the fields for JSON output. */
  Map<String, @Nullable Object> toJson() {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put("mistake", problem.key());
    fields.put("evidence", evidence);
    fields.put("consequence", problem.consequence());
    fields.put("remedy", remedy);
    return fields;
  }
}
