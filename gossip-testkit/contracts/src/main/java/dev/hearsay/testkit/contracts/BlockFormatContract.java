// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
  public void summaryHasTheNumberAndTheLastConfiguration() {
    Chain chain = chain();
    ChannelId channel = chain.channel();

    assertThat(format().summarize(chain.genesis())).contains(new BlockSummary(channel, 0, 1, 0, 0));
    assertThat(format().summarize(chain.update()))
        .contains(new BlockSummary(channel, UPDATE_NUMBER, 1, 1, UPDATE_NUMBER));
    assertThat(format().summarize(chain.ordinary()))
        .contains(new BlockSummary(channel, ORDINARY_NUMBER, 1, 1, UPDATE_NUMBER));
  }

  @Test
  public void ordinaryBlockHasNoConfiguration() {
    Bytes block = chain().ordinary();

    assertThat(format().configuration(block)).isEmpty();
    assertThat(format().orderingService(block)).isEmpty();
    assertThat(format().configTransaction(block)).isEmpty();
  }

  @Test
  public void genesisBlockHasMembersAndOrderersButNoUpdate() {
    Chain chain = chain();

    assertThat(config(chain.genesis()).channel()).isEqualTo(chain.channel());
    assertThat(members(chain.genesis())).contains(chain.removed());
    assertThat(config(chain.genesis()).ordererOrgs()).isNotEmpty();
    assertThat(format().orderingService(chain.genesis()).orElseThrow().orderers()).isNotEmpty();
    assertThat(transaction(chain.genesis()).lastUpdate()).isEmpty();
  }

  @Test
  public void updateHasTheNextConfiguration() {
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
  public void updateListsItsChannelAndItsSigners() {
    Chain chain = chain();
    SignedUpdate update = transaction(chain.update()).lastUpdate().orElseThrow();

    assertThat(update.channel()).isEqualTo(chain.channel());
    assertThat(update.signatures()).map(SignedData::signer).containsExactly(chain.administrator());
  }

  @Test
  @DisplayName("applying an update's changes produces the new configuration")
  public void changesOfAnUpdateLeadToItsElements() {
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
  public void groupOfEachMemberHasItsMspId() {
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
  public void otherBytesAreNotABlock() {
    Bytes text = Bytes.utf8("not a block");

    assertThat(format().summarize(Bytes.EMPTY)).isEmpty();
    assertThat(format().summarize(text)).isEmpty();
    assertThat(format().configTransaction(Bytes.EMPTY)).isEmpty();
    assertThat(format().configTransaction(text)).isEmpty();
    assertThatThrownBy(() -> format().configuration(text))
        .isInstanceOf(InvalidConfigException.class);
  }

  @Test
  @DisplayName("a corrupt block causes only InvalidConfigException")
  public void damagedBlockFailsOnlyAsAnInvalidConfiguration() {
    Bytes block = chain().update();
    for (int at = 0; at < block.length(); at += at < 200 ? 1 : block.length() / 200 + 1) {
      byte[] changed = block.toArray();
      changed[at] ^= 0x55;
      readDamaged(Bytes.wrap(changed));
      readDamaged(block.slice(0, at));
    }
  }

  private void readDamaged(Bytes block) {
    assertThat(format().summarize(block)).isEqualTo(format().summarize(block));
    Optional<ConfigTransaction> transaction = format().configTransaction(block);
    transaction.ifPresent(found -> assertThat(found.signature()).isNotNull());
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
