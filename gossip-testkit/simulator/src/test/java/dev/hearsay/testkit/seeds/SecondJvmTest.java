// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.seeds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.fixtures.process.ChildProcess;
import dev.hearsay.fixtures.process.CommandResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs do not depend on anything of the JVM, such as identity hash codes or the order of sets. */
@Tag("nightly")
class SecondJvmTest {

  private static final long SEED = 20_261_123;

  @Test
  void equalSeedsGiveEqualRunsInAnotherJvm() {
    CommandResult other =
        ChildProcess.jvm(TraceOfSeed.class).arguments(Long.toString(SEED)).separateErrors().run();

    assertThat(other.expectSuccess()).isEqualTo(TraceOfSeed.traceOf(SEED));
  }
}
