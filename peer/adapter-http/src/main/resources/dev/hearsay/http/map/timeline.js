// SPDX-License-Identifier: Apache-2.0

import { apply, copyOf } from "./state.js";

/** The maximum number of saved states. A state with 100 nodes takes about half a megabyte. */
const MAX_CHECKPOINTS = 40;
const MIN_DISTANCE = 1000;

/** Holds the events of a simulation and computes the state at any point in time. */
export class Timeline {
  #events;
  #checkpoints;
  #distance;
  /** The number of events that the current state reflects. */
  #applied = 0;
  /** The total number of events applied by all seeks so far. */
  work = 0;
  /** The earliest time whose state is known. */
  begin = 0;

  /**
   * @param begin the state before the first event
   * @param minDistance the minimum number of events between two saved states
   */
  constructor(begin, events, minDistance = MIN_DISTANCE) {
    this.#events = events.filter((event) => event.type !== "fault");
    this.faults = events.filter((event) => event.type === "fault");
    this.#distance = Math.max(minDistance, Math.ceil(this.#events.length / MAX_CHECKPOINTS));
    this.#checkpoints = [copyOf(begin)];
    this.state = copyOf(begin);
  }

  /**
   * Adds events that are no earlier than the existing ones. To bound its size, the timeline then forgets its oldest
   * events, and cannot seek to a time before `begin`.
   */
  append(events) {
    events.forEach((event) => this.#events.push(event));
    while (this.#checkpoints.length > MAX_CHECKPOINTS && this.#applied >= this.#distance) {
      this.begin = this.#events.splice(0, this.#distance).at(-1).millis;
      this.#checkpoints.shift();
      this.#applied -= this.#distance;
    }
  }

  /** Moves to the state after all events up to and including the given time, and returns that state. */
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

  /** Returns the time of the next or previous event relative to the given time, or undefined if there is none. */
  neighbour(millis, forwards) {
    return forwards
      ? this.#events[this.#countUntil(millis)]?.millis
      : this.#events[this.#countUntil(millis - 1) - 1]?.millis;
  }

  faultsAt(millis) {
    return this.faults.filter((fault) => fault.millis <= millis && millis < fault.until);
  }

  /** Returns the number of events at or before the given time. */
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
