// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Waits up to two minutes for nodes to reach an expected state. If the wait times out or a node's
 * process exits, the exception explains what each node is missing and includes that node's last log
 * lines.
 */
final class NodeWait {
  static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /**
   * A check on a node. It returns empty if the node passes. Otherwise, it returns a description of
   * what the node is missing, worded so that it can be appended to the node's name.
   */
  interface Check {
    Optional<String> missing(NodeContainer<?> node) throws IOException;
  }

  private final Collection<? extends NodeContainer<?>> nodes;
  private final Check check;
  private final Map<NodeContainer<?>, String> missing = new LinkedHashMap<>();
  private boolean ended;

  private NodeWait(Collection<? extends NodeContainer<?>> nodes, Check check) {
    this.nodes = nodes;
    this.check = check;
  }

  /**
   * Waits until every node passes the check.
   *
   * @throws ConditionTimeoutException if the wait times out or a process exits
   */
  static void until(Collection<? extends NodeContainer<?>> nodes, Check check) {
    NodeWait wait = new NodeWait(nodes, check);
    try {
      Awaitility.await().atMost(TIMEOUT).pollInterval(POLL_INTERVAL).until(wait::isOver);
    } catch (ConditionTimeoutException late) {
      throw new ConditionTimeoutException("after " + TIMEOUT.toSeconds() + " s " + wait, late);
    }
    if (wait.ended) {
      throw new ConditionTimeoutException(wait.toString());
    }
  }

  private boolean isOver() {
    missing.clear();
    for (NodeContainer<?> node : nodes) {
      missing(node).ifPresent(reason -> missing.put(node, reason));
    }
    return missing.isEmpty() || ended;
  }

  private Optional<String> missing(NodeContainer<?> node) {
    Optional<String> reason = check(node);
    Optional<String> end = reason.isPresent() ? node.end() : Optional.empty();
    ended |= end.isPresent();
    return end.or(() -> reason);
  }

  private Optional<String> check(NodeContainer<?> node) {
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
