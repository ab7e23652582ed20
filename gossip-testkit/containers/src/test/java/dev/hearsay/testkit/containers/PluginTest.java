// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.crypto.algorithm.MlDsa;
import dev.hearsay.crypto.algorithm.Sm2;
import dev.hearsay.crypto.generate.KeyAlgorithm;
import dev.hearsay.domain.port.GossipMetrics;
import dev.hearsay.domain.provider.ConfiguredNode;
import dev.hearsay.domain.provider.MetricsProvider;
import dev.hearsay.domain.provider.NamedProvider;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.testcontainers.images.builder.Transferable;

final class PluginTest {
  private final NetworkSettings settings = new NetworkSettings();

  /** A provider of no known kind. */
  public static final class Unknown implements NamedProvider {
    @Override
    public String name() {
      return "unknown";
    }
  }

  /** A metrics plugin. */
  public static class First implements MetricsProvider {
    @Override
    public String name() {
      return getClass().getSimpleName();
    }

    @Override
    public GossipMetrics create(ConfiguredNode node) {
      return event -> {};
    }
  }

  /** Another metrics plugin. */
  public static final class Second extends First {}

  private void select(Class<? extends NamedProvider> provider, String... members) {
    settings.plugins.add(new NetworkSettings.Selection(Plugin.of(provider), List.of(members)));
  }

  @Test
  void classThatANodeCannotLoadIsRefused() {
    assertThatThrownBy(() -> Plugin.of(Unknown.class)).hasMessageContaining("CryptoProvider");
    assertThatThrownBy(() -> Plugin.of(MetricsProvider.class))
        .hasMessageContaining("public no-argument constructor");
    assertThatThrownBy(() -> PluginJars.of(List.of(), List.of(String.class)))
        .hasMessageContaining("java.lang.String is not in a JAR");
  }

  @Test
  void pluginForOneNodeWinsAndMetricsPluginsAddUp() {
    select(Sm2.class, "peer1.org1");
    select(Second.class, "peer1.org1");
    select(MlDsa.class);
    select(First.class);

    assertThat(Plugin.selection(settings.pluginsOf("peer0.org1")))
        .isEqualTo(Map.of("CORE_HEARSAY_CRYPTO", "ml-dsa-65", "CORE_HEARSAY_METRICS", "First"));
    assertThat(Plugin.selection(settings.pluginsOf("peer1.org1")))
        .isEqualTo(Map.of("CORE_HEARSAY_CRYPTO", "sm2", "CORE_HEARSAY_METRICS", "First Second"));
  }

  @Test
  void keysFollowTheCryptoPluginsUnlessTheyDisagree() {
    select(Sm2.class, "peer1.org1");
    assertThat(settings.algorithm().name()).isEqualTo("sm2");

    select(MlDsa.class);
    assertThatThrownBy(settings::algorithm).hasMessageContaining("[sm2, ml-dsa-65]");

    settings.chosenAlgorithm = KeyAlgorithm.P384.algorithm();
    assertThat(settings.algorithm()).isEqualTo(KeyAlgorithm.P384.algorithm());
  }

  @Test
  void librariesAreInstalledOnceNextToThePlugin() {
    Map<String, Transferable> jars =
        PluginJars.of(List.of(Plugin.of(First.class)), List.of(Test.class, Second.class));

    assertThat(jars).hasSize(3);
    assertThat(jars.values())
        .anySatisfy(
            jar -> assertThat(PluginJars.locationOf(Test.class)).hasBinaryContent(jar.getBytes()));
  }
}
