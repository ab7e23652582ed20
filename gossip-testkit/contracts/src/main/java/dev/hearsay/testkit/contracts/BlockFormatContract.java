// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ChannelConfig.Organization;
import dev.hearsay.domain.config.ChannelRules;
import dev.hearsay.domain.config.ConfigElement;
import dev.hearsay.domain.config.ConfigElements;
import dev.hearsay.domain.config.InvalidConfigException;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.OrgId;
import dev.hearsay.domain.id.PeerIdentity;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.BlockFormat.BlockSummary;
import dev.hearsay.domain.port.BlockFormat.ConfigTransaction;
import dev.hearsay.domain.port.BlockFormat.SignedUpdate;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Contract tests for {@link BlockFormat}. To test an adapter, extend this class and provide three
 * blocks in the adapter's format. The blocks' signatures need not be valid.
 */
@ExtendWith({FailFast.class, DisplayNameInFailure.class})
public abstract class BlockFormatContract {

  /** The block number of {@link Chain#update}. */
  protected static final long UPDATE_NUMBER = 4;

  /**
   * The block number of {@link Chain#ordinary}. The value is negative when read as a signed number.
   */
  protected static final long ORDINARY_NUMBER = Long.MIN_VALUE + 5;

  private static final String APPLICATION = ConfigElements.ROOT + "/" + ChannelRules.APPLICATION;

  /**
   * Blocks of one channel. Each has one transaction, and all except the genesis block have one
   * orderer signature.
   *
   * @param genesis block 0, with at least one orderer address and two member organizations
   * @param update block {@link #UPDATE_NUMBER}, with the next configuration
   * @param removed the organization that the update removes
   * @param administrator the only signer of the update
   * @param ordinary block {@link #ORDINARY_NUMBER}, which refers to {@code update} as the last
   *     configuration
   */
  public record Chain(
      ChannelId channel,
      Bytes genesis,
      Bytes update,
      OrgId removed,
      PeerIdentity administrator,
      Bytes ordinary) {}

  /** Returns the adapter under test. */
  protected abstract BlockFormat format();

  /** Returns the blocks to read. */
  protected abstract Chain chain();

  @Test
  @DisplayName("a summary has the channel, the number, the counts, and the last configuration")
  void summaryHasTheNumberAndTheLastConfiguration() {
    Chain chain = chain();
    ChannelId channel = chain.channel();

    assertThat(format().summarize(chain.genesis())).contains(new BlockSummary(channel, 0, 1, 0, 0));
    assertThat(format().summarize(chain.update()))
        .contains(new BlockSummary(channel, UPDATE_NUMBER, 1, 1, UPDATE_NUMBER));
    assertThat(format().summarize(chain.ordinary()))
        .contains(new BlockSummary(channel, ORDINARY_NUMBER, 1, 1, UPDATE_NUMBER));
  }

  @Test
  @DisplayName("an ordinary block has no configuration")
  void ordinaryBlockHasNoConfiguration() {
    Bytes block = chain().ordinary();

    assertThat(format().configuration(block)).isEmpty();
    assertThat(format().orderingService(block)).isEmpty();
    assertThat(format().configTransaction(block)).isEmpty();
  }

  @Test
  @DisplayName("a genesis block has members and orderers, but no update")
  void genesisBlockHasMembersAndOrderersButNoUpdate() {
    Chain chain = chain();

    assertThat(config(chain.genesis()).channel()).isEqualTo(chain.channel());
    assertThat(members(chain.genesis())).contains(chain.removed());
    assertThat(config(chain.genesis()).ordererOrgs()).isNotEmpty();
    assertThat(format().orderingService(chain.genesis()).orElseThrow().orderers()).isNotEmpty();
    assertThat(transaction(chain.genesis()).lastUpdate()).isEmpty();
  }

  @Test
  @DisplayName("an update block has the next configuration")
  void updateHasTheNextConfiguration() {
    Chain chain = chain();
    ConfigTransaction transaction = transaction(chain.update());

    assertThat(members(chain.update())).isNotEmpty().doesNotContain(chain.removed());
    assertThat(config(chain.update()).sequence())
        .isEqualTo(config(chain.genesis()).sequence() + 1)
        .isEqualTo(transaction.sequence());
    assertThat(transaction.channel()).isEqualTo(chain.channel());
    assertThat(transaction.signature()).isPresent();
  }

