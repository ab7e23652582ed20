// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import dev.hearsay.domain.configupdate.ConfigDecision;
import dev.hearsay.domain.configupdate.ConfigUpdateValidator;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService;
import java.util.Optional;

/**
 * A validator for the configuration in a Fabric block, for applications that commit blocks
 * themselves. It applies the rules of {@link ConfigUpdateValidator}: the orderers' signatures on
 * the block are not enough, so administrators must also have signed the update that produced the
 * configuration.
 *
 * <p>The block must already have been verified. The verdict does not change once the node has
 * applied the update, provided that the adapter implements {@link LedgerCrypto#signersUnder}.
 * Thread-safe.
 */
public final class ConfigValidator {
  private final ConfigUpdateValidator rules;

  /**
   * Creates a validator that verifies signatures with {@code crypto}.
   *
   * @throws IllegalArgumentException if the service has no {@link LedgerCrypto}
   */
  public ConfigValidator(MessageCryptoService crypto) {
    this.rules =
        new ConfigUpdateValidator(new FabricBlockFormat(), LedgerCrypto.of(crypto)::signersUnder);
  }

  /**
   * Validates the configuration that follows the current one.
   *
   * @param current the block that contains the current configuration
   * @param next a later block
   * @return the verdict, or empty if {@code next} contains no configuration
   * @throws IllegalArgumentException if {@code current} contains no usable configuration
   */
  public Optional<ConfigVerdict> validate(Bytes current, Bytes next) {
    return rules.validate(current, next).map(decision -> verdict(decision, next));
  }

  /**
   * Works exactly like {@link #validate}. If the missing blocks between {@code current} and {@code
   * later} contain configurations, nothing proves the configuration in {@code later}, so it is
   * refused.
   */
  public Optional<ConfigVerdict> validateAfterGap(Bytes current, Bytes later) {
    return validate(current, later);
  }

  private static ConfigVerdict verdict(ConfigDecision decision, Bytes block) {
    return switch (decision) {
      case ConfigDecision.Accepted(var config) ->
          new ConfigVerdict.Accepted(config.withBlock(block));
      case ConfigDecision.Ignored(var reason) -> new ConfigVerdict.Ignored(reason);
      case ConfigDecision.Refused(var reason) -> new ConfigVerdict.Refused(reason);
    };
  }
}
