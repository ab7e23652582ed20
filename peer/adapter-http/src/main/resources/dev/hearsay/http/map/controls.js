// SPDX-License-Identifier: Apache-2.0

import { byName } from "./layout.js";
import { setText } from "./panels.js";
import { nameOf } from "./state.js";

const MAX_ROWS = 5;
const MAX_FRAME_MILLIS = 500;
const $ = (id) => document.getElementById(id);
const words = (name) => name.toLowerCase().replaceAll("_", " ");
const seconds = (millis) => `${(millis / 1000).toFixed(2)} s`;
const periodText = ({ name, millis, until }) => `${words(name)}, ${seconds(millis)} to ${seconds(until)}`;

/** Plays a simulation forward or backward, at any speed and from any point in time. */
export class Controls {
  at = 0;
  #timeline;
  #end;
  #onSeek;
  /** 1 for forward, -1 for backward, or 0 when paused. */
  #direction = 0;
  #lastFrame;

  /** @param onSeek called when the user changes the time or the direction */
  constructor(timeline, end, onSeek) {
    this.#timeline = timeline;
    this.#end = end;
    this.#onSeek = onSeek;
    $("timeline").hidden = false;
    $("time").max = end;
    this.#showFaults();
    this.#listFaults();
    $("time").oninput = () => this.#seek($("time").valueAsNumber);
    $("forwards").onclick = () => this.play(this.#direction === 1 ? 0 : 1);
    $("backwards").onclick = () => this.play(this.#direction === -1 ? 0 : -1);
    $("next").onclick = () => this.#step(true);
    $("previous").onclick = () => this.#step(false);
    document.onkeydown = (event) => {
      if (event.key === " " && (event.target === document.body || event.target === $("time"))) {
        event.preventDefault();
        this.play(this.#direction === 0 ? 1 : 0);
      }
    };
  }

  get playing() {
    return this.#direction !== 0;
  }

  get backwards() {
    return this.#direction === -1;
  }

  /** Seeks to the given time and pauses. */
  waitAt(millis) {
    this.#direction = 0;
    this.#seek(Math.min(this.#end, millis));
  }

  play(direction) {
    const atItsEnd = this.at === (direction === 1 ? this.#end : 0);
    if (direction !== 0 && atItsEnd) {
      this.at = direction === 1 ? 0 : this.#end;
    }
    this.#direction = direction;
    this.#lastFrame = undefined;
    this.#onSeek();
  }

  /** Advances by the time since the last frame. The step is capped, because a long gap means the page was hidden. */
  advance(now) {
    const sinceLastFrame = Math.min(now - (this.#lastFrame ?? now), MAX_FRAME_MILLIS);
    const passed = sinceLastFrame * this.#direction * Number($("speed").value);
    this.#lastFrame = now;
    this.at = Math.max(0, Math.min(this.#end, this.at + passed));
    if (passed !== 0 && (this.at === 0 || this.at === this.#end)) {
      this.#direction = 0;
    }
  }

  /** Shows the current time and the faults that are active. */
  show(state) {
    $("time").value = this.at;
    // A screen reader reads every new value of a focused slider.
    $("time").ariaValueText = this.playing ? "playing" : seconds(this.at);
    setText($("clock"), `${seconds(this.at)} of ${seconds(this.#end)}`);
    setText($("forwards"), this.#direction === 1 ? "Pause" : "Play");
    setText($("backwards"), this.#direction === -1 ? "Pause" : "Back");
    const faults = this.#timeline.faultsAt(this.at).map((fault) => describe(fault, state));
    setText($("current-faults"), faults.join("; "));
  }

  #seek(millis) {
    this.at = millis;
    this.#onSeek();
  }

  #step(forwards) {
    this.#direction = 0;
    this.#seek(this.#timeline.neighbour(this.at, forwards) ?? (forwards ? this.#end : 0));
  }

  /** Draws a bar for each fault in the first row that has room for it, or in the last row if none does. */
  #showFaults() {
    const rows = [];
    const bars = this.#timeline.faults.map((fault) => {
      const { millis, until } = fault;
      const free = rows.findIndex((end) => end <= millis);
      const row = free < 0 ? Math.min(rows.length, MAX_ROWS - 1) : free;
      rows[row] = Math.max(until, rows[row] ?? 0);
      const bar = document.createElement("div");
      bar.title = periodText(fault);
      bar.style.left = `${(100 * millis) / this.#end}%`;
      bar.style.width = `${(100 * (Math.min(until, this.#end) - millis)) / this.#end}%`;
      bar.style.top = `${row * 7}px`;
      return bar;
    });
    $("faults").replaceChildren(...bars);
    $("faults").style.height = `${rows.length * 7}px`;
  }

  /** Lists what the bars show. */
  #listFaults() {
    const { faults } = this.#timeline;
    const itemOf = (fault) => Object.assign(document.createElement("li"), { textContent: periodText(fault) });
    $("all-faults").lastElementChild.replaceChildren(...faults.map(itemOf));
    $("all-faults").hidden = faults.length === 0;
  }
}

function describe({ name, until, nodes = [] }, state) {
  const names = nodes.map((id) => nameOf(state, id)).sort(byName);
  return `${words(name)}${nodes.length > 0 ? " of " : ""}${names.join(", ")} until ${seconds(until)}`;
}
