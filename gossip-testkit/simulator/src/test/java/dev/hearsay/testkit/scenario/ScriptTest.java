// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.hearsay.testkit.scenario.Script.Step;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptTest {

  @Test
  void textHasTheSeedAndAllSteps() {
    String text = "seed=7&2.5s=publish:org1-peer0&12s=heal&12.007s=heartbeat:0.5s";

    Script script = Script.parse(text);

    assertThat(script.seed()).isEqualTo(7);
    assertThat(script.steps())
        .containsExactly(
            new Step(Duration.ofMillis(2_500), "publish", "org1-peer0"),
            new Step(Duration.ofSeconds(12), "heal", ""),
            new Step(Duration.ofMillis(12_007), "heartbeat", "0.5s"));
    assertThat(script).hasToString(text);
  }

  @Test
  void otherPartsOfAnAddressAreIgnored() {
    assertThat(Script.parse("scene=cut&seed=3&node=org1-peer0&&1s=heal"))
        .isEqualTo(Script.parse("seed=3&1s=heal"));
    assertThat(Script.parse("")).hasToString("seed=1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"seed=", "seed=many", "seed=99999999999999999999"})
  void wrongSeedIsNamed(String seed) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Script.parse(seed))
        .withMessageContaining(seed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1=heal", "1.s=heal", "1.2345s=heal", "1e9s=heal", "123456s=heal", "5s"})
  void wrongStepIsNamed(String step) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Script.parse("seed=1&" + step))
        .withMessageContaining(step.replace("=heal", ""));
  }

  @Test
  void stepsStandInTheOrderOfTime() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Script.parse("5s=heal&4.9s=heal"))
        .withMessage("'4.9s=heal' appears after a later step");
  }

  @Test
  void tooManyStepsAreRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Script.parse("1s=heal&".repeat(Script.MOST_STEPS + 1)))
        .withMessageContaining("1001 steps");
  }

  @ParameterizedTest
  @CsvSource({"0, 0s", "1, 0.001s", "50, 0.05s", "1000, 1s", "61200, 61.2s"})
  void timesAreShort(long millis, String text) {
    assertThat(Script.text(Duration.ofMillis(millis))).isEqualTo(text);
    assertThat(Script.time(text)).hasMillis(millis);
  }
}
