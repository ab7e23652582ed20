// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.plugin;

import com.google.common.base.Throwables;
import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.provider.CryptoAdapter;
import dev.hearsay.domain.provider.NamedProvider;
import dev.hearsay.domain.provider.TransportAdapter;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognizes a plugin that was compiled against other ports than those of this release. */
final class OutdatedPlugins {
  private static final String ADVICE =
      "it was built for another release of Hearsay, so follow the upgrade steps in CHANGELOG.md and"
          + " rebuild it";

  private OutdatedPlugins() {}

  /**
   * Refuses an adapter that lacks an abstract method. The JVM would notice only at the first call,
   * which may be a rare security check.
   */
  static void requireComplete(NamedProvider provider, Object created) {
    List<String> missing =
        Stream.concat(Stream.of(provider), partsOf(created).stream())
            .flatMap(part -> Stream.of(part.getClass().getMethods()))
            .filter(method -> Modifier.isAbstract(method.getModifiers()))
            .map(method -> method.getDeclaringClass().getSimpleName() + "." + method.getName())
            .distinct()
            .sorted()
            .toList();
    if (!missing.isEmpty()) {
      throw new SetupException(
          "%s does not implement %s: %s"
              .formatted(provider.name(), String.join(", ", missing), ADVICE));
    }
  }

  private static List<Object> partsOf(Object created) {
    return switch (created) {
      case TransportAdapter transport -> List.of(transport.comm(), transport.trust());
      case CryptoAdapter crypto -> List.of(crypto.service(), crypto.advisor(), crypto.channels());
      default -> List.of(created);
    };
  }

  /** Returns what to do if a failure shows that a plugin needs a part of Hearsay that is gone. */
  static Optional<String> adviceFor(Throwable failure) {
    return Throwables.getCausalChain(failure).stream()
        .filter(cause ->
            cause instanceof NoClassDefFoundError || cause instanceof IncompatibleClassChangeError)
        .filter(
            cause -> String.valueOf(cause.getMessage()).replace('/', '.').contains("dev.hearsay."))
        .findFirst()
        .map(cause -> ADVICE);
  }
}
