// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.port;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * A source of random numbers. In the simulator, the numbers are reproducible from a seed.
 *
 * <p>Each component forks its own labeled stream, so that drawing an extra number in one component
 * does not change the results of another. Streams are not thread-safe, because each belongs to a
 * single component.
 *
 * <p>Not promised: that the numbers are unpredictable. A production node needs an implementation
 * whose numbers are, such as the default one, because it uses them as nonces.
 */
public interface Randomness {

  /** Returns 64 uniformly distributed bits, for example for a nonce. */
  long nextLong();

  /**
   * Returns a uniformly distributed number between 0 (inclusive) and {@code bound} (exclusive).
   *
   * @throws IllegalArgumentException if {@code bound} is not positive
   */
  int nextInt(int bound);

  /** Returns an independent stream for the component named {@code label}. */
  Randomness fork(String label);

  /**
   * Chooses up to {@code count} distinct elements that satisfy {@code filter}. The elements are
   * chosen uniformly and returned in random order.
   *
   * <p>Selection stops as soon as there are enough elements, so the filter might not be called for
   * every candidate.
   *
   * @param candidates the elements to choose from, which must be in the same order in every run
   */
  default <T> List<T> choose(Collection<T> candidates, int count, Predicate<? super T> filter) {
    List<T> pool = new ArrayList<>(candidates);
    List<T> chosen = new ArrayList<>();
    for (int index = 0; index < pool.size() && chosen.size() < count; index++) {
      int pick = index + nextInt(pool.size() - index);
      T candidate = pool.get(pick);
      pool.set(pick, pool.get(index));
      if (filter.test(candidate)) {
        chosen.add(candidate);
      }
    }
    return List.copyOf(chosen);
  }
}
