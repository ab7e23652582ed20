// SPDX-License-Identifier: Apache-2.0

import { curveOfBlock } from "./drawing.js";
import { allHave } from "./facts.js";
import { Guide } from "./guide.js";
import { Network, scriptOf, stepsOf } from "./network.js";
import { outlookAfter, outlookOf } from "./outlook.js";
import { Player } from "./player.js";

/** The time by which all nodes have discovered each other. */
export const READY_MILLIS = 3000;

/** Changing these settings starts or restarts nodes, which then need time to discover each other. */
const RESTARTING = ["nodes", "orgs", "hidden", "heartbeat", "timeout", "strategy", "fanout"];
const RESTART_MILLIS = 2000;

/** In a scene, these settings set in when the nodes are ready, because they would hinder discovery. */
const LATE = ["loss", "delay"];
const isLateSetting = ({ millis, action }) => millis === READY_MILLIS && LATE.includes(action);

/** These settings carry over from one scene to the next. */
const SIZES = ["nodes", "orgs", "hidden"];

/** Playback of a script starts this long before its first step. */
const BEFORE_STEP_MILLIS = 200;

/** Decides which run the page shows, and applies the user's actions to that run. */
export class Session {
  network;
  guide;
  player;
  /** The most recent error message, or "". */
  problem = "";
  /** The chart's curve for the last block of the latest earlier run in which that block reached every node. */
  previous;
  /** The user actions that are deferred until the nodes are ready, as a list of {action, value}. */
  pending = [];
  /** Whether playback pauses whenever the caption's sentence changes. */
  waitsAtTurns = false;
  #seed = "seed=1";
  /** The settings that the user has chosen, which override the scene's settings. */
  #chosen = {};
  /** The time from which the user can follow the run. */
  #shownFrom = READY_MILLIS;
  /** Whether the scene is running to its conclusion without waiting at turns. */
  isConcluding = false;
  /** The script with which the run was opened. */
  #opened;
  /** While the run is being repeated, the outlook at the time to which the user has rewound. */
  #rewound;
  #listener;

  /**
   * @param kinds the message kinds to show, as a shared set
   * @param listener {onOpened(), onActed(value), onRecorded()}, called when a new run starts, when a user action has
   *     been performed, and when the part of the run that the user can follow has grown
   */
  constructor(kinds, listener) {
    this.network = new Network(kinds);
    this.guide = new Guide(this.network);
    this.player = new Player(this.network, this.guide);
    this.#listener = listener;
  }

