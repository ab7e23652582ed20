// SPDX-License-Identifier: Apache-2.0

import { allHave, areUnited, arrivals, opinionsAcross, reachable, seconds } from "./facts.js";
import { detectionOf, refusalOf, reunionOf, spreadOf } from "./outcomes.js";
import { plural } from "./state.js";

/*
 * The captions shown after each user action. Each entry is {look, why, topic, member, kinds} as in scenes.js, except
 * that the functions also receive the step. If why is omitted, there is no outcome to wait for.
 */

const TIMEOUTS_OF_TARGET = { topic: "timeouts", member: (network, { value }) => value };

const EFFECTS = {
  publish: {
    look: (network, { value }) => {
      const number = lastNumber(network);
      if (network.hanging.has(value)) {
        return `The orderer sends block ${number} to ${value}, which is paused.`;
      }
      return network.heightOf(network.idOf(value)) >= number
        ? `${value} publishes block ${number}. Follow it from node to node and see who forwards it.`
        : `The orderer sends block ${number} to ${value}, which still lacks earlier blocks.`;
    },
    why: (network, { value, millis }) => {
      const number = lastNumber(network);
      if (network.hanging.has(value)) {
        return `The block waits there until ${value} resumes.`;
      }
      const { running } = network;
      const holders = running.filter(({ id }) => arrivals(network, number).has(id)).length;
      return holders < running.length && allHave(network, number, reachable(network, value))
        ? `After ${seconds(network.millis - millis)}, ${holders} of ${plural(running.length, "node")} had block ` +
            `${number}. A paused or isolated node catches up when it returns.`
        : spreadOf(network, number);
    },
  },
  stop: {
    ...TIMEOUTS_OF_TARGET,
    look: (network, { value }) => `${value} has stopped. Watch its peers detect the failure.`,
    why: (network, step) => followedBy(detectionOf(network, step), "Publish a block and see who takes over."),
  },
  start: {
    look: (network, { value }) => `${value} is restarting. Watch it rediscover its peers and catch up.`,
    why: (network, step) => (areUnited(network) ? returnOf(network, step) : undefined),
  },
  pause: {
    ...TIMEOUTS_OF_TARGET,
    look: (network, { value }) =>
      `${value} is paused and sends no heartbeats. Peers will declare it dead after ${timeout(network)} of silence.`,
    why: (network, step) =>
      followedBy(detectionOf(network, step), "A failure detector cannot tell a dead node from a slow one."),
  },
  resume: {
    ...TIMEOUTS_OF_TARGET,
    look: (network, { value }) => `${value} has resumed. Watch its heartbeats reach its peers again.`,
    why: (network, { value, millis }) =>
      areUnited(network)
        ? `After ${seconds(network.millis - millis)}, every peer that can reach ${value} saw it as alive.`
        : undefined,
  },
  cut: {
    look: (network, { value }) =>
      `A partition separates ${namesOf(value)} from any other node. See how each side views the other.`,
    why: (network, { value }) => {
      const across = opinionsAcross(network, value.split(","));
      if (across.has("alive")) {
        return undefined;
      }
      return across.has("dead")
        ? "Each side has declared the other dead after losing contact. Publish a block, then heal the partition."
        : "No unpaused node knows a running node on the other side.";
    },
  },
  heal: {
    kinds: (network) => reunionOf(network).kinds,
    look: (network) => reunionOf(network).look,
    why: (network, { millis }) =>
      areUnited(network)
        ? `After ${seconds(network.millis - millis)}, the ${network.hanging.size > 0 ? "unpaused " : ""}nodes were ` +
          "connected and had the same blocks as their peers."
        : undefined,
  },
  forge: {
    topic: "forgery",
    kinds: () => ["heartbeat"],
    look: (network, { value }) => `An attacker forges a heartbeat from ${value}. See if any node accepts it.`,
    why: refusalOf,
  },
  loss: {
    look: (network, { value }) =>
      value === "0"
        ? "Messages are no longer lost. Publish a block and compare."
        : `The network now loses ${value}% of messages. Publish a block and see if it still reaches every node.`,
  },
  delay: {
    look: (network, { value }) =>
      `Messages now take ${value.replace("s", " s")} longer than usual. Publish a block and compare.`,
  },
  bandwidth: {
    look: (network, { value }) =>
      value === "0"
        ? "The bandwidth is no longer limited. Publish a block and compare."
        : `Each node can now upload ${value} Mbit/s. Publish a large block and compare.`,
  },
  size: {
    look: () => "The block size matters if the bandwidth is limited. Publish a block and compare.",
  },
};

/** All other settings start, stop, or restart nodes. */
const RESTART = {
  look: (network, { millis }) => {
    const started = network.running.filter(({ id }) => network.uptimeOf(id) <= network.millis - millis).length;
    if (started === network.running.length) {
      return "All nodes restart with the new setting and must rediscover each other.";
    }
    return `The new setting starts or restarts ${started === 0 ? "no node" : plural(started, "node")}.`;
  },
  why: (network) =>
    areUnited(network)
      ? `The nodes ${network.cutOff.length > 0 ? "on each side " : ""}are connected. Publish a block and see what ` +
        "has changed."
      : undefined,
};

export function effectOf(action) {
  return EFFECTS[action] ?? RESTART;
}

/** Returns the number of the orderer's last block, which may not have reached any node yet. */
function lastNumber({ steps }) {
  return steps.filter(({ action }) => action === "publish").length;
}

function followedBy(outcome, sentence) {
  return outcome && `${outcome}. ${sentence}`;
}

/** Says how a node has caught up since the step that started it. */
function returnOf(network, { value, millis }) {
  const id = network.idOf(value);
  if (![...network.state.views.get(id).members.values()].some(({ alive }) => alive)) {
    return `${value} is running again, but has no peer that it can reach.`;
  }
  const isPulled = (arrival) => arrival?.route === "pulled" && arrival.millis >= millis;
  const pulled = [...network.state.blocks.values()].filter((block) => isPulled(block.arrivals.get(id)));
  const blocks = pulled.length === 1 ? `block ${pulled[0].number}` : plural(pulled.length, "block");
  const catchingUp = pulled.length > 0 ? `It pulled ${blocks} through anti-entropy.` : "It had no block to pull.";
  return `${value} rejoined after ${seconds(network.millis - millis)}. ${catchingUp}`;
}

function timeout(network) {
  return network.settings.timeout.replace("s", " s");
}

/** Lists the node names, or gives their count if there are more than two. */
function namesOf(value) {
  const names = value.split(",");
  return names.length > 2 ? `${names.length} nodes` : names.join(" and ");
}
