// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.configupdate;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelLevel;
import dev.hearsay.domain.config.ChannelRules;
import dev.hearsay.domain.config.ConfigElement;
import dev.hearsay.domain.config.ConfigElements;
import dev.hearsay.domain.config.InvalidConfigException;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.policy.Policy;
import dev.hearsay.domain.policy.PolicyGroup;
import dev.hearsay.domain.policy.Principal;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A block format without serialization: a block is the key of a transaction that a test added. */
final class ListedBlocks implements BlockFormat {

  static final ChannelId CHANNEL = ChannelId.of("mychannel");

  /**
   * The {@code Admins} policy of the root needs {@code root}, and that of Application {@code app}.
   */
  private static final ChannelRules RULES =
      new ChannelRules(
          admins("root").withGroup(ChannelRules.APPLICATION, admins("app")),
          ChannelLevel.V3_0,
          List.of());

  private final Map<Bytes, Transaction> blocks = new HashMap<>();

  /** The data of an element. That of an organization's group is its MSP ID. */
  record Text(String text) implements ConfigElement.Data {}

  /** A transaction whose parts a test sets. */
  static final class Transaction implements ConfigTransaction {
    ChannelId channel = CHANNEL;
    @Nullable SignedData creator = signedBy("orderer");
    long sequence;
    ConfigElements elements;
    @Nullable SignedUpdate update;
    boolean isMalformed;
    boolean isUnsupported;

    Transaction(long sequence, ConfigElements elements) {
      this.sequence = sequence;
      this.elements = elements;
    }

    @Override
    public ChannelId channel() {
      return channel;
    }

    @Override
    public Optional<SignedData> signature() {
      return Optional.ofNullable(creator);
    }

    @Override
    public long sequence() {
      if (isMalformed) {
        throw new InvalidConfigException("malformed");
      }
      return sequence;
    }

    @Override
    public ConfigElements elements() {
      return elements;
    }

    @Override
    public Optional<SignedUpdate> lastUpdate() {
      return Optional.ofNullable(update);
    }

    @Override
    public String mspId(String group) {
      return ((Text) elements.find(ConfigElement.groupName(group)).orElseThrow().data()).text();
    }

    ChannelConfig config() {
      if (isUnsupported) {
        throw new InvalidConfigException("unsupported");
      }
      return new ChannelConfig(channel, sequence(), List.of(), List.of(), RULES);
    }
  }

  private static PolicyGroup admins(String org) {
    Principal member = new Principal.InRole(new OrgId(org), Principal.Role.MEMBER);
    return PolicyGroup.EMPTY.withPolicy("Admins", Policy.OfSigners.one(member));
  }

  /** A signature of the organization with this name. */
  static SignedData signedBy(String org) {
    return new SignedData(new PeerIdentity(Bytes.utf8(org)), Bytes.EMPTY, Bytes.EMPTY);
  }

  Bytes add(Transaction transaction) {
    Bytes block = Bytes.utf8("block " + blocks.size());
    blocks.put(block, transaction);
    return block;
  }

  @Override
  public Optional<BlockSummary> summarize(Bytes block) {
    return Optional.empty();
  }

  @Override
  public Optional<ChannelConfig> configuration(Bytes block) {
    return Optional.ofNullable(blocks.get(block)).map(Transaction::config);
  }

  @Override
  public Optional<OrderingService> orderingService(Bytes block) {
    return Optional.empty();
  }

  @Override
  public Optional<ConfigTransaction> configTransaction(Bytes block) {
    return Optional.ofNullable(blocks.get(block));
  }

  @Override
  public Optional<Long> numberOf(Bytes header) {
    return summarize(header).map(BlockSummary::number);
  }
}
