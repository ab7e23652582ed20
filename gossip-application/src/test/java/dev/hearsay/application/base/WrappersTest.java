// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.base;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.TlsTrust;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class WrappersTest {

  private static class Transport implements TlsTrust {
    @Override
    public void replaceTrusted(List<Bytes> certificates) {}

    @Override
    public List<Bytes> configured() {
      return List.of(Bytes.utf8("root"));
    }
  }

  private static class Careless implements TlsTrust {
    final TlsTrust wrapped;

    Careless(TlsTrust wrapped) {
      this.wrapped = wrapped;
    }

    @Override
    public void replaceTrusted(List<Bytes> certificates) {
      wrapped.replaceTrusted(certificates);
    }
  }

  private static final class Careful extends Careless {
    Careful(TlsTrust wrapped) {
      super(wrapped);
    }

    @Override
    public List<Bytes> configured() {
      return wrapped.configured();
    }
  }

  private static Map<Class<?>, Set<String>> problemsOf(TlsTrust adapter) {
    return Wrappers.hiddenMethods(TlsTrust.class, adapter);
  }

  @Test
  void namesTheWrapperAndTheMethodThatItHides() {
    assertThat(problemsOf(new Careless(new Transport())))
        .isEqualTo(Map.of(Careless.class, Set.of("configured")));
  }

  @Test
  void findsACarelessWrapperInsideACarefulOne() {
    assertThat(problemsOf(new Careful(new Careless(new Transport()))))
        .containsOnlyKeys(Careless.class);
  }

  @Test
  void lambdaIsAWrapper() {
    TlsTrust transport = new Transport();

    assertThat(problemsOf(certificates -> transport.replaceTrusted(certificates.reversed())))
        .hasSize(1);
  }

  @Test
  void acceptsAWrapperThatForwardsEverything() {
    assertThat(problemsOf(new Careful(new Transport()))).isEmpty();
  }

  @Test
  void acceptsADefaultMethodThatTheWrappedAdapterInheritsToo() {
    assertThat(problemsOf(new Careless(certificates -> {}))).isEmpty();
  }

  @Test
  void adaptersMayReferToEachOther() {
    class Linked extends Transport {
      @Nullable TlsTrust other;
    }
    Linked first = new Linked();
    first.other = new Careful(first);

    assertThat(Wrappers.layers(TlsTrust.class, first)).containsExactly(first, first.other);
  }
}
