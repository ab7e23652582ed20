// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.recording;

import dev.hearsay.application.loop.SeededRandomness;
import dev.hearsay.domain.port.Randomness;
import dev.hearsay.testkit.contracts.RandomnessContract;
import dev.hearsay.wire.ProtobufCodec;

/** Randomness stays what it is while it is observed. */
final class ObservedRandomnessTest extends RandomnessContract {

  @Override
  protected Randomness randomness() {
    return new StepObserver(new ProtobufCodec()).randomness(new SeededRandomness(7));
  }
}
