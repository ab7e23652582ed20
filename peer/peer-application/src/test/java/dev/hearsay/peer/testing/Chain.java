// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.peer.testing;

import dev.hearsay.application.commit.JoinBlock;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ConfigElement;
import dev.hearsay.domain.config.ConfigElements;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.peer.commit.LoadedJoinBlock;
import java.util.List;
import java.util.Optional;

/**
 * A chain of blocks in a text format. Every configuration replaces the orderers' key, so a block's
 * signature is the sequence number of the configuration that precedes the block.
 *
 * @param name distinguishes the hashes of this chain from those of other chains
 * @param kinds one character per block: {@code C} is a configuration, {@code U} is a configuration
 *     that no administrator has signed, and a dot is an ordinary block
 */
public record Chain(String name, String kinds) {
  public static final ChannelId CHANNEL = ChannelId.of("trade");
  public static final OrgId ORG = new OrgId("Org1");
  public static final BlockFormat FORMAT = new Format();

  public static Chain of(String kinds) {
    return new Chain("main", kinds);
  }

  public Bytes block(long number) {
    return signed(number, sequenceAt(number - 1));
  }

  /** Returns a block that has the right hash, but is signed with the given configuration's key. */
  public Bytes signed(long number, long key) {
    String upToBlock = kinds.substring(0, (int) number + 1);
    int lastConfig = upToBlock.replace('U', 'C').lastIndexOf('C');
    return Bytes.utf8(
        "%s %s %s %s %s %s"
            .formatted(
                name, number, kinds.charAt((int) number), sequenceAt(number), lastConfig, key));
  }

  public JoinBlock joinBlock(long number) {
    return new LoadedJoinBlock(
        Block.parse(block(number)).config(), block(number), name + number + ".block");
  }

  private long sequenceAt(long number) {
    return kinds.chars().limit(number + 1).filter(kind -> kind != '.').count() - 1;
  }

  /** A parsed block, which is also its own configuration transaction. */
  record Block(String chain, long number, String kind, long sequence, long lastConfig, long key)
      implements BlockFormat.ConfigTransaction {
    private static final ConfigElement.Data NO_DATA = new ConfigElement.Data() {};

    static Block parse(Bytes block) {
      String[] parts = block.toUtf8().split(" ", -1);
      return new Block(
          parts[0],
          Long.parseLong(parts[1]),
          parts[2],
          Long.parseLong(parts[3]),
          Long.parseLong(parts[4]),
          Long.parseLong(parts[5]));
    }

    ChannelConfig config() {
      var member = new ChannelConfig.Organization(ORG, Bytes.utf8(chain), List.of(), List.of());
      return new ChannelConfig(CHANNEL, sequence, List.of(member), List.of());
    }

    @Override
    public ChannelId channel() {
      return CHANNEL;
    }

    @Override
    public Optional<SignedData> signature() {
      return Optional.empty();
    }

    @Override
    public ConfigElements elements() {
      return group(ConfigElements.ROOT);
    }

    /** Returns the simplest valid update, which adds a group that no other group refers to. */
    @Override
    public Optional<BlockFormat.SignedUpdate> lastUpdate() {
      return Optional.of(
              new BlockFormat.SignedUpdate(CHANNEL, elements(), group("/Unused"), List.of()))
          .filter(update -> kind.equals("C"));
    }

    @Override
    public String mspId(String group) {
      return group;
    }

    private static ConfigElements group(String path) {
      return new ConfigElements(
          List.of(
              new ConfigElement(
                  ConfigElement.groupName(path), path, 0, "Admins", List.of(), NO_DATA)));
    }
  }

  private static final class Format implements BlockFormat {
    @Override
    public Optional<BlockSummary> summarize(Bytes block) {
      Block parsed = Block.parse(block);
      return Optional.of(new BlockSummary(CHANNEL, parsed.number(), 1, 1, parsed.lastConfig()));
    }

    @Override
    public Optional<ChannelConfig> configuration(Bytes block) {
      return configTransaction(block).map(found -> Block.parse(block).config());
    }

    @Override
    public Optional<OrderingService> orderingService(Bytes block) {
      var orderer = new OrderingService.Orderer(Endpoint.of("orderer", 7050), List.of());
      return configTransaction(block)
          .map(found -> new OrderingService("etcdraft", List.of(orderer)));
    }

    @Override
    public Optional<ConfigTransaction> configTransaction(Bytes block) {
      Block parsed = Block.parse(block);
      return parsed.kind().equals(".") ? Optional.empty() : Optional.of(parsed);
    }

    @Override
    public Optional<Long> numberOf(Bytes header) {
      return summarize(header).map(BlockSummary::number);
    }
  }
}
