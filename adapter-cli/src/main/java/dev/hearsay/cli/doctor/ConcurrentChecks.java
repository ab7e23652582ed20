// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.doctor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;

/** Asks many at the same time, so that those that do not answer cost the time of one. */
final class ConcurrentChecks {
  /** How many are asked at once; the others wait. */
  static final int AT_ONCE = 32;

  private ConcurrentChecks() {}

  /** Asks one of them, and waits for the answer. */
  @FunctionalInterface
  interface Question<T, R> {
    R ask(T one) throws InterruptedException;
  }

  /** The answers of all, in their order. */
  static <T, R> List<R> ask(Collection<T> all, Question<T, R> question)
      throws InterruptedException {
    return askUntil(all, question, answer -> false);
  }

  /** The answers in the order of those who are asked, up to the first one that is enough. */
  static <T, R> List<R> askUntil(Collection<T> all, Question<T, R> question, Predicate<R> isEnough)
      throws InterruptedException {
    List<R> answers = new ArrayList<>();
    try (ExecutorService threads =
        Executors.newFixedThreadPool(AT_ONCE, Thread.ofVirtual().name("doctor-", 0).factory())) {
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
    } catch (ExecutionException bug) {
      throw new IllegalStateException("a check has failed", bug.getCause());
    }
    return answers;
  }
}
