// SPDX-License-Identifier: Apache-2.0

import { allHave, areUnited, awakeNodes, hasSettled, opinionsAcross, reachable, seconds } from "./facts.js";
import { censusOf, detectionOf, namesOf, refusalOf, reunionOf, sentences, solitudeOf, spreadOf } from "./outcomes.js";
import { plural } from "./state.js";

/*
 * The captions shown after each user action. Each entry is {look, why, topic, member, kinds} as in scenes.js, except
 * that the functions also receive the step. If why is omitted, there is no outcome to wait for.
 */

const TIMEOUTS_OF_TARGET = { topic: "timeouts", member: (network, { value }) => value };

const EFFECTS = {
  publish: {
    look: (network, { value }) =>
      `The orderer sends block ${lastNumber(network)} to ${value}` +
      (network.hanging.has(value) ? ", which is paused." : ". Follow it from node to node and see who forwards it."),
    why: (network, { value, millis }) => {
      const number = lastNumber(network);
      if (network.hanging.has(value)) {
        const text = `${value} cannot forward the block until it resumes.`;
        return sentences(!network.messages.isUnderway("block") && text, ...censusOf(network));
      }
      const hasSpread = !allHave(network, number) && hasSettled(network, number, reachable(network, value));
      const text = `After ${seconds(network.millis - millis)}, every node that ${value} can reach had the block.`;
      const isAlone = reachable(network, value).length === 1;
      return hasSpread
        ? sentences(isAlone ? `${value} can reach no other node.` : text, ...censusOf(network))
        : spreadOf(network, number);
    },
  },
  stop: {
    ...TIMEOUTS_OF_TARGET,
    look: (network, { value }) => `${value} has stopped.`,
    why: (network, step) =>
      solitudeOf(network, step.value) ||
      sentences(detectionOf(network, step), "Publish a block and see how it spreads."),
  },
  start: {
    look: (network, { value }) => `${value} is restarting. A node has to rediscover its peers before it can catch up.`,
    why: (network, step) => sentences(unionOf(network, step), pullOf(network, step), ...censusOf(network)),
  },
  pause: {
    ...TIMEOUTS_OF_TARGET,
    look: ({ settings }, { value }) =>
      `${value} is paused and sends no heartbeats. ` +
      `A peer declares a node dead after ${settings.timeout.replace("s", " s")} of silence.`,
    why: (network, step) =>
      solitudeOf(network, step.value) ||
      sentences(detectionOf(network, step), "A failure detector cannot tell a dead node from a slow one."),
  },
  resume: {
    ...TIMEOUTS_OF_TARGET,
    look: (network, { value }) => `${value} has resumed, and sends heartbeats again.`,
    why: recoveryOf,
  },
  cut: {
    look: (network, { value }) =>
      `A partition separates ${namesOf(value.split(","))} from all other nodes. See how each side views the other.`,
    why: (network, { value, millis }) =>
      opinionsAcross(network, value.split(",")).has("alive")
        ? undefined
        : `After ${seconds(network.millis - millis)}, no unpaused node saw a node on the other side as alive. ` +
          "Publish a block, then heal the partition.",
  },
  heal: {
    kinds: (network) => reunionOf(network).kinds,
    look: (network) => reunionOf(network).look,
    why: recoveryOf,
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
    return `The new setting starts or restarts ${started === 0 ? "no node" : plural(started, "node")}.`;
  },
  why: (network, step) => sentences(unionOf(network, step), "Publish a block and see what has changed."),
};

export function effectOf(action) {
  return EFFECTS[action] ?? RESTART;
}

/** Returns the number of the orderer's last block, which may not have reached any node yet. */
function lastNumber({ steps }) {
  return steps.filter(({ action }) => action === "publish").length;
}

/** Says by when the nodes were connected. Returns false until they also have the same blocks. */
function unionOf(network, { millis }) {
  const others = awakeNodes(network).some(({ name }) => reachable(network, name).length > 1);
  const text = `After ${seconds(network.millis - millis)}, the nodes that can reach each other were connected.`;
  return areUnited(network) && (others ? text : "No node can reach another one.");
}

function recoveryOf(network, step) {
  return sentences(unionOf(network, step), ...censusOf(network));
}

/** Says which blocks a node has pulled since the step that started it. */
function pullOf(network, { value, millis }) {
  const isPulled = (arrival) => arrival?.route === "pulled" && arrival.millis >= millis;
  const pulled = [...network.state.blocks.values()].filter(({ arrivals }) =>
    isPulled(arrivals.get(network.idOf(value))),
  );
  return pulled.length > 0 && `${value} pulled ${plural(pulled.length, "block")} through anti-entropy.`;
}
