// SPDX-License-Identifier: Apache-2.0

import { History } from "./history.js";
import { Messages, isRefused } from "./messages.js";
import { apply, newestBlock, stateOf } from "./state.js";

export const CHANNEL = "mychannel";

/** One nanosecond, in milliseconds. A tenth of it is enough to absorb floating-point rounding errors. */
const NANO = 1e-6;

/** The event types that change a node's appearance. */
const SEEN = ["started", "stopped", "alive", "dead", "block"];

const { nodes } = window;

/** The simulated network that runs in this page, and its history. */
export class Network {
  /** The state in the live map's format. See state.js. */
  state;
  messages;
  history;
  /** The simulated time since the start. */
  millis = 0;
  /** The actions performed so far: {millis, action, value}. */
  steps = [];
  settings = {};
  cutOff = [];
  /** The names of the frozen nodes. */
  hanging = new Set();
  /** The number of script steps that have not run yet. */
  planned = 0;
  script;
  /** Incremented whenever something visible happens. */
  changes = 0;
  /** The most recent message of a shown kind to be sent or received. */
  latest;
  #kinds;
  #ids = new Map();

  /** @param kinds the message kinds to show, as a shared set that the caller may modify */
  constructor(kinds) {
    this.#kinds = kinds;
  }

  /** Starts a new run. Returns an error message if the script is invalid, or "" otherwise. */
  open(script) {
    const problem = nodes.open(script);
    if (!problem) {
      this.state = stateOf({ nodes: [], views: [] });
      this.messages = new Messages(this.#kinds);
      this.history = new History();
      this.hanging.clear();
      this.steps = [];
      this.script = undefined;
      this.#update();
    }
    return problem;
  }

  /** Runs the simulation until the given time. Returns an error message if a script step failed, or "" otherwise. */
  runUntil(millis) {
    const problem = nodes.run(Math.max(0, millis - this.millis) + NANO / 10);
    if (this.planned > 0) {
      this.#update();
    } else {
      this.#pass(millis);
    }
    return problem;
  }

  /** Performs an action immediately. Returns an error message if it is not possible, or "" otherwise. */
  act(action, value = "") {
    const problem = nodes.act(action, String(value));
    this.#update();
    return problem;
  }

  /** A hash of everything that the nodes have received so far. */
  get trace() {
    return JSON.parse(nodes.state()).trace;
  }

  #update() {
    const { millis, planned, settings, cutOff, script } = JSON.parse(nodes.state());
    this.#pass(millis);
    if (script !== this.script) {
      this.#takeOver(stepsOf(script).slice(this.steps.length));
    }
    Object.assign(this, { planned, settings, cutOff, script });
  }

  #pass(millis) {
    this.millis = millis;
    JSON.parse(nodes.events()).forEach((event) => this.#apply(event));
    for (const message of this.messages.arrivedAt(millis)) {
      this.#follow(message);
      this.#notice(message);
    }
  }

  #takeOver(steps) {
    for (const step of steps) {
      this.steps.push(step);
      if (step.action === "pause") {
        this.hanging.add(step.value);
      } else if (step.action === "resume") {
        this.hanging.delete(step.value);
      }
    }
  }

  #apply(event) {
    if (event.type === "started") {
      const [, number] = /^org(\d+)/.exec(event.name);
      event.organization = `Organization ${number} (${event.organization})`;
    } else if (event.type === "block") {
      event.of = "";
    }
    if (event.type === "message") {
      const message = this.messages.add(event);
      this.history.sent(message, this.idOf(message.content.author));
      this.#notice(message);
    } else if (event.type === "refused") {
      const message = this.messages.refuse(event);
      if (message && isRefused(message)) {
        this.history.refused.push(message);
      }
    } else if (event.type !== "rejection" || isRefused(event)) {
      apply(this.state, event);
    }
    if (SEEN.includes(event.type)) {
      this.changes++;
    }
    if (event.type === "dead") {
      this.history.deaths.push(event);
    } else if (event.type === "started") {
      this.#ids.set(event.name, event.node);
      this.hanging.delete(event.name);
    }
  }

  #notice(message) {
    if (this.messages.isShown(message)) {
      this.latest = message;
      this.changes++;
    }
  }

  /** Records a heartbeat's path so that it can be drawn like a block's. */
  #follow(message) {
    const number = message.kind === "heartbeat" ? this.history.heartbeat(message) : undefined;
    if (number) {
      const author = this.idOf(message.content.author);
      const heartbeat = { type: "heartbeat", author, heartbeat: number };
      apply(this.state, { ...heartbeat, node: author, millis: message.sent });
      apply(this.state, { ...heartbeat, node: message.to, millis: Math.round(message.arrival), from: message.from });
    }
  }

  // ---- queries

  idOf(name) {
    return this.#ids.get(name);
  }

  /** The running nodes, sorted by name. */
  get running() {
    return [...this.state.nodes.values()].filter(({ id }) => this.state.views.has(id));
  }

  block(number) {
    return this.state.blocks.get(`${CHANNEL}/${number}`);
  }

  get newest() {
    return newestBlock(this.state, CHANNEL);
  }

  /** Returns the ledger height of a running node. */
  heightOf(id) {
    return this.state.views.get(id).heights.get(CHANNEL);
  }

  /** Returns a node's latest heartbeat, in the same format as a block. */
  heartbeat(name) {
    const ofNode = [...this.state.blocks.values()].filter(({ channel }) => channel === `heartbeats of ${name}`);
    return ofNode.at(-1);
  }

  /** Returns the most recent step with the given action. */
  step(action) {
    return this.steps.findLast((step) => step.action === action);
  }
}

/** Parses the steps of a script such as seed=1&2.5s=publish:org1-peer0&4s=heal. */
export function stepsOf(script) {
  return [...script.matchAll(/(?:^|&)([\d.]+)s=([^:&]+):?([^&]*)/g)].map(([, seconds, action, value]) => ({
    millis: 1000 * seconds,
    action,
    value,
  }));
}