  /** The script for a link to the run, including the steps that are still to come. A scene repeats its own steps. */
  get script() {
    const { network, guide, player, pending } = this;
    if (pending.length === 0) {
      return network.planned > 0 || guide.isOwnRun ? this.#opened : network.script;
    }
    let millis = player.hurryEnd;
    const steps = stepsOf(network.planned > 0 ? this.#opened : network.script).filter((step) => step.millis <= millis);
    for (const step of pending) {
      steps.push({ ...step, millis });
      millis += RESTARTING.includes(step.action) ? RESTART_MILLIS : 0;
    }
    return scriptOf(this.#seed, steps);
  }

  /** The network as it will be once the user's choices have taken effect. See outlook.js. */
  get outlook() {
    const isStarting = this.player.isHurrying && this.network.planned > 0 && !this.#rewound;
    const late = isStarting ? stepsOf(this.#opened).filter(isLateSetting) : [];
    return [...late, ...this.pending].reduce(outlookAfter, this.#rewound ?? outlookOf(this.network));
  }

  /** Starts the run that a link describes. The scene applies only if the run has no steps besides the scene's. */
  follow(script, scene, mayPlay) {
    const steps = stepsOf(script);
    const isSetting = (step) => step.millis === 0 || isLateSetting(step);
    const isOwnChoice = (step) => isSetting(step) && scene?.settings?.[step.action] !== step.value;
    const taken = steps.filter((step) => !isSetting(step));
    const isScene = scene && taken.every(({ action }, i) => action === scene.steps[i]?.action);
    this.#seed = /seed=[^&]*/.exec(script)?.[0] ?? "seed=1";
    this.#chosen = Object.fromEntries(steps.filter(isOwnChoice).map(({ action, value }) => [action, value]));
    if (isScene && taken.length === 0) {
      this.#play(scene);
    } else {
      const first = steps.find(({ millis }) => millis >= BEFORE_STEP_MILLIS);
      this.#open(script, first ? first.millis - BEFORE_STEP_MILLIS : READY_MILLIS, steps.length > 0 || mayPlay);
      this.guide.begin(isScene && !this.problem ? scene : undefined);
    }
  }

  /** Starts a scene in a network of the size that the user has chosen. */
  beginScene(scene) {
    const isKept = ([name]) => SIZES.includes(name) && !(name in (scene.settings ?? {}));
    this.#chosen = Object.fromEntries(Object.entries(this.#chosen).filter(isKept));
    this.#play(scene);
  }

  /** Starts a scene like beginScene, and runs at full speed to its conclusion. */
  concludeScene(scene) {
    this.beginScene(scene);
    this.isConcluding = true;
    this.player.skip();
  }

  /** Plays a scene from its start, and keeps all settings that the user has chosen for it. */
  repeatScene() {
    this.#play(this.guide.scene);
  }

  reset(mayPlay) {
    this.follow("", undefined, mayPlay);
    this.guide.finished = this.previous = undefined;
  }

  #play(scene) {
    const stepOf = ([action, value]) => ({ millis: LATE.includes(action) ? READY_MILLIS : 0, action, value });
    const steps = Object.entries({ ...scene.settings, ...this.#chosen }).map(stepOf);
    steps.sort((a, b) => a.millis - b.millis);
    const script = scriptOf(this.#seed, steps);
    const { network } = this;
    if (script === network.script && network.planned === 0 && network.end <= READY_MILLIS) {
      this.#opened = script;
      this.#show(READY_MILLIS, true);
    } else {
      this.#open(script, READY_MILLIS, true);
    }
    this.guide.begin(scene, this.#seed === "seed=1" && Object.keys(this.#chosen).length === 0);
  }

  #open(script, ready, isPlaying) {
    const { network } = this;
    const block = network.state && network.newest;
    if (block?.arrivals.size > 1 && allHave(network, block.number)) {
      this.previous = curveOfBlock(network, block, "Previous run");
    }
    const problem = network.open(script);
    this.#opened = script;
    if (problem) {
      this.#seed = "seed=1";
      this.#chosen = {};
      network.open("");
    }
    this.#show(ready, isPlaying);
    this.problem = problem;
  }

  #show(ready, isPlaying) {
    this.problem = "";
    this.pending = [];
    this.#rewound = undefined;
    this.isConcluding = false;
    this.#shownFrom = Math.min(ready, READY_MILLIS);
    this.player.hurry(ready, isPlaying);
    this.#listener.onOpened();
  }

  /** Changes a setting. During a scene, this runs the scene again with the new setting. */
  change(name, value) {
    const { scene } = this.guide;
    if (name === "heartbeat") {
      // A new interval comes with its own default timeout, as it does in a running network.
      this.#chosen.timeout = `${5 * parseFloat(value)}s`;
    }
    const { timeout, ...others } = { ...this.#chosen, [name]: value };
    this.#chosen = timeout ? { ...others, timeout } : others;
    const own = { ...this.network.defaults, ...scene?.settings };
    if (scene && Object.entries(this.#chosen).every(([setting, chosen]) => own[setting] === chosen)) {
      this.#chosen = {};
    }
    scene ? this.#play(scene) : this.act(name, value);
  }

  /**
   * Performs a user action as soon as the nodes are ready. The nodes cannot run backward, so an action in the past
   * first repeats the run up to that time.
   */
  act(action, value) {
    const { network, player } = this;
    if (network.isPast) {
      const outlook = outlookOf(network);
      this.#open(network.script, Math.ceil(network.millis), true);
      this.#rewound = outlook;
      this.guide.begin(undefined);
    } else if (!player.isHurrying || (action in network.settings && this.pending.length === 0)) {
      this.#actNow(action, value);
      return;
    }
    this.guide.leaveScene();
    this.pending.push({ action, value });
    player.isPlaying = true;
  }

  /** Performs an action, which ends the current scene, and resumes playback. */
  #actNow(action, value) {
    this.problem = this.network.act(action, value);
    if (!this.problem) {
      this.guide.leaveScene();
      if (RESTARTING.includes(action)) {
        this.player.hurry(this.network.millis + RESTART_MILLIS, true);
      } else {
        this.player.play(true);
      }
      this.guide.update();
      this.#listener.onActed(String(value));
    }
  }

  /** Pauses, and moves to a time that has been recorded unless the nodes are still starting. */
  seek(millis) {
    this.isConcluding = false;
    this.player.play(false);
    if (!this.player.isHurrying) {
      this.player.hurry(0, false);
      this.network.seek(millis);
    }
  }

  /** Advances the run for the frame at the given time. */
  advance(now) {
    this.problem = this.player.advance(now, (increment) => this.#passed(increment)) || this.problem;
  }

  #passed({ from, isTick, isReplay }) {
    const { network, player, guide } = this;
    if (!isReplay) {
      this.#extend(isTick);
    } else if (!network.isPast && guide.caption.why) {
      player.play(false);
    }
    const waits = this.waitsAtTurns && !this.isConcluding;
    const turn = waits && guide.turns.find((millis) => from < millis && millis <= network.millis);
    if (turn) {
      this.seek(turn);
    }
  }

  /** Performs what is due at the end of the run. */
  #extend(isTick) {
    const { network, player, guide } = this;
    if (this.pending.length > 0 && !player.isHurrying) {
      this.#performPending();
    } else if (isTick && !player.isHurrying && guide.update()) {
      this.isConcluding = false;
      player.play(false);
    }
    if (isTick && network.millis >= this.#shownFrom) {
      this.#listener.onRecorded();
    }
  }

  /** Performs the deferred actions, up to one that restarts nodes, and keeps the first error message. */
  #performPending() {
    let firstProblem = "";
    this.#rewound = undefined;
    while (this.pending.length > 0 && !this.player.isHurrying) {
      const { action, value } = this.pending.shift();
      this.#actNow(action, value);
      firstProblem ||= this.problem;
    }
    this.problem = firstProblem;
  }
}
