// SPDX-License-Identifier: Apache-2.0

import { effectOf } from "./effects.js";
import { SCENES } from "./scenes.js";

/**
 * An outcome is shown no sooner than SHORTEST_MILLIS after the action, so that the user can read the first caption. The
 * page stops waiting for an outcome after LONGEST_MILLIS.
 */
const SHORTEST_MILLIS = 200;
const LONGEST_MILLIS = 120_000;

/**
 * Provides the captions. During a scene, it also performs each step when it is due, unless a script has already
 * performed it. Outside a scene, it describes the most recent action.
 */
export class Guide {
  scene;
  look = "";
  why = "";
  /** The most recently completed scene. */
  finished;
  /** The time at which the nodes became ready. */
  #begin;
  /** The step being described when no scene is active. */
  #told;
  #network;

  constructor(network) {
    this.#network = network;
  }

  /** @param id the scene's ID. If the ID is unknown, no scene is active. */
  begin(id) {
    this.scene = SCENES.find((scene) => scene.id === id);
    this.look = this.why = "";
    this.#begin = this.#told = undefined;
  }

  /** The message kinds that are currently relevant. */
  get kinds() {
    const { kinds } = this.scene ?? effectOf(this.#told?.action);
    return kinds?.(this.#network) ?? ["block"];
  }

  /** Whether an outcome is still pending, so that playback should speed up to reach it. */
  get isWaiting() {
    return !this.why && (Boolean(this.scene) || this.#isEffectToCome);
  }

  get #isEffectToCome() {
    const { action, millis } = this.#told ?? {};
    return Boolean(action && effectOf(action).why) && this.#network.millis - millis < LONGEST_MILLIS;
  }

  /** Performs any steps that are due and updates the captions. Returns true if the outcome has just been reached. */
  update() {
    return this.scene ? this.#playScene() : this.#tellEffect();
  }

  #playScene() {
    if (this.why) {
      return false;
    }
    this.#begin ??= this.#network.millis;
    for (let step = this.#next; this.#isDue(step); step = this.#next) {
      this.#network.act(step.action, step.value(this.#network));
    }
    this.look = this.scene.look(this.#network);
    this.why = (!this.#next && this.scene.why(this.#network, this.#begin)) || "";
    if (this.why) {
      this.finished = this.scene;
    }
    return this.why !== "";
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
      this.look = this.why = "";
    }
    if (!step || this.why) {
      return false;
    }
    this.look = effectOf(step.action).look(this.#network, step);
    if (this.#network.millis - step.millis < SHORTEST_MILLIS) {
      return false;
    }
    this.why = effectOf(step.action).why?.(this.#network, step) ?? "";
    return this.why !== "" && this.#network.planned === 0;
  }
}
