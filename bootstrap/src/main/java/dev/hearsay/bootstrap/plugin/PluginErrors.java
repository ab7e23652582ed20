// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.bootstrap.plugin;

import dev.hearsay.application.base.SetupException;
import dev.hearsay.domain.provider.NamedProvider;
import java.io.UncheckedIOException;
import java.util.Optional;

/** Translates a plugin's failure into an error that tells the operator how to fix it. */
final class PluginErrors {
  private PluginErrors() {}

  /** Explains why a provider could not be loaded from its JAR. */
  static SetupException whileLoading(Error broken) {
    Throwable reason = broken.getCause() == null ? broken : broken.getCause();
    String advice = adviceFor(broken).orElse("fix or remove its JAR");
    return new SetupException(
        "a plugin cannot be loaded: %s (%s); %s".formatted(broken.getMessage(), reason, advice),
        broken);
  }

  /**
   * Explains why a provider could not create its adapter.
   *
   * @return the explanation, or empty if the failure is not a known setup problem
   */
  static Optional<SetupException> whileCreating(NamedProvider provider, Throwable failure) {
    // Libraries often wrap a missing class in an exception of their own.
    Optional<String> advice = adviceFor(failure);
    if (advice.isPresent() || failure instanceof LinkageError) {
      String fix = advice.orElse("put the JARs that it depends on next to its own JAR");
      return Optional.of(
          new SetupException(
              "%s cannot be loaded (%s): %s".formatted(provider.name(), failure, fix), failure));
    }
    if (failure instanceof IllegalArgumentException || failure instanceof UncheckedIOException) {
      return Optional.of(
          new SetupException(
              "%s cannot be used: %s".formatted(provider.name(), failure.getMessage()), failure));
    }
    return Optional.empty();
  }

  private static Optional<String> adviceFor(Throwable failure) {
    return OmittedModules.adviceFor(failure).or(() -> OutdatedPlugins.adviceFor(failure));
  }
}
