// SPDX-License-Identifier: Apache-2.0

import { effectOf } from "./effects.js";
import { sentences, standstillOf } from "./outcomes.js";

/**
 * An outcome is shown no sooner than SHORTEST_MILLIS after the action, so that the user can read the first caption. The
 * page stops waiting for an outcome after LONGEST_MILLIS, and describes the network.
 */
const SHORTEST_MILLIS = 200;
const LONGEST_MILLIS = 120_000;

const SILENCE = { look: "", why: "", kinds: ["block"], topic: "block", isWaiting: false };

/** Returns a caption's words without its numbers. */
const sentenceOf = ({ look, why }) => `${look} ${why}`.replace(/\d+(\.\d+)?/g, "#");

/**
 * Provides the captions. During a scene, it also performs each step when it is due, unless a script has already
 * performed it. Outside a scene, it describes the most recent action.
 */
export class Guide {
  /** The scene that is playing at the end of the run, if any. */
  scene;
  /** The most recently completed scene. */
  finished;
  /** Whether the scene is playing with its own seed, settings and steps. */
  isOwnRun = false;
  /** The time at which the nodes became ready. */
  #begin;
  /** The step being described when no scene is active. */
  #told;
  #look = "";
  #why = "";
  /** Everything that has been said in this run, as a list of {millis, caption}. */
  #said = [];
  #network;

  constructor(network) {
    this.#network = network;
  }

  /** Starts a new run, with a scene if one is given. */
  begin(scene, isOwnRun = false) {
    this.leaveScene();
    this.scene = scene;
    this.isOwnRun = isOwnRun;
    this.#said = [];
  }

  leaveScene() {
    this.#look = this.#why = "";
    this.isOwnRun = false;
    this.scene = this.#begin = this.#told = undefined;
  }

  /**
   * The caption at the network's current time: {scene, look, why, kinds, topic, member, isWaiting}. See scenes.js for
   * the fields. isWaiting is set while an outcome is still pending, so that playback can speed up to reach it.
   */
  get caption() {
    const said = this.#said.findLast(({ millis }) => millis <= this.#network.millis);
    return said?.caption ?? { ...SILENCE, scene: this.scene };
  }

  /** The recorded times at which the caption's sentence has changed, and not only its numbers. */
  get turns() {
    return this.#said
      .filter(({ caption }, i) => i === 0 || sentenceOf(caption) !== sentenceOf(this.#said[i - 1].caption))
      .map(({ millis }) => Math.max(millis, this.#network.begin));
  }

  /** Performs any steps that are due and updates the caption. Returns true if the outcome has just been reached. */
  update() {
    const isOver = this.scene ? this.#playScene() : this.#tellEffect();
    const network = this.#network;
    const source = this.scene ?? (this.#told ? effectOf(this.#told.action) : {});
    const caption = {
      scene: this.scene,
      look: this.#look,
      why: this.#why,
      kinds: source.kinds?.(network) ?? SILENCE.kinds,
      topic: source.topic ?? SILENCE.topic,
      member: source.member?.(network, this.#told),
      isWaiting: !this.#why && Boolean(source.why),
    };
    const last = this.#said.at(-1)?.caption;
    if (!last || Object.keys(caption).some((key) => String(caption[key]) !== String(last[key]))) {
      this.#said.push({ millis: network.millis, caption });
    }
    while (this.#said[1]?.millis <= network.begin) {
      this.#said.shift();
    }
    return isOver;
  }

  /** Shows an outcome if there is one. If it is overdue, both captions say so, because no further step follows. */
  #conclude(outcome, since) {
    const network = this.#network;
    this.#why = outcome || "";
    if (!outcome && network.planned === 0 && network.millis - since >= LONGEST_MILLIS) {
      this.#look = "The expected outcome has not occurred.";
      this.#why = standstillOf(network, since);
    }
  }

  #playScene() {
    const network = this.#network;
    if (this.#why) {
      return false;
    }
    this.#begin ??= network.millis;
    for (let step = this.#next; this.#isDue(step); step = this.#next) {
      if (network.act(step.action, step.value(network))) {
        break;
      }
    }
    this.#look = this.scene.look(network);
    const waitingSince = Math.max(this.#begin, network.steps.at(-1)?.millis ?? 0);
    const outcome = !this.#next && this.scene.why(network, this.#begin);
    this.#conclude(sentences(outcome, this.isOwnRun && this.scene.lesson), waitingSince);
    if (this.#why) {
      this.finished = this.scene;
    }
    return this.#why !== "";
  }

  #isDue(step) {
    return step && this.#network.planned === 0 && step.isDue(this.#network);
  }

  /** The first step of the scene that has not been performed yet. */
  get #next() {
    let taken = 0;
    for (const { action } of this.#network.steps) {
      taken += Number(action === this.scene.steps[taken]?.action);
    }
    return this.scene.steps[taken];
  }

  /** Describes the most recent action, ignoring the network's initial settings. */
  #tellEffect() {
    const step = this.#network.steps.findLast(({ millis }) => millis > 0);
    if (step !== this.#told) {
      this.#told = step;
      this.#look = this.#why = "";
    }
    if (!step || this.#why) {
      return false;
    }
    this.#look = effectOf(step.action).look(this.#network, step);
    if (this.#network.millis - step.millis < SHORTEST_MILLIS) {
      return false;
    }
    const { why } = effectOf(step.action);
    if (why) {
      this.#conclude(why(this.#network, step), step.millis);
    }
    return this.#why !== "" && this.#network.planned === 0;
  }
}
