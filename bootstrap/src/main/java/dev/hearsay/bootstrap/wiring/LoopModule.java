// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.wiring;

import com.google.inject.AbstractModule;
import dev.hearsay.application.service.LoopPorts;
import dev.hearsay.application.service.LoopPorts.OffloadFactory;
import dev.hearsay.application.service.LoopPorts.SchedulerFactory;
import dev.hearsay.application.service.NodeRuntime;
import dev.hearsay.domain.port.Randomness;

/** Binds the ports of the node loop to shared threads, the system clock and secure randomness. */
final class LoopModule extends AbstractModule {
  private final NodeRuntime runtime;

  LoopModule(NodeRuntime runtime) {
    this.runtime = runtime;
  }

  @Override
  protected void configure() {
    LoopPorts defaults = LoopPorts.defaults(runtime);
    bind(OffloadFactory.class).toInstance(defaults.offload());
    bind(SchedulerFactory.class).toInstance(defaults.timers());
    bind(Randomness.class).toInstance(defaults.randomness());
  }
}
