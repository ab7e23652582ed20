// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.bootstrap.interop;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test with Fabric peers. It may have a parameter for the {@link FabricNetwork}, {@link
 * OrdererCluster} or {@link BftNetwork} that all tests of its class share. Without Fabric's
 * programs it is skipped with a warning.
 */
@Test
@ExtendWith({FabricPrograms.Needed.class, NetworkPerClass.class})
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@interface FabricTest {}
