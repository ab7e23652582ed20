// SPDX-License-Identifier: Apache-2.0

import { keepInHistory, writeMode } from "./address.js";
import { setText } from "./panels.js";
import { SCENES } from "./scenes.js";

const $ = (id) => document.getElementById(id);

/** The presentation mode, in which each sentence of a scene is a slide. page.css decides what the mode shows. */
export class Presentation {
  #session;
  #change;
  /** The moves that wait for a scene to reach its conclusion, because its slides are unknown until then. */
  #deferred = [];

  /** @param change applies a function that changes the session, and shows the effect */
  constructor(session, change) {
    this.#session = session;
    this.#change = change;
    $("present").onclick = () => change(() => this.#enter());
    $("back").onclick = () => this.#move(() => this.#back());
    $("next").onclick = () => this.#move(() => this.#next());
    $("exit").onclick = () => change(() => this.turn(false));
    document.addEventListener("keydown", (event) => {
      const button = { PageUp: $("back"), PageDown: $("next") }[event.key];
      if (button && this.isOn && !(event.ctrlKey || event.altKey || event.metaKey)) {
        event.preventDefault();
        button.click();
      }
    });
  }

  get isOn() {
    return this.#session.waitsAtTurns;
  }

  /** Enters the mode at the start of the current scene, or of another scene if there is none, or leaves the mode. */
  turn(isOn) {
    const session = this.#session;
    this.#deferred = [];
    if (isOn) {
      session.guide.scene ? session.repeatScene() : session.beginScene(session.guide.finished ?? SCENES[0]);
    }
    if (isOn !== this.isOn) {
      session.waitsAtTurns = isOn;
      writeMode(isOn);
      document.body.classList.toggle("presenting", isOn);
      // The text alternative stays available to screen readers.
      $("description").classList.toggle("spoken", isOn);
      $("description").open = isOn;
      $(isOn ? "next" : "present").focus();
    }
  }

  /** A scene replaces the user's own run, so the browser's Back button has to lead to that run. */
  #enter() {
    if (!this.#session.guide.scene) {
      keepInHistory();
    }
    this.turn(true);
  }

  #move(move) {
    this.#deferred.push(move);
    this.#performDeferred();
  }

  #performDeferred() {
    while (this.#deferred.length > 0 && !this.#session.isConcluding) {
      this.#change(this.#deferred.shift());
    }
  }

  /** Plays to the next sentence. If the scene is already playing, skips the rest of the animation. */
  #next() {
    const { guide, player } = this.#session;
    if (guide.caption.why) {
      const next = this.#neighbor(1);
      if (next) {
        this.#session.beginScene(next);
      }
    } else if (!player.isPlaying) {
      player.play(true);
    } else if (!player.isHurrying) {
      player.skip();
    }
  }

  /** Returns to the previous sentence, which may be the conclusion of the previous scene. */
  #back() {
    const turn = this.#previousTurn;
    const previous = this.#neighbor(-1);
    if (turn) {
      this.#session.seek(turn);
    } else if (previous) {
      this.#session.concludeScene(previous);
    }
  }

  get #previousTurn() {
    const { guide, network } = this.#session;
    return guide.turns.findLast((millis) => millis < network.millis);
  }

  #neighbor(offset) {
    return SCENES[SCENES.indexOf(this.#session.guide.scene) + offset];
  }

  /** Marks a button that has nowhere to go. Unlike a disabled button, it keeps the focus. */
  show() {
    this.#performDeferred();
    const { guide, player } = this.#session;
    if (this.isOn) {
      setText($("slide"), player.isMoving ? "Playing" : guide.scene.title);
      $("back").ariaDisabled = !this.#previousTurn && !this.#neighbor(-1);
      $("next").ariaDisabled = Boolean(guide.caption.why) && !this.#neighbor(1);
    }
  }
}
