// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.node;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Faults of Java itself that stop or mislead a node. Both came with Java 24. */
public enum JdkBugs {
  /** A thread waits for a lock that is free. */
  STUCK_THREAD("threads of the node can stop for ever", "JDK-8373120", "25.0.4", "26.0.1"),

  /** The other side of a TLS connection cannot read what this one has encrypted. */
  WRONG_ENCRYPTION(
      "AES-GCM encrypts data of certain sizes wrongly on x86-64", "JDK-8371864", "25.0.3");

  private static final int FIRST_FEATURE = 24;

  private final String effect;
  private final String issue;

  @SuppressWarnings("ImmutableEnumChecker") // nobody can change this list
  private final List<Runtime.Version> corrected;

  /**
   * A fault.
   *
   * @param corrected the first updates without it, the oldest first. Later versions have been
   *     released without it
   */
  JdkBugs(String effect, String issue, String... corrected) {
    this.effect = effect;
    this.issue = issue;
    this.corrected = Stream.of(corrected).map(Runtime.Version::parse).toList();
  }

  /** The next version without the fault; empty if {@code java} does not have it. */
  private Optional<Runtime.Version> correctionFor(Runtime.Version java) {
    return java.feature() < FIRST_FEATURE
        ? Optional.empty()
        : corrected.stream()
            .filter(update -> update.feature() >= java.feature())
            .findFirst()
            .filter(update -> java.compareTo(update) < 0);
  }

  /**
   * Describes the faults of a Java version in one line, with the update that has none of them.
   *
   * @return empty if it has none
   */
  public static Optional<String> describe(Runtime.Version java) {
    List<JdkBugs> faults =
        Stream.of(values()).filter(fault -> fault.correctionFor(java).isPresent()).toList();
    return faults.stream()
        .flatMap(fault -> fault.correctionFor(java).stream())
        .max(Comparator.naturalOrder())
        .map(update ->
            "Java %s has faults that are corrected in %s: %s"
                .formatted(
                    java,
                    update,
                    faults.stream()
                        .map(fault -> "%s (%s)".formatted(fault.effect, fault.issue))
                        .collect(Collectors.joining(", "))));
  }
}