  @Test
  @DisplayName("an update lists its channel and its signers")
  void updateListsItsChannelAndItsSigners() {
    Chain chain = chain();
    SignedUpdate update = transaction(chain.update()).lastUpdate().orElseThrow();

    assertThat(update.channel()).isEqualTo(chain.channel());
    assertThat(update.signatures()).map(SignedData::signer).containsExactly(chain.administrator());
  }

  @Test
  @DisplayName("applying an update's changes produces the new configuration")
  void changesOfAnUpdateLeadToItsElements() {
    Chain chain = chain();
    ConfigElements before = transaction(chain.genesis()).elements();
    ConfigTransaction after = transaction(chain.update());

    List<ConfigElement> changes = after.lastUpdate().orElseThrow().changes();

    assertThat(changes).map(ConfigElement::name).contains(ConfigElement.groupName(APPLICATION));
    assertThat(before.firstDifference(after.elements())).isPresent();
    assertThat(before.with(changes).firstDifference(after.elements())).isEmpty();
  }

  @Test
  @DisplayName("each organization's group has its MSP ID")
  void groupOfEachMemberHasItsMspId() {
    Bytes genesis = chain().genesis();
    ConfigTransaction transaction = transaction(genesis);

    assertThat(transaction.elements().all())
        .filteredOn(element -> element.isGroup() && element.group().startsWith(APPLICATION + "/"))
        .map(group -> new OrgId(transaction.mspId(group.group())))
        .containsExactlyInAnyOrderElementsOf(members(genesis));
    assertThatThrownBy(() -> transaction.mspId(APPLICATION + "/Unknown"))
        .isInstanceOf(InvalidConfigException.class);
  }

  @Test
  @DisplayName("other bytes are not a block")
  void otherBytesAreNotABlock() {
    Bytes text = Bytes.utf8("not a block");

    assertThat(format().summarize(Bytes.EMPTY)).isEmpty();
    assertThat(format().summarize(text)).isEmpty();
    assertThat(format().configTransaction(Bytes.EMPTY)).isEmpty();
    assertThat(format().configTransaction(text)).isEmpty();
    assertThat(format().configSequence(text)).isEmpty();
    assertThat(catchThrowable(() -> format().configuration(text)))
        .as("the exception from configuration")
        .isInstanceOf(InvalidConfigException.class);
  }

  @Test
  @DisplayName("a corrupt block causes only InvalidConfigException")
  void damagedBlockFailsOnlyAsAnInvalidConfiguration() {
    for (Bytes block : damagedCopiesOf(chain().update())) {
      assertThatCode(() -> readDamaged(block)).doesNotThrowAnyException();
    }
  }

  /** Returns copies that are truncated, and copies in which one byte is changed. */
  private static List<Bytes> damagedCopiesOf(Bytes block) {
    List<Bytes> copies = new ArrayList<>();
    for (int at = 0; at < block.length(); at += at < 200 ? 1 : block.length() / 200 + 1) {
      byte[] changed = block.toArray();
      changed[at] ^= 0x55;
      copies.add(Bytes.wrap(changed));
      copies.add(block.slice(0, at));
    }
    return copies;
  }

  private void readDamaged(Bytes block) {
    assertThat(format().summarize(block)).isEqualTo(format().summarize(block));
    Optional<ConfigTransaction> transaction = format().configTransaction(block);
    transaction.ifPresent(found -> assertThat(found.signature()).isNotNull());
    transaction.ifPresent(found -> assertThat(found.channel()).isNotNull());
    assertThat(format().configSequence(block)).isNotNull();
    List<Runnable> reads =
        List.of(
            () -> format().configuration(block),
            () -> transaction.ifPresent(ConfigTransaction::sequence),
            () -> transaction.ifPresent(ConfigTransaction::elements),
            () -> transaction.ifPresent(ConfigTransaction::lastUpdate));
    for (Runnable read : reads) {
      try {
        read.run();
      } catch (InvalidConfigException refused) {
        assertThat(refused.getMessage()).isNotBlank();
      }
    }
  }

