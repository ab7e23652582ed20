// SPDX-License-Identifier: Apache-2.0

import { Messages, isRefused } from "./messages.js";
import { newestBlock, stateOf } from "./state.js";
import { Timeline } from "./timeline.js";
import { Traces } from "./traces.js";

export const CHANNEL = "mychannel";

/** One nanosecond, in milliseconds. A tenth of it is enough to absorb floating-point rounding errors. */
const NANO = 1e-6;

const EVENTS_PER_CHECKPOINT = 4000;

/** The event types that change a node's appearance. */
const SEEN = ["started", "stopped", "alive", "dead", "block"];

const { nodes } = window;

/**
 * The simulated network that runs in this page. The nodes only ever run forward, but everything that they do is
 * recorded. All fields and queries describe the time `millis`, which can be anywhere between `begin` and `end`.
 */
export class Network {
  millis = 0;
  /** How far the nodes have run. */
  end = 0;
  /** The state in the live map's format. See state.js. */
  state;
  messages;
  traces;
  /** The actions performed so far, as a script and as a list of {millis, action, value}. */
  script;
  steps = [];
  settings = {};
  /** The settings before any step. */
  defaults;
  /** The names of the nodes that are cut off by a partition, and of the paused nodes. */
  cutOff = [];
  hanging = new Set();
  /** The number of script steps that have not run yet at `end`. */
  planned = 0;
  /** Incremented whenever something visible happens. */
  changes = 0;
  #kinds;
  #timeline;
  /** One {since, script, steps, settings, cutOff, hanging} for each period between two actions. */
  #periods;
  /** The times, in whole milliseconds, at which a node's appearance changed. */
  #changeTimes;
  /** Node ID -> the times at which the node has started. */
  #startTimes;
  /** The "dead" events, oldest first. */
  #deaths;
  /** Node ID -> the numbers of the blocks that have arrived at the node. */
  #arrived;
  #ids = new Map();

  /** @param kinds the message kinds to show, as a shared set that the caller may modify */
  constructor(kinds) {
    this.#kinds = kinds;
  }

