// SPDX-License-Identifier: Apache-2.0

/** The simulation's CPU budget per frame, which keeps the page responsive. */
const BUDGET_MILLIS = 10;
const MAX_FRAME_MILLIS = 100;

/** The maximum length of a single step, even if nothing happens. */
const MAX_STEP_MILLIS = 10_000;

/** The size of each time increment. An event that starts within an increment is displayed slightly late. */
const SHORT_MILLIS = 4;
const LONG_MILLIS = 20;

/** Scenes advance only at multiples of this interval, so that they play out identically on every machine. */
const TICK_MILLIS = 20;

/** Automatic speeds: while messages travel, for results, after a step, while waiting for an outcome, and otherwise. */
const SLOW = 1 / 30;
const RESULT = 1 / 20;
const AFTER_STEP = 1 / 2;
const SOON = 8;
const REAL = 1;

/** At higher speeds, messages are too fast to be seen. */
const FASTEST_VISIBLE = 0.45;

/** At automatic speed, uploading one copy of a large block takes this long on the screen. */
const SHOWN_UPLOAD_MILLIS = 1200;

/** Peers detect a stopped node within this time. */
const STEP_MILLIS = 800;

/** Advances the network's simulated time. */
export class Player {
  isPlaying = false;
  /** The speed multiplier, or undefined for automatic speed. */
  speed;
  /** Whether automatic speed slows down so that the user can follow the animation. */
  slowsDown = true;
  #network;
  #guide;
  #last;
  #hurryFrom = 0;
  #hurryUntil = 0;
  /** The deadline of the single step in progress, if any. */
  #stepEnd;
  #isSkipping = false;
  /** The largest time increment that can be simulated without taking too long. */
  #portion = SHORT_MILLIS;

  constructor(network, guide) {
    this.#network = network;
    this.#guide = guide;
  }

  /** Runs at full speed up to the given time, then plays from there if isPlaying is set. */
  hurry(millis, isPlaying) {
    this.#hurryFrom = this.#network.millis;
    this.#hurryUntil = millis;
    this.play(isPlaying);
  }

  get isHurrying() {
    return this.#network.millis < this.#hurryUntil;
  }

  /** The time at which the hurry ends. */
  get hurryEnd() {
    return this.#hurryUntil;
  }

  /** The fraction of the hurry that is done. */
  get progress() {
    return (this.#network.millis - this.#hurryFrom) / (this.#hurryUntil - this.#hurryFrom);
  }

  get isStepping() {
    return this.#network.millis < this.#stepEnd;
  }

  get isMoving() {
    return this.isPlaying || this.isHurrying || this.isStepping;
  }

  play(isPlaying) {
    this.isPlaying = isPlaying;
    this.#stepEnd = undefined;
    this.#isSkipping = false;
    this.#last = undefined;
  }

  /** Plays at full speed until playback pauses. */
  skip() {
    this.play(true);
    this.#isSkipping = true;
  }

  /** Runs until the next visible event. */
  step() {
    this.play(false);
    this.#stepEnd = this.#network.millis + MAX_STEP_MILLIS;
  }

  /** The current speed. */
  get pace() {
    if (this.isHurrying || this.isStepping || this.#isSkipping) {
      return Infinity;
    }
    if (this.speed) {
      return this.speed;
    }
    const { messages, millis, planned, steps } = this.#network;
    const { scene, isWaiting } = this.#guide.caption;
    if (this.slowsDown && scene?.isResult?.(this.#network)) {
      return RESULT;
    }
    if (this.slowsDown && messages.visible.length > 0) {
      return scene?.slow ?? this.#slow;
    }
    if (this.slowsDown && millis - steps.at(-1)?.millis < STEP_MILLIS) {
      return AFTER_STEP;
    }
    return isWaiting || planned > 0 ? (scene?.soon ?? SOON) : REAL;
  }

  /** The speed while messages travel. It is higher when blocks take long to upload. */
  get #slow() {
    const { size, bandwidth } = this.#network.settings;
    const uploadMillis = bandwidth > 0 ? (8 * size) / bandwidth : 0;
    return Math.max(SLOW, Math.min(FASTEST_VISIBLE, uploadMillis / SHOWN_UPLOAD_MILLIS));
  }

  /** Says how the automatic speed relates to real time. */
  get paceText() {
    if (!this.isPlaying || this.isHurrying || this.speed) {
      return "";
    }
    return this.pace > REAL ? "fast-forward" : this.pace < REAL ? "slow motion" : "real time";
  }

  /** Whether the simulation is running at full speed. */
  get isHasty() {
    return this.isMoving && this.pace === Infinity;
  }

  /** Whether messages are slow enough to be seen. */
  get isSlow() {
    return !this.isMoving || this.pace <= FASTEST_VISIBLE;
  }

  /**
   * Advances the simulation in proportion to the time since the last frame, or by less if it exceeds its budget.
   *
   * @param onPassed called after each increment with {from, isTick, isReplay}: the time before the increment, whether
   *     the new time is a multiple of TICK_MILLIS, and whether the increment was recorded. It may stop playback.
   * @return an error message if a script step failed, or "" otherwise
   */
  advance(now, onPassed) {
    const deadline = performance.now() + BUDGET_MILLIS;
    let left = Math.min(now - (this.#last ?? now), MAX_FRAME_MILLIS);
    let problem = "";
    this.#last = now;
    while (this.isMoving && left > 0 && performance.now() < deadline) {
      const { pace } = this;
      const most = this.isStepping ? 1 : pace === Infinity ? LONG_MILLIS : SHORT_MILLIS;
      const millis = Math.min(left * pace, most, this.#portion);
      const { changes, millis: from, isPast } = this.#network;
      const goal = this.isHurrying ? this.#hurryUntil : Infinity;
      const tick = (Math.floor(from / TICK_MILLIS) + 1) * TICK_MILLIS;
      const begin = performance.now();
      problem = this.#network.runUntil(Math.min(from + millis, tick, goal)) || problem;
      this.#adapt(performance.now() - begin);
      left -= (this.#network.millis - from) / pace;
      if (this.#network.changes !== changes) {
        this.#stepEnd = undefined;
      }
      onPassed({ from, isTick: this.#network.millis >= tick, isReplay: isPast });
    }
    return problem;
  }

  /** Adjusts the time increment, because the load comes in bursts, such as when heartbeats are sent. */
  #adapt(taken) {
    const factor = taken > BUDGET_MILLIS / 2 ? 0.5 : taken < BUDGET_MILLIS / 8 ? 2 : 1;
    this.#portion = Math.max(SHORT_MILLIS, Math.min(LONG_MILLIS, this.#portion * factor));
  }
}
