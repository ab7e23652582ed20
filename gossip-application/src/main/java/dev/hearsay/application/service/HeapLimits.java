// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.application.service;

import dev.hearsay.application.node.Input;
import dev.hearsay.application.node.Load;
import dev.hearsay.application.node.NodeSettings;
import dev.hearsay.application.node.ServiceSettings;
import dev.hearsay.application.node.TrustSettings;
import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.block.BlockSettings;
import dev.hearsay.domain.channel.ChannelSettings;
import dev.hearsay.domain.compression.BlockCompression;
import dev.hearsay.domain.connection.ConnectionSettings;
import dev.hearsay.domain.identity.CertStoreSettings;
import dev.hearsay.domain.identity.IdentitySettings;

/**
 * Divides the heap among a node's buffers (ADR 36), so that a node in a small container buffers
 * less instead of running out of memory. The protocol logic receives the limits as settings and
 * commands, and never reads the heap size itself. Together, the buffers get about 90% of the heap.
 *
 * <p>How a limit is shared depends on the data. For data that can be fetched again, such as stored
 * blocks, parts and StateInfos, the peer that uses the most memory gives way ({@code
 * MemoryBudget}). For data that another thread is using, such as unverified messages and unread
 * blocks, a peer or subscriber gets no more than remains free ({@code FairShares}, {@code
 * Subscribers}). For data that arrives only on request, such as a leader's unpublished blocks and
 * the offers in a pull, each channel gets an equal share, but at least one item ({@code
 * ChannelGossip}, {@code BlockMemory}). A batch for catch-up or backfill reserves half of the free
 * memory, and always has room for one block ({@code BatchMemory}).
 *
 * <p>The budget for parts holds two blocks of the maximum size, so a source with one block never
 * gives way to a faulty source. A block that is evicted anyway is fetched whole. To save memory, a
 * stored block references the message in which it arrived, and the node keeps only the channel name
 * and configuration version of each file in the channel directory.
 *
 * <table>
 *   <caption>Buffers</caption>
 *   <tr><th>Buffer<th>Share of the heap<th>Maximum<th>Behavior at the limit
 *   <tr><td>Recent blocks, kept for other peers <td>1/8 <td>64 MiB per channel; 1 MiB of committed
 *       blocks <td>The oldest blocks are evicted, and are then read from the block log
 *   <tr><td>Blocks being sent or received in parts <td>7/30 <td>233 MiB <td>The source's newest
 *       block is dropped ({@code overloaded}), or a block or part is not sent ({@code lane full})
 *   <tr><td>Announcements of blocks in parts <td>1/80 <td>12.5 MiB <td>Finished blocks are
 *       forgotten, and then the newest announcement is dropped ({@code overloaded})
 *   <tr><td>Blocks under verification, including their decompressed size <td>3/32 <td>96 MiB
 *       <td>New blocks are rejected ({@code overloaded})
 *   <tr><td>Messages under verification <td>3/256 <td>12 MiB <td>New messages are rejected
 *       ({@code overloaded})
 *   <tr><td>Blocks waiting for a ledger or subscriber <td>1/8 <td>64 MiB per subscription <td>A
 *       channel accepts only its next blocks ({@code subscriber full}); large blocks are held
 *   <tr><td>Other verified messages waiting for subscribers <td>1/64 <td>64 MiB per subscription
 *       <td>New messages are dropped ({@code subscriber full})
 *   <tr><td>Blocks that a leader has not published yet <td>1/128 <td>16 MiB per channel <td>The
 *       blocks are read from the block log later; without one, fetching pauses
 *   <tr><td>Catch-up and backfill batches <td>1/32 <td>16 MiB per batch <td>Fewer blocks are
 *       requested
 *   <tr><td>Published blocks above a gap <td>1/32 <td>None <td>Publishing waits, and fails once the channel reports the gap
 *   <tr><td>Block numbers offered by peers <td>1/320 <td>3 MiB <td>The remaining offers are left
 *       to a later pull round
 *   <tr><td>StateInfos <td>1/32 <td>64 MiB per channel <td>The largest channel removes a StateInfo,
 *       or does not verify it ({@code channel full})
 *   <tr><td>StateInfos of channels that the node has not joined <td>1/256 <td>16 MiB <td>New
 *       StateInfos are rejected ({@code channel full})
 *   <tr><td>Identities; identity messages <td>1/64 each <td>64 MiB each <td>The least recently
 *       used identities are removed
 *   <tr><td>Blocks in send queues <td>1/16 <td>64 MiB <td>New blocks are not sent ({@code lane
 *       full})
 *   <tr><td>Received messages that have not been handled <td>1/128 <td>64 MiB <td>The node reads
 *       more slowly
 *   <tr><td>Private data; blocks waiting for the private data store <td>1/16 each <td>32 MiB each
 *       <td>New data is rejected ({@code overloaded})
 *   <tr><td>All private data stores of an embedded node <td>1/16 <td>None <td>Files drop their
 *       caches. In memory, committed data is evicted, and then new data is rejected
 * </table>
 *
 * <p>Three queues have limits of their own, outside this budget: messages other than blocks in send
 * queues (1/128 of the heap or 8 MiB per peer and lane), unverified messages waiting for a
 * subscriber (1/8), and blocks that an application publishes without waiting (1/8). Outside the
 * heap, gRPC uses up to 1/16 of the heap size for receive windows (8 MiB per stream), and up to 1/4
 * (256 MiB) for incomplete responses with several blocks.
 *
 * @param heapBytes the maximum size of the heap
 */
