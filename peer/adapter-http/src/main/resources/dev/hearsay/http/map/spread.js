// SPDX-License-Identifier: Apache-2.0

import { newestBlock } from "./state.js";

const HOP_MILLIS = 450;
const MAX_MILLIS = 4000;
const keyOf = (block) => block && `${block.channel}/${block.number}`;

/**
 * Animates one block at a time as it travels from node to node. A real network is too fast to follow by eye, so each
 * hop is slowed down. Hops start in chronological order, each as soon as its sender has the block. If there was a pause
 * between two hops, the later hop waits for the earlier one to finish.
 */
export class Spread {
  block;
  /** Node ID -> the time at which the animation of the hop to that node ends. */
  #ends = new Map();
  #since = 0;
  /** When the animation of the last hop starts, and when that hop completed in the network. */
  #last = { begin: 0, millis: 0 };
  #jumped = false;

  /** Makes the next update switch to the newest block, because the user has moved to a different time. */
  jump() {
    this.#jumped = true;
  }

  /**
   * Picks up new arrivals. Switches to the newest block once all unpaused nodes have the current one, or after a few
   * seconds.
   *
   * @return whether another frame is needed even if no event arrives
   */
  update(state, channel, now, animated) {
    const current = state.blocks.get(keyOf(this.block));
    const newest = newestBlock(state, channel);
    const complete = current?.arrivals.size >= state.views.size - state.paused.size && !this.#movesAt(now - HOP_MILLIS);
    const recent = !this.#jumped && now - this.#since < MAX_MILLIS;
    const next = animated && current?.channel === channel && !complete && recent ? current : newest;
    if (!animated || keyOf(next) !== keyOf(this.block)) {
      this.#ends.clear();
      this.#since = now;
      this.#last = { begin: now, millis: Infinity };
    }
    this.block = next;
    this.#jumped = false;
    this.#takeOver(next?.arrivals ?? new Map(), now, animated);
    return this.#movesAt(now) || next !== newest;
  }

  /** Schedules new hops in chronological order, and discards hops that are now in the future. */
  #takeOver(arrivals, now, animated) {
    [...this.#ends.keys()].filter((node) => !arrivals.has(node)).forEach((node) => this.#ends.delete(node));
    const added = [...arrivals].filter(([node]) => !this.#ends.has(node));
    for (const [node, { from, millis }] of added.sort(([, a], [, b]) => a.millis - b.millis)) {
      const pause = millis - this.#last.millis > HOP_MILLIS ? HOP_MILLIS : 0;
      const begin = Math.max(now, this.#last.begin + pause, this.#ends.get(from) ?? now);
      this.#last = { begin, millis };
      this.#ends.set(node, animated ? begin + (from ? HOP_MILLIS : 0) : now);
    }
  }

  /** Returns the progress of the hop to a node, from 0 to 1. */
  progress(node, now) {
    const end = this.#ends.get(node);
    return end === undefined ? 0 : Math.min(1, Math.max(0, 1 - (end - now) / HOP_MILLIS));
  }

  #movesAt(now) {
    return [...this.#ends.values()].some((end) => end > now);
  }
}
