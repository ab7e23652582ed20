// SPDX-License-Identifier: Apache-2.0

import { allHave, areUnited, isDeadForOthers, reachable, refusalOf, reunionOf, seconds, spreadOf } from "./facts.js";

/*
 * The captions shown after each user action. Each entry is {look, why, topic, member, kinds} as in scenes.js, except
 * that the functions also receive the step. If why is omitted, there is no outcome to wait for.
 */

const TIMEOUTS_OF_TARGET = { topic: "timeouts", member: (network, { value }) => value };

const EFFECTS = {
  publish: {
    look: (network, { value }) =>
      `${value} publishes block ${network.newest?.number}. Follow it from node to node and see who forwards it.`,
    why: (network, { value }) => {
      const number = network.newest?.number;
      const reached = reachable(network, value);
      const isPartial = reached.length < network.running.length;
      return isPartial && allHave(network, number, reached)
        ? `${reached.length} of ${network.running.length} nodes have block ${number}. The others are unreachable ` +
            "and will catch up through anti-entropy when they return."
        : spreadOf(network, number);
    },
  },
  stop: {
    ...TIMEOUTS_OF_TARGET,
    look: (network, { value }) => `${value} has stopped. Watch its peers detect the failure.`,
    why: (network, { value, millis }) =>
      isDeadForOthers(network, value)
        ? `Every peer declared ${value} dead within ${seconds(network.millis - millis)} because it is ` +
          "unreachable. Publish a block and see who takes over."
        : undefined,
  },
  start: {
    look: (network, { value }) => `${value} is restarting. Watch it rediscover its peers and catch up.`,
    why: (network, { value, millis }) =>
      areUnited(network)
        ? `${value} rejoined after ${seconds(network.millis - millis)}. One known peer told it about all the others, ` +
          "and they have the blocks."
        : undefined,
  },
  pause: {
    ...TIMEOUTS_OF_TARGET,
    look: (network, { value }) =>
      `${value} is paused and sends no heartbeats. Peers will declare it dead after ${timeout(network)} of silence.`,
    why: (network, { value, millis }) =>
      isDeadForOthers(network, value)
        ? `Every peer declared ${value} dead within ${seconds(network.millis - millis)}. A ` +
          "failure detector cannot tell a dead node from a slow one."
        : undefined,
  },
  resume: {
    ...TIMEOUTS_OF_TARGET,
    look: (network, { value }) => `${value} has resumed. Watch its heartbeats reach its peers again.`,
    why: (network, { value }) =>
      areUnited(network) ? `All nodes see ${value} as alive again. One new heartbeat was enough.` : undefined,
  },
  cut: {
    look: (network, { value }) =>
      `A partition separates ${namesOf(value)} from the other nodes. See how each side views the other.`,
    why: (network, { value }) =>
      value.split(",").every((name) => isDeadForOthers(network, name))
        ? "Each side has declared the other dead after losing contact. Publish a block, then heal the partition."
        : undefined,
  },
  heal: {
    kinds: (network) => reunionOf(network).kinds,
    look: (network) => reunionOf(network).look,
    why: (network, { millis }) =>
      areUnited(network)
        ? `The two sides reconnected and had the same blocks again after ${seconds(network.millis - millis)}.`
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

/** All other settings take effect only when a node starts. */
const RESTART = {
  look: () => "All nodes restart with the new setting and must rediscover each other.",
  why: (network) =>
    areUnited(network) ? "The nodes have reconnected. Publish a block and see what has changed." : undefined,
};

export function effectOf(action) {
  return EFFECTS[action] ?? RESTART;
}

function timeout(network) {
  return network.settings.timeout.replace("s", " s");
}

/** Lists the node names, or gives their count if there are more than two. */
function namesOf(value) {
  const names = value.split(",");
  return names.length > 2 ? `${names.length} nodes` : names.join(" and ");
}
