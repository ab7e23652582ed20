// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.channel;

import dev.hearsay.domain.InternalApi;
import dev.hearsay.domain.config.ChannelConfig;
import dev.hearsay.domain.id.ChannelId;
import dev.hearsay.domain.message.SignedMessage;
import java.util.AbstractList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of a channel's state, taken after the node has processed an input. The same
 * instance is reused until something changes.
 */
public final class ChannelView {

  private final ChannelConfig config;
  private final boolean left;
  private final long ledgerHeight;
  private final long provenHeight;
  private final long pushedBlocks;
  private final @Nullable SignedMessage ownStateInfo;
  private final List<ChannelPeer> peers;

  ChannelView(
      ChannelConfig config,
      boolean left,
      long ledgerHeight,
      long provenHeight,
      long pushedBlocks,
      @Nullable SignedMessage ownStateInfo,
      List<ChannelPeer> peers) {
    this.config = config;
    this.left = left;
    this.ledgerHeight = ledgerHeight;
    this.provenHeight = provenHeight;
    this.pushedBlocks = pushedBlocks;
    this.ownStateInfo = ownStateInfo;
    this.peers = peers;
  }

  /** Returns the channel's ID. */
  public ChannelId channel() {
    return config.channel();
  }

  /** Returns the configuration that is in effect. */
  public ChannelConfig config() {
    return config;
  }

  /** Returns whether this node has left the channel and not rejoined it. */
  public boolean left() {
    return left;
  }

  /**
   * Returns the unsigned ledger height that the application last reported, or 1 if it has not
   * reported one.
   */
  public long ledgerHeight() {
    return ledgerHeight;
  }

  /**
   * Returns the unsigned height below which all blocks are known to exist, because this node has
   * verified or stored the last of them.
   */
  @InternalApi
  public long provenHeight() {
    return provenHeight;
  }

  /**
   * Returns the number of blocks that this node has received by push since it joined the channel.
   */
  public long pushedBlocks() {
    return pushedBlocks;
  }

  /**
   * Returns this node's newest signed StateInfo, which may lag behind {@link #ledgerHeight()}. The
   * result is briefly empty after joining.
   */
  public Optional<SignedMessage> ownStateInfo() {
    return Optional.ofNullable(ownStateInfo);
  }

  /** Returns the channel's peers, excluding this node. The list is empty after this node leaves. */
  public List<ChannelPeer> peers() {
    return peers;
  }

  /**
   * Returns a channel's position in views that are sorted by name, or a negative number if it is
   * absent.
   */
  @InternalApi
  public static int indexIn(List<ChannelView> sorted, ChannelId name) {
    return Collections.binarySearch(new Names(sorted), name);
  }

  /** The names of some views. Without {@link RandomAccess}, a search would take linear time. */
  private static final class Names extends AbstractList<ChannelId> implements RandomAccess {
    private final List<ChannelView> views;

    Names(List<ChannelView> views) {
      this.views = views;
    }

    @Override
    public ChannelId get(int index) {
      return views.get(index).channel();
    }

    @Override
    public int size() {
      return views.size();
    }
  }
}
