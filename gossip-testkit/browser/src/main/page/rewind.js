// SPDX-License-Identifier: Apache-2.0

/** The time between two positions of the slider while messages are on the map, and at other times. */
const FINE_MILLIS = 5;
const COARSE_MILLIS = 200;
const MAX_STOPS = 5000;

/**
 * The time slider. It is not linear: a block spreads in a tenth of a second, whereas a partition can take half a minute
 * to heal, so the slider gives more room to the times at which something happens.
 */
export class Rewind {
  #slider;
  #network;
  /** The time at each position of the slider except the last, which is always the end of the run. */
  #stops = [];

  /** @param onSeek called with the time that the user selects */
  constructor(slider, network, onSeek) {
    this.#slider = slider;
    this.#network = network;
    slider.oninput = () => onSeek(this.#stops[slider.valueAsNumber] ?? network.end);
  }

  /** Forgets the previous run. */
  reset() {
    this.#stops = [];
  }

  /** Extends the slider to the end of the run. */
  extend() {
    const { begin, end, messages } = this.#network;
    const distance = messages.visible.length > 0 ? FINE_MILLIS : COARSE_MILLIS;
    if (this.#stops.length === 0) {
      this.#stops.push(end);
    }
    for (let millis = this.#stops.at(-1) + distance; millis < end; millis += distance) {
      this.#stops.push(millis);
    }
    if (this.#stops.length > MAX_STOPS) {
      this.#stops = this.#stops.filter((_, i) => i % 2 === 0);
    }
    while (this.#stops[0] < begin) {
      this.#stops.shift();
    }
  }

  show(isMoving) {
    const { millis, isPast } = this.#network;
    this.#slider.max = Math.max(1, this.#stops.length);
    this.#slider.value = isPast ? this.#stops.findLastIndex((stop) => stop <= millis) : this.#slider.max;
    // A screen reader reads every new value of a focused slider.
    this.#slider.ariaValueText = isMoving ? "playing" : `${(millis / 1000).toFixed(3)} s`;
  }
}
