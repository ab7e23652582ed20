// SPDX-License-Identifier: Apache-2.0
package course.hexagon;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.inject.CreationException;
import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.ProvisionException;
import com.google.inject.Scopes;
import com.google.inject.spi.Message;
import com.google.inject.util.Modules;
import course.EndlessLoops;
import detector.DetectorModule;
import detector.domain.Clock;
import detector.domain.Detector;
import detector.domain.HeartbeatDetector;
import detector.domain.Network;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks exercise 10, part 4. */
@ExtendWith(EndlessLoops.class)
class WiringTest {
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long TOLERANCE_MILLIS = 20;

  @Test
  void moduleBindsRealAdaptersThatATestCanReplace() throws IOException {
    new StudentCode().assertDomainWithoutGuice();
    try {
      assertRealAdapters();
      assertReplaceable();
    } catch (CreationException e) {
      throw explained(e.getErrorMessages(), e);
    } catch (ProvisionException e) {
      throw explained(e.getErrorMessages(), e);
    }
  }

  private static AssertionError explained(Collection<Message> errors, RuntimeException failure) {
    String first = errors.iterator().next().getMessage().lines().findFirst().orElse("");
    return new AssertionError("Guice cannot use DetectorModule: " + first, failure);
  }

  private static void assertRealAdapters() throws IOException {
    Map<String, InetSocketAddress> addresses = Loopback.addresses();
    Injector injector = Guice.createInjector(new DetectorModule("a", addresses));
    for (Class<?> port : List.of(Clock.class, Network.class, Detector.class)) {
      assertThat(injector.getExistingBinding(Key.get(port)))
          .withFailMessage("DetectorModule has no binding for %s", port.getSimpleName())
          .isNotNull();
    }
    for (Class<?> port : List.of(Network.class, Detector.class)) {
      assertThat(Scopes.isSingleton(injector.getBinding(port)))
          .withFailMessage(
              "a node has one %s, but its binding has no @Singleton scope", port.getSimpleName())
          .isTrue();
    }

    assertThat(injector.getInstance(Detector.class)).isInstanceOf(HeartbeatDetector.class);
    assertRealTime(injector.getInstance(Clock.class));
    Loopback.assertSpeaksUdp(injector.getInstance(Network.class), addresses);
  }

  /** Does not depend on the detector's exact rules, which part 1 checks. */
  private static void assertReplaceable() {
    AtomicBoolean isClockRead = new AtomicBoolean();
    Set<String> recipients = new TreeSet<>();
    AtomicLong now = new AtomicLong();
    Clock clock =
        Ports.clock(() -> {
          isClockRead.set(true);
          return now.get();
        });
    Detector detector = withOtherAdapters(clock, Ports.network(recipients::add, Optional::empty));
    detector.tick();
    now.addAndGet(2_000);
    detector.tick();

    assertThat(isClockRead.get())
        .withFailMessage("with overridden bindings, the detector must use the test's Clock")
        .isTrue();
    assertThat(recipients)
        .withFailMessage(
            "with overridden bindings, node b must send to a and c through the test's Network, but"
                + " it sent to %s",
            recipients)
        .containsExactly("a", "c");
  }

  private static Detector withOtherAdapters(Clock clock, Network network) {
    return Guice.createInjector(
            Modules.override(new DetectorModule("b", Loopback.addresses()))
                .with(binder -> {
                  binder.bind(Clock.class).toInstance(clock);
                  binder.bind(Network.class).toInstance(network);
                }))
        .getInstance(Detector.class);
  }

  /** Reads the real time before and after each reading of the clock, so pauses do not matter. */
  private static void assertRealTime(Clock clock) {
    long beforeFirst = System.nanoTime() / NANOS_PER_MILLI;
    long first = Ports.time(clock);
    long afterFirst = System.nanoTime() / NANOS_PER_MILLI;
    long atLeast = 0;
    while (atLeast < 5 * TOLERANCE_MILLIS) {
      atLeast = System.nanoTime() / NANOS_PER_MILLI - afterFirst;
      long advance = Ports.time(clock) - first;
      long atMost = System.nanoTime() / NANOS_PER_MILLI - beforeFirst;
      assertThat(advance)
          .withFailMessage("your Clock advanced by %s in %s ms of real time", advance, atLeast)
          .isBetween(atLeast - TOLERANCE_MILLIS, atMost + TOLERANCE_MILLIS);
    }
  }
}
