// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Waits up to two minutes for nodes to reach an expected state. If the wait times out or a node's
 * process exits, the exception explains what each node is missing and includes that node's last log
 * lines.
 */
final class NodeWait {
  static final Duration TIMEOUT = Duration.ofMinutes(2);

  /**
   * A check on a node. It returns empty if the node passes. Otherwise, it returns a description of
   * what the node is missing, worded so that it can be appended to the node's name.
   */
  interface Check {
    Optional<String> missing(NodeContainer<?> node) throws IOException;
  }

  private final Collection<? extends NodeContainer<?>> nodes;
  private final Supplier<Check> checks;

  /** The result of the last complete round of checks. */
  private volatile Map<NodeContainer<?>, String> missing = Map.of();

  private volatile boolean ended;

  private NodeWait(Collection<? extends NodeContainer<?>> nodes, Supplier<Check> checks) {
    this.nodes = nodes;
    this.checks = checks;
  }

  /**
   * Waits until every node passes the check.
   *
   * @throws ConditionTimeoutException if the wait times out or a process exits
   */
  static void until(Collection<? extends NodeContainer<?>> nodes, Check check) {
    untilEachRound(nodes, () -> check);
  }

  /** Waits like {@link #until}, but gets a new check for each round of queries. */
  static void untilEachRound(Collection<? extends NodeContainer<?>> nodes, Supplier<Check> checks) {
    NodeWait wait = new NodeWait(nodes, checks);
    if (!Waiting.until("the nodes", TIMEOUT, wait::isOver)) {
      throw new ConditionTimeoutException("after " + TIMEOUT.toSeconds() + " s " + wait);
    }
    if (wait.ended) {
      throw new ConditionTimeoutException(wait.toString());
    }
  }

  private boolean isOver() {
    Check check = checks.get();
    Map<NodeContainer<?>, String> round = new LinkedHashMap<>();
    for (NodeContainer<?> node : nodes) {
      missing(node, check).ifPresent(reason -> round.put(node, reason));
    }
    missing = round;
    return missing.isEmpty() || ended;
  }

  private Optional<String> missing(NodeContainer<?> node, Check check) {
    Optional<String> reason = run(check, node);
    Optional<String> end = reason.isPresent() ? node.end() : Optional.empty();
    if (end.isPresent()) {
      ended = true;
    }
    return end.or(() -> reason);
  }

  private static Optional<String> run(Check check, NodeContainer<?> node) {
    try {
      return check.missing(node);
    } catch (IOException | RuntimeException failure) {
      return Optional.of("does not respond: " + failure.getMessage());
    }
  }

  @Override
  public String toString() {
    return missing.entrySet().stream()
        .map(entry ->
            "%s %s; its last log lines:%n%s"
                .formatted(
                    entry.getKey().getNodeName(), entry.getValue(), entry.getKey().lastLines()))
        .collect(Collectors.joining(System.lineSeparator()));
  }
}
