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
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.policy.Signers;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.BlockFormat.ConfigTransaction;
import dev.hearsay.domain.port.BlockFormat.SignedUpdate;
import dev.hearsay.domain.port.LedgerCrypto;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * A validator that decides whether a channel should adopt the configuration that a block contains.
 * It applies the same rules as a Fabric peer (configuration updates §1). The orderers' signatures
 * on the block are not enough: administrators must have signed the update that produced the
 * configuration.
 *
 * <p>The block must already have been verified, and the crypto service must have the channel's
 * current configuration. This class is thread-safe.
 */
public final class ConfigUpdateValidator {
  private static final String CONSORTIUMS = ConfigElements.ROOT + "/Consortiums";

  private final BlockFormat format;
  private final BiFunction<ChannelConfig, List<SignedData>, Optional<Signers>> signersUnder;

  /**
   * Creates a validator that reads blocks with {@code format} and verifies signatures with {@code
   * crypto}.
   */
  public ConfigUpdateValidator(BlockFormat format, LedgerCrypto crypto) {
    this(format, (config, signatures) -> crypto.signers(config.channel(), signatures));
  }

  /** Creates a validator that finds the signers under the current configuration with a function. */
  public ConfigUpdateValidator(
      BlockFormat format,
      BiFunction<ChannelConfig, List<SignedData>, Optional<Signers>> signersUnder) {
    this.format = format;
    this.signersUnder = signersUnder;
  }

  /**
   * Validates the configuration that follows the current one.
   *
   * @param current the block that contains the current configuration
   * @param next a later block
   * @return the decision, or empty if {@code next} contains no configuration
   * @throws IllegalArgumentException if {@code current} contains no usable configuration
   */
  public Optional<ConfigDecision> validate(Bytes current, Bytes next) {
    return format.configTransaction(next).map(transaction -> validate(current, next, transaction));
  }

  private ConfigDecision validate(Bytes current, Bytes next, ConfigTransaction to) {
    ChannelConfig before = read(current);
    Optional<Signers> orderer = signersUnder.apply(before, to.signature().stream().toList());
    if (orderer.isEmpty()) {
      return new Refused("the crypto adapter cannot identify its signers");
    }
    // Peers that can verify the signature may apply the update, so it must not be ignored.
    Optional<String> unverifiable = orderer.get().unverifiable();
    if (unverifiable.isPresent()) {
      return new Refused("the signer of its transaction cannot be verified: " + unverifiable.get());
    }
    if (!to.channel().equals(before.channel()) || orderer.get().count() == 0) {
      return new Ignored("no valid member of the channel has signed its transaction");
    }
    try {
      ConfigTransaction from = format.configTransaction(current).orElseThrow();
      requireNextSequence(before.sequence(), to.sequence());
      requireResult(replay(from, before, to), to.elements());
      ChannelConfig after = read(next);
      requireImmutablePartsUnchanged(from, to);
      return new Accepted(after);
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

  // ---- Update replay ----

  private static void requireNextSequence(long current, long next) {
    if (next != current + 1) {
      throw new InvalidConfigException(wrongSequence(current, next));
    }
  }

  private static String wrongSequence(long current, long next) {
    return "its sequence number is %s, but the current sequence number is %s"
        .formatted(Long.toUnsignedString(next), Long.toUnsignedString(current));
  }

  private ConfigElements replay(
      ConfigTransaction from, ChannelConfig before, ConfigTransaction to) {
    SignedUpdate update =
        to.lastUpdate()
            .orElseThrow(
                () -> new InvalidConfigException("last_update is missing: the change is unsigned"));
    if (!update.channel().equals(before.channel())) {
      throw new InvalidConfigException("last_update belongs to another channel");
    }
    Signers signers = signersUnder.apply(before, update.signatures()).orElseThrow();
    return new ConfigReplay(from.elements(), before.rules().policies(), signers).apply(update);
  }

  private static void requireResult(ConfigElements expected, ConfigElements claimed) {
    expected
        .firstDifference(claimed)
        .ifPresent(element -> {
          throw new InvalidConfigException(
              element + " does not match the result of applying last_update");
        });
  }

  // ---- Comparison with the current configuration ----

  /** Checks the parts of the configuration that no update may change (configuration updates §5). */
  private static void requireImmutablePartsUnchanged(ConfigTransaction from, ConfigTransaction to) {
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

  /** Returns the paths of a group's direct subgroups. */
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
          ConfigElement.valueName(org, "MSP") + " changes its MSP ID, which requires a new group");
    }
  }
}
