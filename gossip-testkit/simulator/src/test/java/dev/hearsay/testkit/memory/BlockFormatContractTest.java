// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.testkit.memory;

import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.config.ConfigElements;
import dev.hearsay.domain.config.InvalidConfigException;
import dev.hearsay.domain.config.OrderingService;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.port.BlockFormat;
import dev.hearsay.domain.port.MessageCryptoService.SignedData;
import dev.hearsay.testkit.contracts.BlockFormatContract;
import dev.hearsay.testkit.crypto.KeylessBlockFormat;
import dev.hearsay.testkit.crypto.KeylessChain;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link BlockFormatContract} finds each planted bug, and names the rule that the bug breaks. */
@Tag("slow")
class BlockFormatContractTest {

  /** A bug and the contract test that finds it. */
  enum Bug {
    READS_SIGNED_NUMBERS("summaryHasTheNumberAndTheLastConfiguration"),
    CONFUSES_THE_LAST_CONFIGURATION("summaryHasTheNumberAndTheLastConfiguration"),
    THROWS_FOR_A_DAMAGED_SUMMARY("damagedBlockFailsOnlyAsAnInvalidConfiguration"),
    TREATS_OTHER_BYTES_AS_AN_ORDINARY_BLOCK("otherBytesAreNotABlock"),
    FINDS_ORDERERS_ONLY_IN_THE_GENESIS_BLOCK("updateHasTheChannelAndTheOrderers"),
    USES_THE_BLOCK_NUMBER_AS_THE_SEQUENCE("configSequenceMatchesTheConfiguration"),
    THROWS_FOR_A_DAMAGED_SEQUENCE("damagedBlockFailsOnlyAsAnInvalidConfiguration"),
    THROWS_FOR_THE_CHANNEL_OF_A_DAMAGED_TRANSACTION(
        "damagedBlockFailsOnlyAsAnInvalidConfiguration"),
    DROPS_THE_SIGNATURES_OF_AN_UPDATE("updateListsItsChannelAndItsSigners"),
    OMITS_THE_UPDATE_FROM_THE_SIGNED_DATA("signedDataChangesWithTheUpdate"),
    IGNORES_THE_OFFSET_OF_A_VIEW("viewOfALargerArrayIsRead"),
    REUSES_ITS_TRANSACTION("transactionKeepsItsOwnBlock"),
    IS_CONFINED_TO_ONE_THREAD("manyThreadsMayUseOneFormat");

    private final String test;

    Bug(String test) {
      this.test = test;
    }
  }

  @ParameterizedTest
  @EnumSource
  void contractFindsTheBug(Bug bug) {
    BrokenRule.assertReported(Contract.class, bug, bug.test);
  }

  @Test
  void sameTestsPassWithoutABug() {
    PlantedBug.assertPassesWithoutABug(
        Contract.class, Stream.of(Bug.values()).map(bug -> bug.test));
  }

  static class Contract extends BlockFormatContract {
    @RegisterExtension final PlantedBug planted = new PlantedBug();

    @Override
    protected BlockFormat format() {
      return new BuggyFormat(planted.get(Bug.class));
    }

    @Override
    protected Chain chain() {
      return KeylessChain.create(UPDATE_NUMBER, ORDINARY_NUMBER);
    }
  }

  private static final class BuggyFormat implements BlockFormat {
    private final @Nullable Bug bug;
    private final BlockFormat correct = new KeylessBlockFormat();
    private final Runnable confinement = Damage.confinedToThisThread();
    private Bytes lastBlock = Bytes.EMPTY;

    BuggyFormat(@Nullable Bug bug) {
      this.bug = bug;
    }

    @Override
    public Optional<BlockSummary> summarize(Bytes block) {
      Optional<BlockSummary> summary = correct.summarize(block);
      return switch (bug) {
        case READS_SIGNED_NUMBERS -> summary.filter(read -> read.number() >= 0);
        case CONFUSES_THE_LAST_CONFIGURATION ->
            summary.map(read ->
                new BlockSummary(
                    read.channel(), read.number(), 1, read.signatures(), read.number()));
        case THROWS_FOR_A_DAMAGED_SUMMARY -> Optional.of(summary.orElseThrow());
        case IGNORES_THE_OFFSET_OF_A_VIEW -> correct.summarize(Damage.withoutOffset(block));
        case IS_CONFINED_TO_ONE_THREAD -> {
          confinement.run();
          yield summary;
        }
        case null, default -> summary;
      };
    }

    @Override
    public Optional<ChannelConfig> configuration(Bytes block) {
      return bug == Bug.TREATS_OTHER_BYTES_AS_AN_ORDINARY_BLOCK && summarize(block).isEmpty()
          ? Optional.empty()
          : correct.configuration(block);
    }

    @Override
    public Optional<OrderingService> orderingService(Bytes block) {
      return correct
          .orderingService(block)
          .filter(found ->
              bug != Bug.FINDS_ORDERERS_ONLY_IN_THE_GENESIS_BLOCK
                  || summarize(block).orElseThrow().number() == 0);
    }

    @Override
    public Optional<Long> configSequence(Bytes block) {
      return switch (bug) {
        case USES_THE_BLOCK_NUMBER_AS_THE_SEQUENCE ->
            correct.configSequence(block).flatMap(_ -> summarize(block)).map(BlockSummary::number);
        case THROWS_FOR_A_DAMAGED_SEQUENCE -> configuration(block).map(ChannelConfig::sequence);
        case null, default -> correct.configSequence(block);
      };
    }

    @Override
    public Optional<ConfigTransaction> configTransaction(Bytes block) {
      lastBlock = block;
      return correct.configTransaction(block).map(BuggyTransaction::new);
    }

    @Override
    public Optional<Long> numberOf(Bytes header) {
      return summarize(header).map(BlockSummary::number);
    }

    private final class BuggyTransaction implements ConfigTransaction {
      private final ConfigTransaction own;

      BuggyTransaction(ConfigTransaction own) {
        this.own = own;
      }

      private ConfigTransaction body() {
        return bug == Bug.REUSES_ITS_TRANSACTION
            ? correct.configTransaction(lastBlock).orElseThrow()
            : own;
      }

      @Override
      public ChannelId channel() {
        if (bug == Bug.THROWS_FOR_THE_CHANNEL_OF_A_DAMAGED_TRANSACTION
            && !own.channel().equals(KeylessChain.CHANNEL)) {
          throw new InvalidConfigException("unknown channel");
        }
        return own.channel();
      }

      @Override
      public Optional<SignedData> signature() {
        return own.signature();
      }

      @Override
      public long sequence() {
        return body().sequence();
      }

      @Override
      public ConfigElements elements() {
        return body().elements();
      }

      @Override
      public Optional<SignedUpdate> lastUpdate() {
        return body()
            .lastUpdate()
            .map(update ->
                new SignedUpdate(
                    update.channel(), update.readSet(), update.writeSet(), signaturesOf(update)));
      }

      private List<SignedData> signaturesOf(SignedUpdate update) {
        return switch (bug) {
          case DROPS_THE_SIGNATURES_OF_AN_UPDATE -> List.of();
          case OMITS_THE_UPDATE_FROM_THE_SIGNED_DATA ->
              update.signatures().stream()
                  .map(each ->
                      new SignedData(each.signer(), each.signer().serialized(), each.signature()))
                  .toList();
          case null, default -> update.signatures();
        };
      }

      @Override
      public String mspId(String group) {
        return body().mspId(group);
      }
    }
  }
}
