// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.network;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The memory and CPU usage of this process, as reported by the operating system. */
public final class ProcessUsage {
  private static final Path STATUS = Path.of("/proc/self/status");
  private static final Pattern PEAK = Pattern.compile("(?m)^VmHWM:\\s*(\\d+) kB$");
  private static final long KIB = 1024;

  private ProcessUsage() {}

  /** Returns the CPU time that all threads have used so far. */
  public static long cpuNanos() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
  }

  /** Returns the peak resident memory in bytes, or 0 if the system does not report it. */
  public static long peakBytes() {
    try {
      Matcher peak = PEAK.matcher(Files.readString(STATUS));
      return peak.find() ? Long.parseLong(peak.group(1)) * KIB : 0;
    } catch (IOException notLinux) {
      return 0;
    }
  }
}
