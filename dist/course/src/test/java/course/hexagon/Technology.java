// SPDX-License-Identifier: Apache-2.0
package course.hexagon;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import java.time.Clock;
import java.util.regex.Pattern;

/** The calls that tie code to the real world. Their classes often have harmless methods too. */
enum Technology {
  SYSTEM_CLOCK(
      "read the system clock",
      "java.lang.System.(nanoTime|currentTimeMillis)\\(.*",
      "java.time.*.(now|dateNow)\\(.*",
      "java.time.(Clock|InstantSource).(system|tickMillis|tickSeconds|tickMinutes).*",
      "java.util.(Date|GregorianCalendar).<init>\\(\\)",
      "java.util.Calendar.getInstance\\(.*"),
  SLEEP(
      "sleep",
      "java.(lang.Thread|util.concurrent.TimeUnit).sleep\\(.*",
      "java.util.concurrent.locks.LockSupport.park.*",
      ".*\\.wait\\(long.*"),
  SOCKET(
      "open a socket",
      "java.net.\\w*Socket.<init>\\(.*",
      "java.nio.channels.\\w*(Socket|Datagram)Channel.open\\(.*");

  private final String action;
  private final Pattern signatures;

  Technology(String action, String... signatures) {
    this.action = action;
    this.signatures = Pattern.compile(String.join("|", signatures));
  }

  /** Returns what such a call does, in the words of the exercise. */
  String action() {
    return action;
  }

  /** A call that is given a clock, such as {@code Instant.now(clock)}, reads only that clock. */
  boolean isUsedBy(JavaAccess<?> access) {
    return access.getTarget() instanceof CodeUnitAccessTarget target
        && signatures.matcher(target.getFullName()).matches()
        && target.getRawParameterTypes().stream()
            .noneMatch(type -> type.isEquivalentTo(Clock.class));
  }
}
