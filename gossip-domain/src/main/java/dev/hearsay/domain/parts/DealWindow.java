// SPDX-License-Identifier: Apache-2.0
package dev.hearsay.domain.parts;

import dev.hearsay.domain.time.Now;
import dev.hearsay.domain.time.SlowLink;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The deals that are in flight. A new block can start only if the window has room for it, and the
 * {@link WindowSizer} decides how large the window is.
 *
 * <p>A deal is in flight until half of the members have acknowledged its block, so a minority of
 * slow or dead members does not hold up the others. As in TCP, the acknowledgments of a later block
 * count for the blocks before it, whose own acknowledgments may have been lost.
 */
final class DealWindow {

  /**
   * The limit on blocks in flight. A member accepts more announcements than the window and the
   * queue hold together.
   */
  static final int MAX_BLOCKS = 128;

  /** Blocks in flight may fill half of a member's buffer. The rest is for blocks that are late. */
  private static final int WINDOWS_PER_BUFFER = 2;

  /** A deal is stuck if nothing has moved while a slow link could carry a quarter of its block. */
  private static final int STUCK_PERIODS_PER_BLOCK = 4;

  private final long maxBytes;
  private final WindowSizer sizer = new WindowSizer();
  private final Map<Deal, WindowSizer.Start> inFlight = new LinkedHashMap<>();

  /** The last time that any part was sent or any block was acknowledged. */
  private long progressNanos;

  /** Creates an empty window for members that can buffer {@code bufferBytes} of parts. */
  DealWindow(long bufferBytes) {
    this.maxBytes = bufferBytes / WINDOWS_PER_BUFFER;
  }

  /** An empty window has room for a block of any size. */
  boolean hasRoomFor(int size, Now now) {
    long bytes = size + Deal.bytesOf(inFlight.keySet());
    return inFlight.isEmpty()
        || (size() < MAX_BLOCKS && bytes <= maxBytes && sizer.allows(size() + 1, bytes, now));
  }

  void add(Deal deal, Now now) {
    long bytes = deal.layout().size() + Deal.bytesOf(inFlight.keySet());
    inFlight.put(deal, sizer.start(size() + 1, bytes, now));
    recordProgress(now);
  }

  /** Records that a part was sent or a block was acknowledged. */
  void recordProgress(Now now) {
    progressNanos = now.elapsedNanos();
  }

  /**
   * Takes a deal out of the window if it is delivered or stuck. If most members never answer, the
   * window thus advances anyway, and the remaining members still receive blocks.
   *
   * @param deliveredTurn the turn of the newest block that half of the members have acknowledged
   */
  void slidePast(Deal deal, long deliveredTurn, Now now) {
    WindowSizer.Start start = inFlight.get(deal);
    if (start != null && deal.turn() <= deliveredTurn) {
      sizer.delivered(start, deal.layout().size(), now);
      remove(deal);
    } else if (isStuck(deal.layout(), now)) {
      remove(deal);
    }
  }

  private boolean isStuck(Layout layout, Now now) {
    Duration sending = SlowLink.timeFor(layout.size() / STUCK_PERIODS_PER_BLOCK);
    return now.hasPassed(layout.longestGap().plus(sending), progressNanos);
  }

  void remove(Deal deal) {
    inFlight.remove(deal);
  }

  boolean contains(Deal deal) {
    return inFlight.containsKey(deal);
  }

  /** Returns the deals in flight, starting with the oldest. */
  Stream<Deal> deals() {
    return inFlight.keySet().stream();
  }

  int size() {
    return inFlight.size();
  }

  /** Returns the time to send a block at the measured speed of the links. */
  Duration timeFor(int size) {
    return sizer.timeFor(size);
  }
}
