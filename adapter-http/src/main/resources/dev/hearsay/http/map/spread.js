// SPDX-License-Identifier: Apache-2.0

import { newestBlock } from "./state.js";

const HOP_MILLIS = 450;
const MAX_MILLIS = 4000;
const keyOf = (block) => block && `${block.channel}/${block.number}`;

/**
 * Follows one block at a time from node to node. A real network is quicker than the eye: so a hop takes its
 * time. Hops begin in the order of their times, each when its sender has the block. If there was a pause between
 * two of them, the later one waits until the other is over.
 */
export class Spread {
  block;
  /** ID -> when the hop to this node is over. */
  #ends = new Map();
  #since = 0;
  /** When the last hop begins in the picture, and when it was over in the network. */
  #last = { begin: 0, millis: 0 };
  #jumped = false;

  /** The next update goes on to the newest block, since another time is shown. */
  jump() {
    this.#jumped = true;
  }

  /**
   * Takes over the arrivals so far. Goes on to the newest block when all nodes have this one, or after some
   * seconds.
   *
   * @return whether there will be something new to see without any event
   */
  update(state, channel, now, animated) {
    const current = state.blocks.get(keyOf(this.block));
    const newest = newestBlock(state, channel);
    const complete = current?.arrivals.size >= state.views.size && !this.#movesAt(now - HOP_MILLIS);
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

  /** Plans the hops that are new, in the order of their times, and forgets those that are still to come. */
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

  /** How much of the hop to a node is done, from 0 to 1. */
  progress(node, now) {
    const end = this.#ends.get(node);
    return end === undefined ? 0 : Math.min(1, Math.max(0, 1 - (end - now) / HOP_MILLIS));
  }

  #movesAt(now) {
    return [...this.#ends.values()].some((end) => end > now);
  }
}
