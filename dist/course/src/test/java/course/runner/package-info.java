// SPDX-License-Identifier: Apache-2.0

/** The program behind the {@code check} script. No exercise requires you to read it. */
@NullMarked
package course.runner;

import org.jspecify.annotations.NullMarked;
