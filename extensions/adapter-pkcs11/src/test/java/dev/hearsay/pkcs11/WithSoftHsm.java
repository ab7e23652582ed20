// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.pkcs11;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Marks tests that need SoftHSM. Without it they are skipped, except in CI, where they fail. Those
 * of one class run at a time, since they can {@linkplain SoftHsm#setConnected disconnect} it.
 */
@ResourceLock("SoftHSM")
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(SoftHsmCondition.class)
public @interface WithSoftHsm {}
