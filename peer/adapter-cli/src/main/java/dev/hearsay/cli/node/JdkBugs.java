// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.node;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Two known JDK bugs that can hang a node or make it misbehave. */
public enum JdkBugs {
  /**
   * A virtual thread never returns from a timed {@link Object#wait}. Only transports other than
   * gRPC use virtual threads.
   */
  STUCK_THREAD(
      "the transport's virtual threads can hang forever", "JDK-8373120", "25.0.4", "26.0.1"),

  /** The remote side of a TLS connection cannot decrypt what this side has encrypted. */
  WRONG_ENCRYPTION(
      "AES-GCM encrypts data of certain sizes incorrectly on x86-64", "JDK-8371864", "25.0.3");

  private final String effect;
  private final String issue;

  @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
  private final List<Runtime.Version> fixedIn;

  /**
   * Describes a bug.
   *
   * @param fixedIn for each affected Java release, the first update that fixes the bug, oldest
   *     first. Java releases after the last one listed never had the bug
   */
  JdkBugs(String effect, String issue, String... fixedIn) {
    this.effect = effect;
    this.issue = issue;
    this.fixedIn = Stream.of(fixedIn).map(Runtime.Version::parse).toList();
  }

  /** Returns the next version that fixes this bug, or empty if {@code java} is not affected. */
  private Optional<Runtime.Version> fixFor(Runtime.Version java) {
    return fixedIn.stream()
        .filter(update -> update.feature() >= java.feature())
        .findFirst()
        .filter(update -> java.compareTo(update) < 0);
  }

  /**
   * Describes the known bugs of a Java version in one line, including the update that fixes all of
   * them.
   *
   * @param usesGrpc whether the node's transport is gRPC
   * @return the description, or empty if the version is not affected
   */
  public static Optional<String> describe(Runtime.Version java, boolean usesGrpc) {
    List<JdkBugs> bugs =
        Stream.of(values())
            .filter(bug -> bug != STUCK_THREAD || !usesGrpc)
            .filter(bug -> bug.fixFor(java).isPresent())
            .toList();
    return bugs.stream()
        .flatMap(bug -> bug.fixFor(java).stream())
        .max(Comparator.naturalOrder())
        .map(update ->
            "Java %s has bugs that are fixed in %s: %s"
                .formatted(
                    java,
                    update,
                    bugs.stream()
                        .map(bug -> "%s (%s)".formatted(bug.effect, bug.issue))
                        .collect(Collectors.joining(", "))));
  }
}
