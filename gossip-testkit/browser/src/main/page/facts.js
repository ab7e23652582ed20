// SPDX-License-Identifier: Apache-2.0

import { countCopies } from "./copies.js";
import { isRefused } from "./messages.js";
import { delay, durationText, nameOf, opinions } from "./state.js";

/* Queries about the network that the captions are built from. */

/** A round of reconnection attempts is over within this time. */
const ROUND_MILLIS = 1000;

export const seconds = (millis) => `${(millis / 1000).toFixed(1)} s`;
export const plural = (count, noun) => `${count} ${noun}${count === 1 ? "" : "s"}`;

/** Returns the time since the given action was last performed. */
export const since = (network, action) => network.millis - (network.step(action)?.millis ?? Infinity);

export function arrivals(network, number) {
  return network.block(number)?.arrivals ?? new Map();
}

export function allHave(network, number, nodes = network.running) {
  return nodes.every(({ id }) => arrivals(network, number).has(id));
}

export function lastDelay(network, block) {
  return Math.max(...network.running.map(({ id }) => delay(block, id) ?? 0));
}

/** Whether every node has a block, and no more copies are on their way. */
export function hasSettled(network, number) {
  return allHave(network, number) && !network.messages.isUnderway("block");
}

/** Returns the running, unpaused nodes on the same side of the partition as the given node. */
export function reachable(network, name) {
  const isBeyond = (other) => network.cutOff.includes(other) !== network.cutOff.includes(name);
  return network.running.filter((node) => !network.hanging.has(node.name) && !isBeyond(node.name));
}

/** Returns a sentence such as "Block 1 reached all 8 nodes in 93 ms". */
export function success(network, number) {
  const time = durationText(lastDelay(network, network.block(number)));
  return `Block ${number} reached all ${network.running.length} nodes in ${time}`;
}

/**
 * Explains how a block reached every node under the current settings. Returns undefined until all copies have arrived.
 */
export function spreadOf(network, number) {
  if (!hasSettled(network, number)) {
    return undefined;
  }
  const { all, parts, redundant, lost, pulled } = countCopies(network, network.block(number));
  const result = success(network, number);
  const rescue = pulled > 0 ? `${plural(pulled, "node")} pulled it through anti-entropy` : "other copies got through";
  if (parts > 0) {
    return `${result}. It was split into parts, so that all nodes could upload at the same time.`;
  }
  if (lost > 0) {
    return `${result}, though ${lost} of ${all} copies were lost: ${rescue}.`;
  }
  if (network.settings.strategy.startsWith("prefix-tree")) {
    return pulled > 0
      ? `${result}: ${rescue}.`
      : `${result}. All nodes use the same tree, so ${all} copies were enough.`;
  }
  const missed = pulled > 0 ? `, and ${plural(pulled, "node")} had to pull it through anti-entropy` : "";
  const least = network.running.length - network.settings.orgs;
  return `${result} with ${all} copies, ${redundant} of them redundant${missed}. A tree needs only ${least}.`;
}

const isAwake = (network, id) => !network.hanging.has(nameOf(network.state, id));

/** Returns the IDs of the nodes that consider the given node alive or dead, excluding paused nodes. */
function observers(network, id, opinion) {
  return opinions(network.state, id)[opinion].filter((observer) => isAwake(network, observer));
}

/** Whether every peer that knew the node has declared it dead. During a partition, only the other side counts. */
export function isDeadForOthers(network, name) {
  const id = network.idOf(name);
  const own = network.cutOff.length > 0 ? reachable(network, name).map((node) => node.id) : [];
  return observers(network, id, "dead").length > 0 && observers(network, id, "alive").every((one) => own.includes(one));
}

const awakeNodes = (network) => network.running.filter(({ id }) => isAwake(network, id));

function knowEachOther(network) {
  const awake = awakeNodes(network);
  return awake.every(({ id }) => observers(network, id, "alive").length === awake.length - 1);
}

