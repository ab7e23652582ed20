// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import dev.hearsay.cli.node.NodePreview;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.platform.Threads;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A helper that runs checks concurrently, so that waiting for several unresponsive targets takes no
 * longer than waiting for one.
 */
final class ConcurrentChecks {
  /** The maximum number of concurrent checks. Additional checks are queued. */
  static final int MAX_CONCURRENT = NodePreview.MAX_CONCURRENT_CHECKS;

  private ConcurrentChecks() {}

  /** A blocking check of a single target. */
  @FunctionalInterface
  interface Question<T, R> {
    R ask(T one) throws InterruptedException;
  }

  /** Checks all targets and returns the answers in the same order. */
  static <T, R> List<R> ask(Collection<T> all, Question<T, R> question)
      throws InterruptedException {
    return askUntil(all, question, answer -> false);
  }

  /**
   * Asks a host by its name. If the answer is not enough and the name has several addresses, also
   * asks each address, because one dial reaches only a few of them, and a node keeps dialing.
   *
   * @return the answers, of which only the last one can be enough
   */
  static <R> List<R> askEveryAddress(
      Endpoint name, Question<Endpoint, R> question, Predicate<R> isEnough)
      throws InterruptedException {
    List<R> answers = new ArrayList<>(List.of(question.ask(name)));
    List<Endpoint> addresses = isEnough.test(answers.getFirst()) ? List.of() : addressesOf(name);
    if (addresses.size() > 1) {
      answers.addAll(askUntil(addresses, question, isEnough));
    }
    return answers;
  }

  private static List<Endpoint> addressesOf(Endpoint name) {
    try {
      return Stream.of(InetAddress.getAllByName(name.host()))
          .map(address -> name.pinnedTo(address.getHostAddress()))
          .toList();
    } catch (UnknownHostException | IllegalStateException malformedOrUnknown) {
      return List.of();
    }
  }

  /**
   * Returns the answers in target order, up to and including the first answer that satisfies {@code
   * isEnough}.
   */
  static <T, R> List<R> askUntil(Collection<T> all, Question<T, R> question, Predicate<R> isEnough)
      throws InterruptedException {
    List<R> answers = new ArrayList<>();
    try (ExecutorService threads = Threads.pool("doctor", MAX_CONCURRENT)) {
      try {
        for (Future<R> next :
            all.stream().map(one -> threads.submit(() -> question.ask(one))).toList()) {
          R answer = next.get();
          answers.add(answer);
          if (isEnough.test(answer)) {
            break;
          }
        }
      } finally {
        threads.shutdownNow();
      }
    } catch (ExecutionException failed) {
      // A transport that cannot start is reported like any other configuration error.
      throw failed.getCause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException("a check has failed", failed.getCause());
    }
    return answers;
  }
}
