// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.loop;

import dev.hearsay.domain.port.Randomness;
import java.security.SecureRandom;

/**
 * Unpredictable random numbers for production use. Nonces match responses to requests, so a peer
 * that has seen one nonce must not be able to predict the next. Each fork is a new generator that
 * is seeded by the system.
 */
public final class SecureRandomness implements Randomness {

  private final SecureRandom random = new SecureRandom();

  @Override
  public long nextLong() {
    return random.nextLong();
  }

  @Override
  public int nextInt(int bound) {
    return random.nextInt(bound);
  }

  @Override
  public Randomness fork(String label) {
    return new SecureRandomness();
  }
}
