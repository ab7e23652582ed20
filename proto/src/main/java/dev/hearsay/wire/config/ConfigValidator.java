// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.wire.config;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelRules;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.MessageCryptoService;
import dev.hearsay.wire.BoundedParser;
import dev.hearsay.wire.ZeroCopy;
import dev.hearsay.wire.common.Config;
import dev.hearsay.wire.common.ConfigEnvelope;
import dev.hearsay.wire.common.ConfigGroup;
import dev.hearsay.wire.config.ConfigVerdict.Accepted;
import dev.hearsay.wire.config.ConfigVerdict.Ignored;
import dev.hearsay.wire.config.ConfigVerdict.Refused;
import dev.hearsay.wire.config.ConfigVerdict.Unproven;
import dev.hearsay.wire.msp.FabricMSPConfig;
import dev.hearsay.wire.msp.MSPConfig;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Decides whether a channel goes on with the configuration in a block, as a Fabric peer does
 * (configuration updates §1). The orderers' signatures on the block do not suffice: administrators
 * of the members must have signed the update that led to it.
 *
 * <p>The block must have been verified, and the crypto service must know the current configuration
 * of the channel. Thread-safe.
 */
public final class ConfigValidator {

  private final MessageCryptoService crypto;

  /** Verifies signatures with {@code crypto}. */
  public ConfigValidator(MessageCryptoService crypto) {
    this.crypto = crypto;
  }

  /**
   * Judges the configuration after the current one.
   *
   * @param current the block with the current configuration
   * @param next a later block
   * @return empty if {@code next} contains no configuration
   * @throws IllegalArgumentException if {@code current} contains none, or an unusable one
   */
  public Optional<ConfigVerdict> validate(Bytes current, Bytes next) {
    return ConfigTransaction.in(next).map(transaction -> validate(current, next, transaction));
  }

  private ConfigVerdict validate(Bytes current, Bytes next, ConfigTransaction transaction) {
    ChannelConfig before = read(current);
    Optional<Signers> orderer =
        crypto.signers(before.channel(), transaction.signature().stream().toList());
    if (orderer.isEmpty()) {
      return validateAlone(before, next, "the crypto adapter does not know who administrates");
    }
    if (!transaction.channel().equals(before.channel()) || orderer.get().count() == 0) {
      return new Ignored("no valid member of the channel has signed its transaction");
    }
    try {
      Config from = ConfigTransaction.require(current).content().getConfig();
      ConfigEnvelope to = transaction.content();
      requireNextSequence(from.getSequence(), to.getConfig().getSequence());
      requireResult(replay(from, before, to), to.getConfig());
      ChannelConfig after = read(next);
      requireSameFoundations(from.getChannelGroup(), to.getConfig().getChannelGroup());
      return new Accepted(after);
    } catch (UnusableConfigException refused) {
      return refusal(refused);
    }
  }

  /**
   * Judges a later configuration if blocks between it and the current one are missing. If
   * configurations may be among them, it must only be newer and usable.
   *
   * @param current the block with the current configuration
   * @param later a later block
   * @return empty if {@code later} contains no configuration
   * @throws IllegalArgumentException as {@link #validate}
   */
  public Optional<ConfigVerdict> validateAfterGap(Bytes current, Bytes later) {
    return ConfigTransaction.in(later)
        .map(transaction -> {
          ChannelConfig before = read(current);
          return isNext(transaction, before)
              ? validate(current, later, transaction)
              : validateAlone(before, later, "configurations before it are missing");
        });
  }

  private static boolean isNext(ConfigTransaction transaction, ChannelConfig before) {
    try {
      return transaction.content().getConfig().getSequence() == before.sequence() + 1;
    } catch (UnusableConfigException malformed) {
      // either way it is refused or ignored, and this way as it would be without a gap
      return true;
    }
  }

  private static ConfigVerdict validateAlone(ChannelConfig before, Bytes next, String reason) {
    try {
      ChannelConfig after = read(next);
      return Long.compareUnsigned(after.sequence(), before.sequence()) > 0
          ? new Unproven(after, reason)
          : new Refused(wrongSequence(before.sequence(), after.sequence()));
    } catch (UnusableConfigException refused) {
      return refusal(refused);
    }
  }