  /** Starts a new run. Returns an error message if the script is invalid, or "" otherwise. */
  open(script) {
    const problem = nodes.open(script);
    if (!problem) {
      this.#timeline = new Timeline(stateOf({ nodes: [], views: [] }), [], EVENTS_PER_CHECKPOINT);
      this.messages = new Messages(this.#kinds);
      this.traces = new Traces();
      this.#periods = [];
      this.#changeTimes = new Set();
      this.#startTimes = new Map();
      this.#deaths = [];
      this.#arrived = new Map();
      this.#update();
      this.defaults ??= this.settings;
    }
    return problem;
  }

  /** The earliest time that is still recorded. */
  get begin() {
    return Math.max(this.#timeline.begin, this.messages.begin);
  }

  get isPast() {
    return this.millis < this.end;
  }

  /** Moves to a time that has been recorded. */
  seek(millis) {
    const from = this.millis;
    this.millis = Math.max(this.begin, Math.min(this.end, millis));
    this.state = this.#timeline.seek(this.millis);
    const { script, steps, settings, cutOff, hanging } = this.periodAt(this.millis);
    Object.assign(this, { script, steps, settings, cutOff, hanging });
    const hasNews = this.messages.seek(this.millis, Number(settings.bandwidth));
    if (hasNews || (Math.floor(from) !== Math.floor(this.millis) && this.#changeTimes.has(Math.floor(this.millis)))) {
      this.changes++;
    }
  }

  /** Returns the result of a function that looks at the network at an earlier time. */
  at(millis, look) {
    const { millis: now, changes } = this;
    this.seek(millis);
    const result = look();
    this.seek(now);
    this.changes = changes;
    return result;
  }

  /**
   * Advances to the given time. In the past, this only plays the recording, up to its end.
   *
   * @return an error message if a script step failed, or "" otherwise
   */
  runUntil(millis) {
    if (this.isPast) {
      this.seek(millis);
      return "";
    }
    const problem = nodes.run(Math.max(0, millis - this.end) + NANO / 10);
    if (this.planned > 0) {
      this.#update();
    } else {
      this.#record(millis);
      this.seek(millis);
    }
    return problem;
  }

  /** Performs an action at `end`. Returns an error message if it is not possible, or "" otherwise. */
  act(action, value = "") {
    const problem = nodes.act(action, String(value));
    this.#update();
    return problem;
  }

  /** A hash of everything that the nodes have received up to `end`. */
  get trace() {
    return JSON.parse(nodes.state()).trace;
  }

  // ---- recording

  #update() {
    const { millis, planned, settings, cutOff, script } = JSON.parse(nodes.state());
    const started = this.#record(millis);
    const last = this.#periods.at(-1);
    if (script !== last?.script) {
      const steps = [...(last?.steps ?? [])];
      const hanging = new Set(last?.hanging);
      started.forEach((name) => hanging.delete(name));
      for (const step of stepsOf(script).slice(steps.length)) {
        steps.push(step);
        if (step.action === "pause") {
          hanging.add(step.value);
        } else if (step.action === "resume" || step.action === "stop") {
          hanging.delete(step.value);
        }
      }
      this.#periods.push({ since: steps.at(-1)?.millis ?? 0, script, steps, settings, cutOff, hanging });
    }
    this.planned = planned;
    this.seek(millis);
  }

  /** Records the events up to the given time, and returns the names of the nodes that have started. */
  #record(millis) {
    this.end = millis;
    const events = JSON.parse(nodes.events()).flatMap((event) => [...this.#blocksRevealedBy(event), event]);
    this.#timeline.append(events.filter((event) => this.#take(event)));
    for (const time of this.#changeTimes) {
      if (time >= this.begin) {
        break;
      }
      this.#changeTimes.delete(time);
    }
    while (this.#deaths[0]?.millis < this.begin) {
      this.#deaths.shift();
    }
    return events.filter(({ type }) => type === "started").map(({ name }) => name);
  }

  /**
   * A paused publisher has a block in its ledger before its node gets the block. If the node is stopped meanwhile, only
   * its height after the restart shows the block. Returns the events that say that such blocks are published now.
   */
  #blocksRevealedBy({ type, node, millis, channel, block, height }) {
    if (type !== "block" && type !== "height") {
      return [];
    }
    const arrived = this.#arrived.get(node) ?? this.#arrived.set(node, new Set()).get(node);
    if (type === "block") {
      arrived.add(block);
      return [];
    }
    const revealed = Array.from({ length: height - 1 }, (_, i) => i + 1).filter((number) => !arrived.has(number));
    revealed.forEach((number) => arrived.add(number));
    return revealed.map((number) => ({ type: "block", node, millis, channel, block: number, route: "published" }));
  }

  /** Records what the state does not keep of an event. Returns whether the event also belongs in the state. */
  #take(event) {
    if (SEEN.includes(event.type)) {
      this.#changeTimes.add(event.millis);
      this.changes++;
    }
    switch (event.type) {
      case "queued":
      case "message":
        this.messages.add(event, (message) => this.traces.add(message, this.idOf(message.content.author)));
        return false;
      case "refused":
        this.messages.refuse(event);
        return false;
      case "rejection":
        return isRefused(event);
      case "started":
        event.organization = `Organization ${/^org(\d+)/.exec(event.name)[1]}`;
        this.#ids.set(event.name, event.node);
        this.#startTimes.set(event.node, [...(this.#startTimes.get(event.node) ?? []), event.millis]);
        return true;
      case "block":
        event.of = "";
        return true;
      case "dead":
        this.#deaths.push(event);
        return true;
      case "unlink":
      case "stopped":
        this.messages.discardQueued(event);
        return true;
      default:
        return true;
    }
  }

  // ---- queries

  /** Returns the {script, steps, settings, cutOff, hanging} of the given time. */
  periodAt(millis) {
    return this.#periods.findLast(({ since }) => since <= millis + NANO);
  }

  idOf(name) {
    return this.#ids.get(name);
  }

  /** The running nodes, in the order in which they were created. */
  get running() {
    return [...this.state.nodes.values()].filter(({ id }) => this.state.views.has(id));
  }

  /** Whether a node belongs to the network at its current size. */
  includes({ name = "" }) {
    const [, org, peer] = /^org(\d+)-peer(\d+)$/.exec(name) ?? [];
    return Number(org) <= Number(this.settings.orgs) && Number(peer) < Number(this.settings.nodes);
  }

  block(number) {
    return this.state.blocks.get(`${CHANNEL}/${number}`);
  }

  get newest() {
    return newestBlock(this.state, CHANNEL);
  }

  /** Returns when nodes have declared a peer dead since the given time, as a list of {millis, node, peer, reason}. */
  deathsSince(from) {
    return this.#deaths.filter(({ millis }) => from <= millis && millis <= this.millis);
  }

  /** Returns how long a running node has been running. */
  uptimeOf(id) {
    return this.millis - this.#startTimes.get(id).findLast((millis) => millis <= this.millis);
  }

  /** Returns the ledger height of a running node. */
  heightOf(id) {
    return this.state.views.get(id).heights.get(CHANNEL);
  }

  /** Returns a node's latest heartbeat, in the same format as a block. */
  heartbeat(name) {
    return this.traces.heartbeat(name, this.millis);
  }

  /** Returns the most recent step with the given action. */
  step(action) {
    return this.steps.findLast((step) => step.action === action);
  }
}

/** Parses the steps of a script such as seed=1&2.5s=publish:org1-peer0&4s=heal. */
export function stepsOf(script) {
  return [...script.matchAll(/(?:^|&)([\d.]+)s=([^:&]+):?([^&]*)/g)].map(([, seconds, action, value]) => ({
    millis: Math.round(1000 * seconds),
    action,
    value,
  }));
}

/** Returns the script with the given start, such as seed=1, followed by the given steps. */
export function scriptOf(start, steps) {
  const textOf = ({ millis, action, value }) => `${millis / 1000}s=${action}${value === "" ? "" : `:${value}`}`;
  return [start, ...steps.map(textOf)].join("&");
}
