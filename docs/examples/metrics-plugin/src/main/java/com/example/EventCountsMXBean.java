// SPDX-License-Identifier: Apache-2.0
package com.example;

import java.util.Map;

/** The JMX view of {@link EventCounts}. */
public interface EventCountsMXBean {

  /** Returns the number of events of each type. */
  Map<String, Long> getCounts();
}
