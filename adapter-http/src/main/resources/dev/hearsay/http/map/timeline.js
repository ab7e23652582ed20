// SPDX-License-Identifier: Apache-2.0

import { apply, copyOf } from "./state.js";

/** The states that are kept: one of 100 nodes takes about half a megabyte. */
const MAX_CHECKPOINTS = 40;
const MIN_DISTANCE = 1000;

/** The events of a simulation, and the state at any time of it. */
export class Timeline {
  #events;
  #checkpoints;
  #distance;
  /** How many events are applied to the current state. */
  #applied = 0;
  /** How many events were applied to reach the states so far. */
  work = 0;

  /** @param begin the state before the first event */
  constructor(begin, events) {
    this.#events = events.filter((event) => event.type !== "fault");
    this.faults = events.filter((event) => event.type === "fault");
    this.#distance = Math.max(MIN_DISTANCE, Math.ceil(this.#events.length / MAX_CHECKPOINTS));
    this.#checkpoints = [copyOf(begin)];
    this.state = copyOf(begin);
  }

  /** Sets and returns the state after all events until this time. */
  seek(millis) {
    const target = this.#countUntil(millis);
    const checkpoint = Math.min(Math.floor(target / this.#distance), this.#checkpoints.length - 1);
    if (target < this.#applied || checkpoint * this.#distance > this.#applied) {
      this.state = copyOf(this.#checkpoints[checkpoint]);
      this.#applied = checkpoint * this.#distance;
    }
    while (this.#applied < target) {
      apply(this.state, this.#events[this.#applied++]);
      this.work++;
      if (this.#applied === this.#checkpoints.length * this.#distance) {
        this.#checkpoints.push(copyOf(this.state));
      }
    }
    return this.state;
  }

  /** The time of the next event after this time, or of the last one before it; undefined if there is none. */
  neighbour(millis, forwards) {
    return forwards
      ? this.#events[this.#countUntil(millis)]?.millis
      : this.#events[this.#countUntil(millis - 1) - 1]?.millis;
  }

  faultsAt(millis) {
    return this.faults.filter((fault) => fault.millis <= millis && millis < fault.until);
  }

  /** The number of events at or before this time. */
  #countUntil(millis) {
    let low = 0;
    let high = this.#events.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#events[middle].millis <= millis) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
