// SPDX-License-Identifier: Apache-2.0

import { isPart } from "./copies.js";
import { isRefused } from "./messages.js";
import { delay, linksOf, nameOf, opinion, opinions } from "./state.js";

/* Queries about the network that the captions are built from. */

/** A round of reconnection attempts is over within this time. */
const ROUND_MILLIS = 1000;

export const seconds = (millis) => `${(millis / 1000).toFixed(1)} s`;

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

/** Whether the nodes have a block, and no more copies are on their way. */
export function hasSettled(network, number, nodes = network.running) {
  return allHave(network, number, nodes) && !network.messages.isUnderway("block");
}

/** Returns the running, unpaused nodes on the same side of the partition as the given node. */
export function reachable(network, name) {
  const isBeyond = (other) => network.cutOff.includes(other) !== network.cutOff.includes(name);
  return network.running.filter((node) => !network.hanging.has(node.name) && !isBeyond(node.name));
}

/** Returns the number of running nodes that got a block through anti-entropy. */
export function pullers(network, number) {
  return network.running.filter(({ id }) => arrivals(network, number).get(id)?.route === "pulled").length;
}

export function isSplit(network, number) {
  return network.traces.ofBlock(number, network.millis).some(isPart);
}

const isAwake = (network, id) => !network.hanging.has(nameOf(network.state, id));

/** Returns the IDs of the nodes that consider the given node alive or dead, excluding paused nodes. */
function observers(network, id, belief) {
  return opinions(network.state, id)[belief].filter((observer) => isAwake(network, observer));
}

/** Whether every unpaused peer that knows the node has declared it dead. */
export function isDeadForOthers(network, name) {
  const beliefs = beliefsAbout(network, network.idOf(name));
  return beliefs.length > 0 && beliefs.every(({ isDead }) => isDead);
}

export const awakeNodes = (network) => network.running.filter(({ id }) => isAwake(network, id));

/** Returns the unpaused nodes that a node should know. Partitions and hidden organizations keep it from the others. */
function expectedPeers(network, node) {
  const isHidden = ({ name }) => name.startsWith(`org${network.settings.hidden}-`);
  const isVisible = (peer) => peer.organization === node.organization || !(isHidden(peer) || isHidden(node));
  return reachable(network, node.name).filter((peer) => peer.id !== node.id && isVisible(peer));
}

/** Returns the unpaused nodes that do not see all the peers as alive that they should know. */
export function strangers(network) {
  const isMissing = (node, peer) => opinion(network.state, node.id, peer.id) !== "alive";
  return awakeNodes(network).filter((node) => expectedPeers(network, node).some((peer) => isMissing(node, peer)));
}

/** Whether the unpaused nodes that can reach each other know each other and have the same blocks. */
export function areUnited(network) {
  const isLevel = (node) =>
    expectedPeers(network, node).every(({ id }) => network.heightOf(id) === network.heightOf(node.id));
  return strangers(network).length === 0 && awakeNodes(network).every(isLevel);
}

/** Returns the set of opinions that the unpaused nodes on each side of a partition have of the other side's nodes. */
export function opinionsAcross(network, side) {
  const others = (node) => network.running.filter(({ name }) => side.includes(name) !== side.includes(node.name));
  return new Set(
    awakeNodes(network).flatMap((node) => others(node).map(({ id }) => opinion(network.state, node.id, id))),
  );
}

/** Whether a link that is open at both ends connects the two sides of the last partition. */
export function haveMet(network) {
  const side = (network.step("cut")?.value.split(",") ?? []).map((name) => network.idOf(name));
  const crosses = (id, peer) => !side.includes(peer) && linksOf(network.state, peer).has(id);
  return side.some((id) => [...linksOf(network.state, id)].some((peer) => crosses(id, peer)));
}

/** Whether nodes still miss peers, and no link connects the two sides of the last partition. */
export function awaitsReconnection(network) {
  return Boolean(network.step("cut")) && !haveMet(network) && strangers(network).length > 0;
}

/**
 * Returns the time until the next round of reconnection attempts, or undefined unless the sides of a healed partition
 * are waiting for one. A node starts a round at every multiple of the expiration timeout. The result is an upper bound,
 * because nodes also try to reach a dead seed between rounds. It is 0 while a round is in progress.
 */
export function reconnectionIn(network) {
  if (network.steps.at(-1)?.action !== "heal" || !awaitsReconnection(network)) {
    return undefined;
  }
  const interval = timeoutMillis(network);
  const sinceRounds = network.running.map(({ id }) => network.uptimeOf(id) % interval);
  const isInRound = sinceRounds.some((millis) => millis < Math.min(ROUND_MILLIS, since(network, "heal")));
  return isInRound ? 0 : interval - Math.max(0, ...sinceRounds);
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
  return ["alive", "dead"].flatMap((belief) =>
    observers(network, member, belief).map((id) => ({ id, isDead: belief === "dead" })),
  );
}

/** Returns the most recent forgery: {victim, copies, rejected}. */
export function forgeryOf(network) {
  const { millis = Infinity, value: victim } = network.step("forge") ?? {};
  const copies = network.traces.forged(millis, network.millis);
  return { victim, copies, rejected: copies.filter((copy) => copy.arrival <= network.millis && isRefused(copy)) };
}
