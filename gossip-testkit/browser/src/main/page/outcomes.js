// SPDX-License-Identifier: Apache-2.0

import { countCopies } from "./copies.js";
import {
  arrivals,
  awakeNodes,
  beliefsAbout,
  forgeryOf,
  hasSettled,
  haveMet,
  isDeadForOthers,
  lastDelay,
  opinionsAcross,
  pullers,
  seconds,
  since,
  strangers,
} from "./facts.js";
import { durationText, hasBlock, plural } from "./state.js";

/* The sentences that several captions share. Each one is a function of the facts of the run, not of its settings. */

/** With this extra delay, a round trip takes longer than the nodes wait for a connection or its handshake. */
const HOPELESS_DELAY_SECONDS = 1.5;

/** The rejections that follow from the missing signature. The victim recognizes its own PKI-ID. */
const UNSIGNED = ["bad signature", "own pki id"];

const DEATH_CAUSES = { silent: " when its timeout ran out", unreachable: " because it is unreachable" };

export const copies = (count) => plural(count, "copy", "copies");
const were = (count) => (count === 1 ? "was" : "were");
const capitalized = (text) => text[0].toUpperCase() + text.slice(1);
const allOf = (count, noun) => [`the only ${noun}`, `both ${noun}s`][count - 1] ?? `all ${count} ${noun}s`;

/** Returns a sentence such as "Block 1 reached all 8 nodes in 93 ms". */
export function success(network, number) {
  const time = durationText(lastDelay(network, network.block(number)));
  return `Block ${number} reached ${allOf(network.running.length, "node")} in ${time}`;
}

/** Explains how a block reached every node. Returns undefined until all copies have arrived. */
export function spreadOf(network, number) {
  if (!hasSettled(network, number)) {
    return undefined;
  }
  const { all, parts, redundant, lost } = countCopies(network, network.block(number));
  const pulled = pullers(network, number);
  const result = success(network, number);
  const rescue = pulled > 0 ? `${plural(pulled, "node")} pulled it through anti-entropy` : "other copies got through";
  if (parts > 0) {
    return pulled > 0
      ? `${result}. The parts were not enough: ${rescue}.`
      : `${result}. It was split into parts, so that all nodes could upload at the same time.`;
  }
  if (lost > 0) {
    return `${result}, though ${lost} of ${copies(all)} ${were(lost)} lost: ${rescue}.`;
  }
  if (all === 0) {
    return `${result}. No node had to forward it.`;
  }
  if (usesTree(network) && redundant === 0) {
    return pulled > 0
      ? `${result}: ${rescue}.`
      : `${result}. All nodes use the same tree, so ${copies(all)} ${were(all)} enough.`;
  }
  const missed = pulled > 0 ? `, and ${rescue}` : "";
  const least = [...arrivals(network, number).values()].filter(({ from }) => from).length;
  const comparison = usesTree(network) ? "" : ` A tree needs only ${least}.`;
  return `${result} with ${copies(all)}, ${redundant} of them redundant${missed}.${comparison}`;
}

export const usesTree = (network) => network.settings.strategy.startsWith("prefix-tree");

/**
 * Says who has declared a node dead since it failed, such as "Every peer declared org1-peer3 dead within 0.1 s because
 * it is unreachable". Returns undefined while an unpaused peer still considers the node alive.
 *
 * @param step the step in which the node failed
 */
export function detectionOf(network, { value: name, millis }) {
  if (!isDeadForOthers(network, name)) {
    return undefined;
  }
  const id = network.idOf(name);
  const judges = beliefsAbout(network, id).map((belief) => belief.id);
  const peers = network.running.filter((node) => node.id !== id).length;
  const who = judges.length === peers ? "Every peer" : `${judges.length} of ${plural(peers, "peer")}`;
  const recent = network.deathsSince(millis).filter(({ peer }) => peer === id);
  const deaths = judges.flatMap((judge) => recent.findLast(({ node }) => node === judge) ?? []);
  if (deaths.length === 0) {
    return `${who} had already declared ${name} dead`;
  }
  const time = seconds(Math.max(...deaths.map((death) => death.millis)) - millis);
  const isUnanimous = deaths.length === judges.length && deaths.every(({ reason }) => reason === deaths[0].reason);
  return `${who} declared ${name} dead within ${time}${(isUnanimous && DEATH_CAUSES[deaths[0].reason]) || ""}`;
}

/** Returns the caption and the relevant message kinds after a partition has healed, as {look, kinds}. */
export function reunionOf(network) {
  if (strangers(network).length === 0) {
    return { look: "Membership is restored. Watch anti-entropy fill any gaps.", kinds: ["block", "request", "digest"] };
  }
  if (haveMet(network)) {
    return { look: "The sides are in contact. Watch handshakes restore the links.", kinds: ["block", "other"] };
  }
  const across = opinionsAcross(network, network.step("cut")?.value.split(",") ?? []);
  const state =
    across.has("dead") && !across.has("alive") ? "each side considers the other dead" : "no link crosses it";
  return { look: `The partition has healed, but ${state} until the next attempt to reconnect.`, kinds: ["block"] };
}

/** Describes what became of a forged heartbeat. Returns undefined while it is in flight. */
export function refusalOf(network) {
  const { victim, copies: sent, rejected } = forgeryOf(network);
  if (since(network, "forge") <= 150 || sent.some(({ arrival }) => arrival + 20 > network.millis)) {
    return undefined;
  }
  const lost = sent.filter((copy) => copy.lost).length;
  if (lost === sent.length) {
    return "The forged heartbeat did not reach any node.";
  }
  const who =
    rejected.length === sent.length
      ? capitalized(allOf(sent.length, "recipient"))
      : `${rejected.length} of ${plural(sent.length, "recipient")}`;
  const isUnsigned = rejected.length > 0 && rejected.every(({ reason }) => UNSIGNED.includes(reason));
  const others = sent.length - lost - rejected.length;
  return [
    `${who} rejected it${isUnsigned ? ` because ${victim} did not sign it` : ""}.`,
    lost > 0 && `${copies(lost)} ${were(lost)} lost.`,
    others > 0 && `${plural(others, "recipient")} ignored it or did not read it.`,
    "Click the end of an arrow to inspect the message.",
  ]
    .filter((text) => text)
    .join(" ");
}

/** Says what is still missing when an outcome has not occurred since the given time. */
export function obstacleOf(network, from) {
  const { delay, loss } = network.settings;
  const { newest } = network;
  const apart = strangers(network).length;
  const behind = newest ? awakeNodes(network).filter(({ id }) => !hasBlock(network.state, newest, id)).length : 0;
  const missing =
    (apart > 0 && `${plural(apart, "node")} still could not reach every peer`) ||
    (behind > 0 && `${plural(behind, "node")} still lacked block ${newest.number}`) ||
    "the expected outcome had not occurred";
  const advice =
    (apart > 0 && parseFloat(delay) >= HOPELESS_DELAY_SECONDS && " With this delay, a new connection times out.") ||
    (loss !== "0" && " Try less message loss.") ||
    (delay !== "0s" && " Try a shorter delay.") ||
    "";
  return `After ${seconds(network.millis - from)}, ${missing}.${advice}`;
}
