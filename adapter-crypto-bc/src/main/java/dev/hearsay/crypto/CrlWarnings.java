// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.crypto;

import dev.hearsay.crypto.msp.CrlProblem;
import dev.hearsay.crypto.msp.Msp;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.limit.PrintableText;
import java.util.List;
import java.util.stream.Stream;

/** The lines that tell an operator about the {@linkplain Msp#crlProblems problems of CRLs}. */
final class CrlWarnings {

  private CrlWarnings() {}

  /** Returns one line for each problem in MSP directories. */
  static Stream<String> ofDirectories(Stream<Msp> msps) {
    return msps.flatMap(msp -> msp.crlProblems().stream())
        .map(problem -> problem.origin() + ": " + problem.text());
  }

  /** Returns at most one line for each organization, which may have any number of CRLs. */
  static Stream<String> ofChannel(ChannelId channel, Stream<Msp> msps) {
    return msps.filter(msp -> !msp.crlProblems().isEmpty()).map(msp -> describe(channel, msp));
  }

  private static String describe(ChannelId channel, Msp msp) {
    List<CrlProblem> problems = msp.crlProblems();
    CrlProblem first = problems.getFirst();
    String others = problems.size() > 1 ? " (the first of " + problems.size() + " problems)" : "";
    return "channel %s, MSP %s, revocation_list[%s]%s: %s"
        .formatted(
            channel, PrintableText.name(msp.org().mspId()), first.index(), others, first.text());
  }
}