@InternalApi
public record HeapLimits(long heapBytes) {

  /** Returns the limits for this process's heap. */
  public static HeapLimits ofThisProcess() {
    return new HeapLimits(Runtime.getRuntime().maxMemory());
  }

  /**
   * Returns the maximum total size of the blocks that the node keeps for other peers, across all
   * channels.
   */
  public long storedBlocks() {
    return heapBytes / 8;
  }

  /** Returns the maximum total size of the StateInfos in all joined channels. */
  public long stateInfos() {
    return heapBytes / 32;
  }

  /** Returns the maximum total size of the unread blocks in all subscriptions. */
  public long unreadBlocks() {
    return heapBytes / 8;
  }

  /** Returns the maximum total size of the distinct blocks and parts in all send queues. */
  public long unsentBlocks() {
    return heapBytes / 16;
  }

  /** Returns the maximum total size of the blocks that leaders have fetched but not published. */
  public long fetchedBlocks() {
    return heapBytes / 128;
  }

  /**
   * Returns the maximum total size of the catch-up and backfill batches, and of the published
   * blocks that wait for them.
   */
  public long batches() {
    return heapBytes / 32;
  }

  /**
   * Returns the maximum size of each of the two queues in front of the private data store, and the
   * memory for all stores of an embedded node.
   */
  public long privateData() {
    return heapBytes / 16;
  }

  /**
   * Returns the maximum block size, allowing for the several copies of a block that exist as it
   * passes through the node.
   *
   * @param configured the limit to use if the heap is large enough
   */
  public int largestBlock(int configured) {
    return atMost(10, configured);
  }

  /**
   * Returns the maximum size of a received message. A single message can contain several blocks.
   *
   * @param configured the limit to use if the heap is large enough
   */
  public int largestMessage(int configured) {
    return atMost(4, configured);
  }

  /** Returns the command that applies the limits that are not settings. */
  public Input.Command.LimitMemory asCommand() {
    return new Input.Command.LimitMemory(
        stateInfos(), unreadBlocks(), unsentBlocks(), largestMessage(BlockCompression.MAX_BYTES));
  }

  /** Returns the settings with their limits lowered as needed to fit the heap. */
  public NodeSettings applyTo(NodeSettings settings) {
    return settings
        .with(limited(settings.connections()))
        .with(limited(settings.trust()))
        .with(limited(settings.channels()))
        .with(limited(settings.service()));
  }

  /** Caps the per-peer send queues and the incoming data that has not been handled yet. */
  private ConnectionSettings limited(ConnectionSettings settings) {
    ConnectionSettings.Lanes lanes = settings.lanes();
    return settings
        .withLinks(
            settings
                .links()
                .with(links -> {
                  links.largeMessageBytes = atMost(64, links.largeMessageBytes);
                  links.readAheadBytes = atMost(128, links.readAheadBytes);
                }))
        .withLanes(
            new ConnectionSettings.Lanes(
                lanes.messages(), atMost(128, lanes.lightBytes()), atMost(32, lanes.blockBytes())));
  }

  /** Caps the stored identities and identity messages, but leaves room for one of each. */
  private TrustSettings limited(TrustSettings settings) {
    IdentitySettings identities = settings.identities();
    CertStoreSettings pull = settings.pull();
    return new TrustSettings(
        new IdentitySettings(
            identities.usageThreshold(),
            identities.maxIdentities(),
            identities.maxIdentityBytes(),
            Math.max(identities.maxIdentityBytes(), atMost(64, identities.maxTotalBytes()))),
        new CertStoreSettings(
            pull.pull(),
            pull.maxItems(),
            pull.maxItemBytes(),
            Math.max(pull.maxItemBytes(), atMost(64, pull.maxTotalBytes()))),
        settings.checks());
  }

  /** Caps the blocks, and the StateInfos of channels that the node has not joined. */
  private ChannelSettings limited(ChannelSettings settings) {
    return settings.with(limited -> {
      limited.blocks = limited(settings.blocks());
      limited.limits =
          settings
              .limits()
              .with(limits -> limits.maxUnknownBytes = atMost(256, limits.maxUnknownBytes));
    });
  }

  /** Caps the two limits from which the budgets for verification and for parts are derived. */
  private BlockSettings limited(BlockSettings settings) {
    BlockSettings.Checks checks = settings.checks();
    return settings.with(limited ->
        limited.checks =
            new BlockSettings.Checks(
                largestBlock(checks.maxBlockBytes()),
                checks.maxNumbers(),
                checks.maxCopies(),
                atMost(16, checks.maxBytes())));
  }

  /** Caps the backlogs of publishers and subscribers. */
  private ServiceSettings limited(ServiceSettings settings) {
    return settings.with(limited -> {
      limited.unpushed = limited(32, settings.unpushed());
      limited.unreadBlocks = limited(8, settings.unreadBlocks());
      limited.unreadMessages = limited(16, settings.unreadMessages());
    });
  }

  private Load limited(int part, Load load) {
    return new Load(load.items(), atMost(part, load.bytes()));
  }

  private long atMost(int part, long bytes) {
    return Math.min(bytes, Math.max(1, heapBytes / part));
  }

  private int atMost(int part, int bytes) {
    return (int) atMost(part, (long) bytes);
  }
}
