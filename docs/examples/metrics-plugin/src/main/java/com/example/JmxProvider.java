// SPDX-License-Identifier: Apache-2.0
package com.example;

import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.MetricsProvider;
import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;

/** Exposes each node's event counts over JMX. Enable it with {@code hearsay.metrics: jmx}. */
public final class JmxProvider implements MetricsProvider {

  @Override
  public String name() {
    return "jmx";
  }

  @Override
  public GossipMetrics create(ConfiguredNode node) {
    EventCounts counts = new EventCounts();
    String name = "com.example:type=EventCounts,port=" + node.listenPort();
    try {
      ManagementFactory.getPlatformMBeanServer().registerMBean(counts, new ObjectName(name));
    } catch (JMException e) {
      throw new IllegalArgumentException("JMX has " + name + " already", e);
    }
    return counts;
  }
}
