// SPDX-License-Identifier: Apache-2.0

import { delay, durationText, nameOf, opinions } from "./state.js";

/* Queries about the network that the captions are built from. */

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

/** Returns the number of nodes that had to pull a block. */
export function pulled(network, number) {
  return [...arrivals(network, number).values()].filter(({ route }) => route === "pulled").length;
}

/** Returns the running, unfrozen nodes on the same side of the partition as the given node. */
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
  if (!allHave(network, number) || network.messages.isUnderway("block")) {
    return undefined;
  }
  const { all, lost } = network.history.copies(`block ${number}`);
  const asked = pulled(network, number);
  const rescue = asked > 0 ? `${plural(asked, "node")} pulled it through anti-entropy` : "other copies got through";
  if (lost > 0) {
    return `${success(network, number)}, though ${lost} of ${all} copies were lost: ${rescue}.`;
  }
  if (network.settings.strategy === "prefix-tree") {
    return asked > 0
      ? `${success(network, number)}: ${rescue}.`
      : `${success(network, number)}. All nodes use the same tree, so ${all} copies were enough.`;
  }
  const missed = asked > 0 ? `, and ${plural(asked, "node")} had to pull it` : "";
  const least = network.running.length - network.settings.orgs;
  return `${success(network, number)} with ${all} copies${missed}. A tree needs only ${least} copies if all nodes agree on it.`;
}

const isAwake = (network, id) => !network.hanging.has(nameOf(network.state, id));

/** Returns the IDs of the nodes that consider the given node alive or dead, excluding frozen nodes. */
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

/** Whether all nodes, except frozen ones, know each other and have the same blocks. */
export function areUnited(network) {
  const heights = new Set(awakeNodes(network).map(({ id }) => network.heightOf(id)));
  return heights.size === 1 && knowEachOther(network);
}

/** Whether any link connects the two sides of the last partition. */
function haveMet(network) {
  const side = new Set(network.step("cut")?.value.split(",").map((name) => network.idOf(name)));
  const isOther = (id) => network.state.views.has(id) && !side.has(id);
  return [...side].some((id) => [...(network.state.views.get(id)?.links.values() ?? [])].some(isOther));
}

/** Returns the caption and the relevant message kinds after a partition has healed, as {look, kinds}. */
export function reunionOf(network) {
  if (!haveMet(network)) {
    return {
      look:
        "The partition has healed, but each side considers the other dead and retries only occasionally. " +
        "Watch the clock until they reconnect.",
      kinds: ["block"],
    };
  }
  return knowEachOther(network)
    ? { look: "Membership is restored. Watch anti-entropy fill the gaps.", kinds: ["block", "request", "digest"] }
    : { look: "The sides are in contact. Watch handshakes restore the links.", kinds: ["block", "other"] };
}

/** Returns the false positives: live nodes that some peers have declared dead. */
export function wronglyDead(network) {
  return network.running.filter(({ id }) => isAwake(network, id) && observers(network, id, "dead").length > 0);
}

/** Returns the time at which the last peer declared the node dead. */
export function lastDeath(network, name) {
  const id = network.idOf(name);
  return Math.max(...network.history.deaths.filter(({ peer }) => peer === id).map(({ millis }) => millis));
}

/** Returns the time of a node's last heartbeat before it froze, or the time it froze if it had sent none. */
export function silentSince(network, { value, millis }) {
  return Math.min(millis, network.heartbeat(value)?.published ?? millis);
}

/** Returns the time from a frozen node's last heartbeat until the last peer declared it dead. */
export function silence(network, pause) {
  return lastDeath(network, pause.value) - silentSince(network, pause);
}

/** Describes how many nodes rejected a forged heartbeat, and why. Returns undefined while it is in flight. */
export function refusalOf(network, name) {
  const { millis } = network.step("forge");
  const refused = network.history.refused.filter(({ reason, sent }) => reason === "bad signature" && sent >= millis);
  const refusing = new Set(refused.map(({ to }) => to));
  return refusing.size > 0 && since(network, "forge") > 150
    ? `All ${refusing.size} recipients rejected it because ${name} did not sign it. Click a marker to inspect ` +
        "the message."
    : undefined;
}
