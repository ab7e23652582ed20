// SPDX-License-Identifier: Apache-2.0

package dev.hearsay.cli.client;

import dev.hearsay.application.base.Closer;
import dev.hearsay.cli.generate.BlockFiles;
import dev.hearsay.cli.support.BaseCommand;
import dev.hearsay.cli.support.BlockSizeOption;
import dev.hearsay.cli.support.DurationConverter;
import dev.hearsay.cli.support.ExitCodes;
import dev.hearsay.cli.support.Quantity;
import dev.hearsay.cli.support.UsageCheck;
import dev.hearsay.domain.id.Bytes;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.id.Endpoint;
import dev.hearsay.peer.admin.LedgerInfo;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code hearsay publish} command, which stands in for an ordering service during development.
 * It creates a chain of blocks signed with an orderer's key and sends them to running nodes, which
 * publish them within their organizations.
 *
 * <p>Several instances of the command may run concurrently. The node whose address sorts first acts
 * as the arbiter: it accepts only one block for each block number. If an instance's block is
 * rejected, that instance continues the chain from the block that was accepted.
 *
 * <p>The nodes may restart while the command runs. The command waits for the arbiter, because
 * switching to another node could fork the chain. Blocks for the other nodes are queued.
 */
@Command(
    name = "publish",
    description =
        "Creates blocks signed by an orderer and publishes them through running nodes. For"
            + " development.")
public final class PublishCommand extends BaseCommand {
  private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(20);

  @Option(names = "--channel", paramLabel = "NAME", required = true, description = "the channel")
  private String channel = "";

  @Option(
      names = "--orderer",
      paramLabel = "[MSPID=]DIR",
      required = true,
      description =
          "the directory of the signing orderer, or of its organization as in hearsay channel"
              + " create, in which case the first orderer signs")
  private String orderer = "";

  @Option(
      names = "--blocks",
      paramLabel = "N",
      defaultValue = "1",
      description = "number of blocks (default: ${DEFAULT-VALUE})")
  private int blocks = 1;

  @Mixin private BlockSizeOption blockSize = new BlockSizeOption();

  @Option(
      names = "--rate",
      paramLabel = "PER_SECOND",
      description = "blocks per second (default: as many as the nodes accept)")
  private double rate = Workload.MAX_PER_SECOND;

  @Option(
      names = "--admin",
      paramLabel = "HOST:PORT",
      defaultValue = AdminOptions.DEFAULT_ADDRESS,
      description =
          "the hearsay.adminAddress of a publishing node; repeatable: specify one node per"
              + " organization, because blocks are sent only within an organization (default:"
              + " ${DEFAULT-VALUE})")
  private List<String> nodes = List.of();

  @Option(
      names = "--reconnect-timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      defaultValue = "2m",
      description =
          "how long to wait for a node that stops responding, for example during a restart"
              + " (default: ${DEFAULT-VALUE})")
  private Duration reconnectTimeout = Duration.ZERO;

  @ArgGroup(exclusive = false)
  private @Nullable TlsOptions tls;

  private final BlockFiles files;

  /** Creates the command. */
  public PublishCommand(BlockFiles files) {
    this.files = files;
  }

  @Override
  public Integer call() throws InterruptedException {
    Workload workload =
        UsageCheck.get(commandLine(), () -> new Workload(blocks, blockSize.bytes(), rate));
    ChannelId name = ChannelId.of(channel);
    if (!name.isWellFormed()) {
      throw usageError("--channel: '" + channel + "' is not a valid channel name");
    }
    try (Closer closer = new Closer()) {
      PrintWriter err = stderr();
      List<PublishTarget> targets =
          nodes.stream()
              .map(address -> AdminOptions.parse("--admin", address, commandLine()))
              .sorted(Comparator.comparing(Endpoint::text))
              .map(node ->
                  new PublishTarget(
                      node, TlsOptions.connect(node, tls), name, reconnectTimeout, err))
              .map(closer::register)
              .toList();
      publish(name, workload, targets);
      return ExitCodes.SUCCESS;
    }
  }

  private void publish(ChannelId name, Workload workload, List<PublishTarget> targets)
      throws InterruptedException {
    BlockFiles.Signer signer = files.signer(name, orderer);
    for (PublishTarget target : targets) {
      target.check();
    }
    Chain chain = new Chain(signer, commonLedger(targets));
    long begin = System.nanoTime();
    for (int i = 0; i < workload.blocks(); i++) {
      Thread.sleep(Duration.ofNanos(begin + workload.dueNanos(i) - System.nanoTime()));
      Bytes block = chain.publishNext(workload.blockBytes(), targets.getFirst());
      for (PublishTarget target : targets.subList(1, targets.size())) {
        target.publishLater(block);
      }
    }
    for (PublishTarget target : targets) {
      target.flush();
    }
    stdout()
        .printf(
            "%s: %s published, next block number %s%n",
            name, Quantity.of(workload.blocks(), "block"), Long.toUnsignedString(chain.height));
  }

  /** The end of the chain that this command continues. */
  private static final class Chain {
    private final BlockFiles.Signer signer;
    private IntFunction<Bytes> blocks;
    private long height;

    Chain(BlockFiles.Signer signer, LedgerInfo ledger) {
      this.signer = signer;
      this.blocks = signer.after(ledger);
      this.height = ledger.height();
    }

    /**
     * Publishes the next block through the arbiter. If another publisher gets there first, the
     * block is recreated on top of that publisher's block.
     */
    Bytes publishNext(int payloadBytes, PublishTarget arbiter) throws InterruptedException {
      for (long attempt = 0; ; attempt++) {
        Bytes block = blocks.apply(payloadBytes);
        try {
          arbiter.publish(block);
          height++;
          return block;
        } catch (AdminException.Overtaken overtaken) {
          if (attempt == SYNC_TIMEOUT.dividedBy(RETRY_INTERVAL)) {
            throw overtaken;
          }
          Thread.sleep(RETRY_INTERVAL);
          LedgerInfo ledger = arbiter.ledger();
          blocks = signer.after(ledger);
          height = ledger.height();
        }
      }
    }
  }

  /** Waits until all nodes have the same last block and no peer reports a newer one. */
  private static LedgerInfo commonLedger(List<PublishTarget> targets) throws InterruptedException {
    long deadline = System.nanoTime() + SYNC_TIMEOUT.toNanos();
    while (true) {
      List<LedgerInfo> ledgers = new ArrayList<>();
      for (PublishTarget target : targets) {
        ledgers.add(target.ledger());
      }
      LedgerInfo first = ledgers.getFirst();
      if (ledgers.stream().allMatch(each -> each.hasSameEnd(first) && !each.isBehind())) {
        return first;
      }
      if (System.nanoTime() > deadline) {
        throw new AdminException(
            "the nodes do not have the same last block, or are behind their peers: heights %s; publish through nodes that have all blocks"
                .formatted(
                    ledgers.stream().map(each -> Long.toUnsignedString(each.height())).toList()));
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }
}
