// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.containers;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/** Marks tests that need a container engine, and perhaps images; without them they are skipped. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(EngineCondition.class)
public @interface WithEngine {
  /** Images that nobody builds here, so that the engine must have them. */
  String[] images() default {};
}