/** Whether all nodes, except paused ones, know each other and have the same blocks. */
export function areUnited(network) {
  const heights = new Set(awakeNodes(network).map(({ id }) => network.heightOf(id)));
  return heights.size === 1 && knowEachOther(network);
}

/** Whether any link connects the two sides of the last partition. */
function haveMet(network) {
  const side = new Set(
    network
      .step("cut")
      ?.value.split(",")
      .map((name) => network.idOf(name)),
  );
  const isOther = (id) => network.state.views.has(id) && !side.has(id);
  return [...side].some((id) => [...(network.state.views.get(id)?.links.values() ?? [])].some(isOther));
}

/**
 * Returns the time until the next round of reconnection attempts, or undefined unless the sides of a healed partition
 * are waiting for one. A node starts a round at every multiple of the expiration timeout. The result is an upper bound,
 * because nodes also try to reach a dead seed between rounds. It is 0 while a round is in progress.
 */
export function reconnectionIn(network) {
  if (network.steps.at(-1)?.action !== "heal" || !network.step("cut") || haveMet(network)) {
    return undefined;
  }
  const interval = timeoutMillis(network);
  const sinceRounds = network.running.map(({ id }) => network.uptimeOf(id) % interval);
  const isInRound = sinceRounds.some((millis) => millis < Math.min(ROUND_MILLIS, since(network, "heal")));
  return isInRound ? 0 : interval - Math.max(0, ...sinceRounds);
}

/** Returns the caption and the relevant message kinds after a partition has healed, as {look, kinds}. */
export function reunionOf(network) {
  if (!haveMet(network)) {
    return {
      look: "The partition has healed, but each side considers the other dead until its next attempt to reconnect.",
      kinds: ["block"],
    };
  }
  return knowEachOther(network)
    ? { look: "Membership is restored. Watch anti-entropy fill the gaps.", kinds: ["block", "request", "digest"] }
    : { look: "The sides are in contact. Watch handshakes restore the links.", kinds: ["block", "other"] };
}

export const timeoutMillis = (network) => 1000 * parseFloat(network.settings.timeout);

/** Returns the time since a node last accepted a heartbeat from a member. */
export function silentFor(network, id, member) {
  return network.millis - (network.state.views.get(id).heard.get(member) ?? 0);
}

/**
 * Returns who has declared whom dead, as a list of {from, to, isFalse}. A verdict is a false positive if its subject is
 * running and reachable.
 */
export function verdicts(network) {
  const isBeyond = (a, b) => network.cutOff.includes(a) !== network.cutOff.includes(b);
  return [...network.state.nodes.values()]
    .filter((node) => network.includes(node))
    .flatMap(({ id: to, name }) =>
      observers(network, to, "dead").map((from) => ({
        from,
        to,
        isFalse: network.state.views.has(to) && isAwake(network, to) && !isBeyond(name, nameOf(network.state, from)),
      })),
    );
}

/** Returns what the running, unpaused nodes that know a member believe about it, as a list of {id, isDead}. */
export function beliefsAbout(network, member) {
  return ["alive", "dead"].flatMap((opinion) =>
    observers(network, member, opinion).map((id) => ({ id, isDead: opinion === "dead" })),
  );
}

/** Returns the most recent forgery: {victim, copies, rejected}. */
export function forgeryOf(network) {
  const { millis = Infinity, value: victim } = network.step("forge") ?? {};
  const copies = network.traces.forged(millis, network.millis);
  return { victim, copies, rejected: copies.filter((copy) => copy.arrival <= network.millis && isRefused(copy)) };
}

/** Describes how many nodes rejected a forged heartbeat, and why. Returns undefined while it is in flight. */
export function refusalOf(network) {
  const { victim, copies, rejected } = forgeryOf(network);
  if (since(network, "forge") <= 150 || copies.some(({ arrival }) => arrival + 20 > network.millis)) {
    return undefined;
  }
  return rejected.length > 0
    ? `All ${rejected.length} recipients rejected it because ${victim} did not sign it. Click the end of an arrow to ` +
        "inspect the message."
    : "The forged heartbeat did not reach any node.";
}