  private static Refused refusal(UnusableConfigException reason) {
    return new Refused(Objects.requireNonNullElse(reason.getMessage(), "it is malformed"));
  }

  private static ChannelConfig read(Bytes block) {
    return ConfigBlocks.read(block)
        .orElseThrow(() -> new IllegalArgumentException("the block contains no configuration"));
  }

  // ---- the update

  private static void requireNextSequence(long current, long next) {
    if (next != current + 1) {
      throw new UnusableConfigException(wrongSequence(current, next));
    }
  }

  private static String wrongSequence(long current, long next) {
    return "its sequence number is %s, and that of the current configuration is %s"
        .formatted(Long.toUnsignedString(next), Long.toUnsignedString(current));
  }

  private ConfigGroup replay(Config from, ChannelConfig before, ConfigEnvelope to) {
    if (!to.hasLastUpdate()) {
      throw new UnusableConfigException("last_update is missing: nobody has signed the change");
    }
    ChannelId channel = before.channel();
    SignedUpdate signed = SignedUpdate.of(to.getLastUpdate());
    if (!signed.update().getChannelId().equals(channel.toString())) {
      throw new UnusableConfigException("last_update belongs to another channel");
    }
    Signers signers = crypto.signers(channel, signed.signatures()).orElseThrow();
    return new ConfigReplay(from.getChannelGroup(), before.rules().policies(), signers)
        .apply(signed.update());
  }

  private static void requireResult(ConfigGroup expected, Config stated) {
    ConfigElements.of(expected)
        .firstDifference(ConfigElements.of(stated.getChannelGroup()))
        .ifPresent(element -> {
          throw new UnusableConfigException(element + " is not what last_update leads to");
        });
  }

  // ---- comparison with the current configuration

  /** What no update may change (configuration updates §5). */
  private static void requireSameFoundations(ConfigGroup before, ConfigGroup after) {
    if (before.containsGroups(ConfigBlocks.CONSORTIUMS)
        != after.containsGroups(ConfigBlocks.CONSORTIUMS)) {
      throw new UnusableConfigException(
          "group /Channel/Consortiums may neither be added nor removed");
    }
    for (String name : List.of(ChannelRules.APPLICATION, ChannelRules.ORDERER)) {
      requireSameMsps(ConfigElements.ROOT + "/" + name, group(before, name), group(after, name));
    }
    ConfigGroup consortiums = group(before, ConfigBlocks.CONSORTIUMS);
    for (String name : new TreeSet<>(consortiums.getGroupsMap().keySet())) {
      requireSameMsps(
          ConfigElements.ROOT + "/" + ConfigBlocks.CONSORTIUMS + "/" + name,
          group(consortiums, name),
          group(group(after, ConfigBlocks.CONSORTIUMS), name));
    }
  }

  private static ConfigGroup group(ConfigGroup parent, String name) {
    return parent.getGroupsOrDefault(name, ConfigGroup.getDefaultInstance());
  }

  private static void requireSameMsps(String path, ConfigGroup before, ConfigGroup after) {
    for (String name : new TreeSet<>(before.getGroupsMap().keySet())) {
      if (after.containsGroups(name)
          && !mspId(group(before, name)).equals(mspId(group(after, name)))) {
        throw new UnusableConfigException(
            "value " + path + "/" + name + "/MSP gets another MSP ID; that needs another group");
      }
    }
  }

  private static String mspId(ConfigGroup organization) {
    try {
      Bytes value = ZeroCopy.toBytes(organization.getValuesOrThrow("MSP").getValue());
      BoundedParser parser = BoundedParser.of(value);
      MSPConfig msp = parser.parse(MSPConfig.getDefaultInstance(), value);
      return parser.parse(FabricMSPConfig.getDefaultInstance(), msp.getConfig()).getName();
    } catch (InvalidProtocolBufferException | IllegalArgumentException malformed) {
      throw new UnusableConfigException("an organization has no valid MSP", malformed);
    }
  }
}