  @Test
  @DisplayName("every configuration block has its channel and its orderers")
  void updateHasTheChannelAndTheOrderers() {
    Chain chain = chain();

    for (Bytes block : List.of(chain.genesis(), chain.update())) {
      assertThat(config(block).channel()).isEqualTo(chain.channel());
      assertThat(config(block).ordererOrgs()).isNotEmpty();
      assertThat(format().orderingService(block))
          .hasValueSatisfying(service -> assertThat(service.orderers()).isNotEmpty());
    }
  }

  @Test
  @DisplayName("configSequence returns the sequence number of a block's own configuration")
  void configSequenceMatchesTheConfiguration() {
    Chain chain = chain();

    for (Bytes block : List.of(chain.genesis(), chain.update())) {
      assertThat(format().configSequence(block)).contains(config(block).sequence());
    }
    assertThat(format().configSequence(chain.ordinary())).isEmpty();
  }

  /** Otherwise, the administrators' signatures would be valid for a forged update too. */
  @Test
  @DisplayName("the data that an administrator signs covers the update")
  void signedDataChangesWithTheUpdate() {
    Bytes block = chain().update();
    SignedUpdate valid = transaction(block).lastUpdate().orElseThrow();
    Bytes signed = valid.signatures().getFirst().data();
    assertThat(signed.isEmpty()).as("whether the signed data is empty").isFalse();

    for (Bytes damaged : damagedCopiesOf(block)) {
      updateIn(damaged)
          .filter(update -> update.writeSet().firstDifference(valid.writeSet()).isPresent())
          .ifPresent(forged ->
              assertThat(forged.signatures()).map(SignedData::data).doesNotContain(signed));
    }
  }

  private Optional<SignedUpdate> updateIn(Bytes block) {
    try {
      return format().configTransaction(block).flatMap(ConfigTransaction::lastUpdate);
    } catch (InvalidConfigException malformed) {
      return Optional.empty();
    }
  }

  @Test
  @DisplayName("a block may be a view of a larger array")
  void viewOfALargerArrayIsRead() {
    Chain chain = chain();

    assertReadsUpdate(format(), chain, Buffers.copy(chain.update()));
    assertReadsUpdate(format(), chain, Buffers.view(chain.update()));
  }

  @Test
  @DisplayName("a transaction is not changed by reading another block")
  void transactionKeepsItsOwnBlock() {
    Chain chain = chain();
    BlockFormat format = format();
    long sequence = config(chain.genesis()).sequence();
    assertThat(transaction(chain.genesis()).sequence()).isEqualTo(sequence);

    ConfigTransaction first = format.configTransaction(chain.genesis()).orElseThrow();
    assertThat(format.configTransaction(chain.update())).isPresent();

    assertThat(first.sequence()).isEqualTo(sequence);
    assertThat(first.lastUpdate()).isEmpty();
  }

  @Test
  @DisplayName("the format is thread-safe")
  void manyThreadsMayUseOneFormat() {
    Chain chain = chain();
    BlockFormat format = format();
    assertReadsUpdate(format, chain, chain.update());

    Concurrently.run(thread -> {
      for (int i = 0; i < 20; i++) {
        assertThat(format.summarize(chain.genesis()).map(BlockSummary::number)).contains(0L);
        assertReadsUpdate(format, chain, chain.update());
      }
    });
  }

  private static void assertReadsUpdate(BlockFormat format, Chain chain, Bytes block) {
    assertThat(format.summarize(block))
        .contains(new BlockSummary(chain.channel(), UPDATE_NUMBER, 1, 1, UPDATE_NUMBER));
    assertThat(format.configTransaction(block).flatMap(ConfigTransaction::lastUpdate)).isPresent();
    assertThat(format.configuration(block).map(ChannelConfig::channel)).contains(chain.channel());
    assertThat(format.orderingService(block)).isPresent();
  }

  private ChannelConfig config(Bytes block) {
    return format().configuration(block).orElseThrow();
  }

  private List<OrgId> members(Bytes block) {
    return config(block).applicationOrgs().stream().map(Organization::org).toList();
  }

  private ConfigTransaction transaction(Bytes block) {
    return format().configTransaction(block).orElseThrow();
  }
}
