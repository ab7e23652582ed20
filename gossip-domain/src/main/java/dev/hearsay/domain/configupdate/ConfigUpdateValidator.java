// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.configupdate;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelRules;
import dev.hearsay.domain.config.ConfigElement;
import dev.hearsay.domain.config.ConfigElements;
import dev.hearsay.domain.config.InvalidConfigException;
import dev.hearsay.domain.configupdate.ConfigDecision.Accepted;
import dev.hearsay.domain.configupdate.ConfigDecision.Ignored;
import dev.hearsay.domain.configupdate.ConfigDecision.Refused;
import dev.hearsay.domain.configupdate.ConfigDecision.Unproven;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.BlockFormat.ConfigTransaction;
import dev.hearsay.domain.port.BlockFormat.SignedUpdate;
import dev.hearsay.domain.port.MessageCryptoService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a channel adopts the configuration in a block, as a Fabric peer does
 * (configuration updates §1). The orderers' signatures on the block are not enough: administrators
 * must have signed the update that led to it.
 *
 * <p>The block must have been verified, and the crypto service must know the current configuration
 * of the channel. Thread-safe.
 */
public final class ConfigUpdateValidator {
  private static final String CONSORTIUMS = ConfigElements.ROOT + "/Consortiums";

  private final BlockFormat format;
  private final MessageCryptoService crypto;

  /** Creates a validator that reads blocks with {@code format} and verifies with {@code crypto}. */
  public ConfigUpdateValidator(BlockFormat format, MessageCryptoService crypto) {
    this.format = format;
    this.crypto = crypto;
  }

  /**
   * Validates the configuration that follows the current one.
   *
   * @param current the block with the current configuration
   * @param next a later block
   * @return empty if {@code next} contains no configuration
   * @throws IllegalArgumentException if {@code current} contains none, or an unusable one
   */
  public Optional<ConfigDecision> validate(Bytes current, Bytes next) {
    return format.configTransaction(next).map(transaction -> validate(current, next, transaction));
  }

  private ConfigDecision validate(Bytes current, Bytes next, ConfigTransaction to) {
    ChannelConfig before = read(current);
    Optional<Signers> orderer = crypto.signers(before.channel(), to.signature().stream().toList());
    if (orderer.isEmpty()) {
      return validateAlone(before, next, "the crypto adapter does not know who administrates");
    }
    if (!to.channel().equals(before.channel()) || orderer.get().count() == 0) {
      return new Ignored("no valid member of the channel has signed its transaction");
    }
    try {
      ConfigTransaction from = format.configTransaction(current).orElseThrow();
      requireNextSequence(before.sequence(), to.sequence());
      requireResult(replay(from, before, to), to.elements());
      ChannelConfig after = read(next);
      requireSameFoundations(from, to);
      return new Accepted(after);
    } catch (InvalidConfigException refused) {
      return refusal(refused);
    }
  }

  /**
   * Validates a later configuration when blocks between it and the current one are missing. If the
   * missing blocks contain configurations, it only has to be newer and usable.
   *
   * @param current the block with the current configuration
   * @param later a later block
   * @return empty if {@code later} contains no configuration
   * @throws IllegalArgumentException as {@link #validate}
   */
  public Optional<ConfigDecision> validateAfterGap(Bytes current, Bytes later) {
    return format
        .configTransaction(later)
        .map(transaction -> {
          ChannelConfig before = read(current);
          return isNext(transaction, before)
              ? validate(current, later, transaction)
              : validateAlone(before, later, "configurations before it are missing");
        });
  }

  private static boolean isNext(ConfigTransaction transaction, ChannelConfig before) {
    try {
      return transaction.sequence() == before.sequence() + 1;
    } catch (InvalidConfigException malformed) {
      // it is refused or ignored either way; this gives the same result as without a gap
      return true;
    }
  }

  private ConfigDecision validateAlone(ChannelConfig before, Bytes next, String reason) {
    try {
      ChannelConfig after = read(next);
      return Long.compareUnsigned(after.sequence(), before.sequence()) > 0
          ? new Unproven(after, reason)
          : new Refused(wrongSequence(before.sequence(), after.sequence()));
    } catch (InvalidConfigException refused) {
      return refusal(refused);
    }
  }

  private static Refused refusal(InvalidConfigException reason) {
    return new Refused(String.valueOf(reason.getMessage()));
  }

  private ChannelConfig read(Bytes block) {
    return format
        .configuration(block)
        .orElseThrow(() -> new IllegalArgumentException("the block contains no configuration"));
  }

  // ---- the update

  private static void requireNextSequence(long current, long next) {
    if (next != current + 1) {
      throw new InvalidConfigException(wrongSequence(current, next));
    }
  }

  private static String wrongSequence(long current, long next) {
    return "its sequence number is %s, and that of the current configuration is %s"
        .formatted(Long.toUnsignedString(next), Long.toUnsignedString(current));
  }

  private ConfigElements replay(
      ConfigTransaction from, ChannelConfig before, ConfigTransaction to) {
    SignedUpdate update =
        to.lastUpdate()
            .orElseThrow(() ->
                new InvalidConfigException("last_update is missing: nobody has signed the change"));
    if (!update.channel().equals(before.channel())) {
      throw new InvalidConfigException("last_update belongs to another channel");
    }
    Signers signers = crypto.signers(before.channel(), update.signatures()).orElseThrow();
    return new ConfigReplay(from.elements(), before.rules().policies(), signers).apply(update);
  }

  private static void requireResult(ConfigElements expected, ConfigElements stated) {
    expected
        .firstDifference(stated)
        .ifPresent(element -> {
          throw new InvalidConfigException(element + " is not what last_update leads to");
        });
  }

  // ---- comparison with the current configuration

  /** Checks what no update may change (configuration updates §5). */
  private static void requireSameFoundations(ConfigTransaction from, ConfigTransaction to) {
    String consortiums = ConfigElement.groupName(CONSORTIUMS);
    if (from.elements().find(consortiums).isPresent()
        != to.elements().find(consortiums).isPresent()) {
      throw new InvalidConfigException(consortiums + " may neither be added nor removed");
    }
    List<String> parents = new ArrayList<>();
    parents.add(ConfigElements.ROOT + "/" + ChannelRules.APPLICATION);
    parents.add(ConfigElements.ROOT + "/" + ChannelRules.ORDERER);
    parents.addAll(groupsIn(from.elements(), CONSORTIUMS));
    for (String parent : parents) {
      groupsIn(from.elements(), parent).forEach(org -> requireSameMspId(org, from, to));
    }
  }

  /** The paths of the groups that are direct members of a group. */
  private static List<String> groupsIn(ConfigElements elements, String parent) {
    return elements.find(ConfigElement.groupName(parent)).stream()
        .flatMap(group -> group.members().stream())
        .flatMap(member -> elements.find(member).stream())
        .filter(ConfigElement::isGroup)
        .map(ConfigElement::group)
        .toList();
  }

  private static void requireSameMspId(String org, ConfigTransaction from, ConfigTransaction to) {
    boolean stays = to.elements().find(ConfigElement.groupName(org)).isPresent();
    if (stays && !from.mspId(org).equals(to.mspId(org))) {
      throw new InvalidConfigException(
          ConfigElement.valueName(org, "MSP") + " gets another MSP ID; that needs another group");
    }
  }
}
