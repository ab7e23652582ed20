// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.testkit.lab.simulate;

import dev.hearsay.cli.support.BlockSizeOption;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.testkit.scenario.ScenarioSettings.Blocks;
import dev.hearsay.testkit.scenario.ScenarioSettings.Links;
import dev.hearsay.testkit.scenario.ScenarioSettings.Size;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options for a simulation's blocks: their number, size and rate, and the number of publishers.
 */
final class BlockOptions {
  private static final int MAX_BLOCKS = 100_000;
  private static final long MAX_BLOCK_BYTES = 256L << 20;
  private static final int MAX_LOAD_PERCENT = 1_000;
  private static final Pattern PERCENT = Pattern.compile("(\\d{1,4})%");

  @Option(
      names = "--blocks",
      paramLabel = "N",
      description =
          "number of blocks per channel, published at regular intervals (default:"
              + " ${DEFAULT-VALUE})")
  private int blocks = 50;

  @Mixin private BlockSizeOption blockSize = new BlockSizeOption();

  @Option(
      names = "--transactions",
      description =
          "rounds --block-size up to whole transactions, which compress like real ones (default:"
              + " incompressible blocks)")
  private boolean transactions;

  @Option(
      names = "--small-blocks",
      paramLabel = "PERCENT",
      description =
          "percentage of blocks, chosen at random, that are 1 KiB instead of --block-size (default:"
              + " none)")
  private String smallBlocks = "0%";

  @Option(
      names = "--load",
      paramLabel = "PERCENT",
      description =
          "publishes the blocks as a stream at this percentage of --uplink, such as 80%% or 150%%"
              + " (default: individual blocks with pauses between them)")
  private @Nullable String load;

  @Option(
      names = "--publishers",
      paramLabel = "N",
      description =
          "number of members in each organization that publish each block, as if they had all"
              + " received it from the orderers (default: ${DEFAULT-VALUE})")
  private int publishers = 1;

  @Option(
      names = "--warmup-blocks",
      paramLabel = "N",
      description =
          "number of initial blocks to exclude from the latency and copy statistics (default:"
              + " ${DEFAULT-VALUE})")
  private int warmupBlocks;

  /**
   * Checks that the number and total size of the blocks are within the simulator's limits.
   *
   * @throws IllegalArgumentException with a one-line message that identifies the option
   */
  void checkLimits() {
    UsageCheck.require(blocks <= MAX_BLOCKS, "--blocks " + blocks + " is more than " + MAX_BLOCKS);
    UsageCheck.require(
        (long) blocks * blockSize.bytes() <= MAX_BLOCK_BYTES,
        "--blocks %s --block-size %s: more than %s MiB in total"
            .formatted(blocks, blockSize.bytes(), MAX_BLOCK_BYTES >> 20));
  }

  /**
   * Returns the block settings for a network with the given size and links.
   *
   * @throws IllegalArgumentException with a one-line message that identifies the invalid option
   */
  Blocks blocks(Size size, Links links) {
    UsageCheck.require(
        blocks >= 0 && blockSize.bytes() >= 0,
        "--blocks %s --block-size %s: neither can be negative"
            .formatted(blocks, blockSize.bytes()));
    UsageCheck.requireRange(
        "--publishers", publishers, 1, size.nodes() / size.orgs() - size.late());
    UsageCheck.requireRange("--warmup-blocks", warmupBlocks, 0, blocks);
    UsageCheck.require(
        load == null || links.areLimited(),
        "--load is a percentage of the uplink; specify one, such as --uplink 20");
    return new Blocks(
        blocks,
        blockSize.bytes(),
        publishers,
        warmupBlocks,
        percent("--small-blocks", smallBlocks, 0, 100),
        load == null ? 0 : percent("--load", load, 1, MAX_LOAD_PERCENT),
        transactions && blockSize.bytes() > 0);
  }

  private static int percent(String option, String text, int least, int most) {
    Matcher matcher = PERCENT.matcher(text);
    int percent = matcher.matches() ? Integer.parseInt(matcher.group(1)) : -1;
    UsageCheck.require(
        percent >= least && percent <= most,
        "%s %s is not a whole percentage from %s%% to %s%%, such as 50%%"
            .formatted(option, text, least, most));
    return percent;
  }
}
