// SPDX-License-Identifier: Apache-2.0

import { countCopies } from "./copies.js";
import {
  arrivals,
  awaitsReconnection,
  awakeNodes,
  beliefsAbout,
  forgeryOf,
  hasSettled,
  haveMet,
  isDeadForOthers,
  lastDelay,
  pullers,
  seconds,
  since,
  strangers,
} from "./facts.js";
import { durationText, plural } from "./state.js";

/*
 * The sentences that several captions share. A caption states measurements, reasons that the trace records, and general
 * rules of the protocol. It never infers a cause from settings or timing; only a scene's lesson explains more.
 */

const DEATH_REASONS = { silent: ", after a timeout", unreachable: ", because it was unreachable" };

export const copies = (count) => plural(count, "copy", "copies");
const were = (count) => (count === 1 ? "was" : "were");
const capitalized = (text) => text[0].toUpperCase() + text.slice(1);
const allOf = (count, noun) => [`the only ${noun}`, `both ${noun}s`][count - 1] ?? `all ${count} ${noun}s`;

/** Joins the sentences that apply. Returns undefined if the first one does not. */
export const sentences = (...all) => (all[0] ? all.filter((text) => text).join(" ") : undefined);

/** Lists the node names, or gives their count if there are more than two. */
export const namesOf = (names) => (names.length > 2 ? `${names.length} nodes` : names.join(" and "));

/** Says how a block reached every node. Returns undefined until all copies have arrived. */
export function spreadOf(network, number) {
  if (!network.block(number) || !hasSettled(network, number)) {
    return undefined;
  }
  const { all, parts, redundant, lost } = countCopies(network, network.block(number));
  const time = durationText(lastDelay(network, network.block(number)));
  const sent = [all > 0 && copies(all), parts > 0 && plural(parts, "part")].filter((text) => text).join(" and ");
  return sentences(
    `Block ${number} reached ${allOf(network.running.length, "node")} in ${time}${sent && `, with ${sent}`}.`,
    redundant > 0 && `${copies(redundant)} ${were(redundant)} redundant.`,
    lost > 0 && `${copies(lost)} ${were(lost)} lost.`,
    pullsOf(network, number),
  );
}

export function pullsOf(network, number) {
  const count = pullers(network, number);
  return count > 0 && `${plural(count, "node")} pulled the block through anti-entropy.`;
}

/** Says which nodes are stopped or paused, and how many of the running nodes have the newest block. */
export function censusOf(network) {
  const { running, newest, state } = network;
  const stopped = [...state.nodes.values()].filter((node) => network.includes(node) && !running.includes(node));
  const are = (names, condition) =>
    names.length > 0 && `${namesOf(names)} ${names.length === 1 ? "is" : "are"} ${condition}.`;
  const holders = running.filter(({ id }) => newest?.arrivals.has(id));
  const who =
    (holders.length === 0 && "No running node has") ||
    (holders.length === running.length && "Every running node has") ||
    (holders.length === 1 && `Only ${holders[0].name} has`) ||
    `${holders.length} of ${running.length} running nodes have`;
  return [
    are(
      stopped.map(({ name }) => name),
      "stopped",
    ),
    are([...network.hanging], "paused"),
    newest && `${who} block ${newest.number}.`,
  ];
}

/** Says why no node can detect the failure of a node. Returns false if another node is active. */
export function solitudeOf(network, name) {
  const isOther = (node) => node.name !== name;
  const text = network.running.some(isOther) ? "Every other running node is paused." : "No other node is running.";
  return !awakeNodes(network).some(isOther) && text;
}

/**
 * Says who has declared a node dead since it failed, such as "Every peer declared org1-peer3 dead within 0.1 s of the
 * failure." Returns undefined while an unpaused peer still considers the node alive.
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
  const who = judges.length === peers ? "Every peer" : "Every unpaused peer that knew the node";
  const recent = network.deathsSince(millis).filter(({ peer }) => peer === id);
  const deaths = judges.flatMap((judge) => recent.findLast(({ node }) => node === judge) ?? []);
  if (deaths.length === 0) {
    return `${who} had already declared ${name} dead.`;
  }
  const time = seconds(Math.max(...deaths.map((death) => death.millis)) - millis);
  const isUnanimous = deaths.length === judges.length && deaths.every(({ reason }) => reason === deaths[0].reason);
  const reason = (isUnanimous && DEATH_REASONS[deaths[0].reason]) || "";
  return `${who} declared ${name} dead within ${time} of the failure${reason}.`;
}

/** Returns the caption and the relevant message kinds after a partition has healed, as {look, kinds}. */
export function reunionOf(network) {
  if (awaitsReconnection(network)) {
    const rule = "Nodes try to reconnect to dead peers at intervals.";
    return { look: `The partition has healed, and no link connects the two sides. ${rule}`, kinds: ["block"] };
  }
  if (!haveMet(network)) {
    return { look: "No partition separates the nodes.", kinds: ["block"] };
  }
  return {
    look: "The partition has healed, and a link connects the two sides. Anti-entropy fetches missing blocks from peers.",
    kinds: strangers(network).length > 0 ? ["block", "other"] : ["block", "request", "digest"],
  };
}

/** Describes what became of a forged heartbeat. Returns undefined while it is in flight. */
export function refusalOf(network) {
  const { copies: sent, rejected } = forgeryOf(network);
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
  return sentences(
    `${who} rejected it.`,
    lost > 0 && `${copies(lost)} of it ${were(lost)} lost.`,
    "A node accepts a heartbeat only with its author's signature.",
    "Click the end of an arrow to inspect the message.",
  );
}

/** Describes the network when an outcome has not occurred since the given time. */
export function standstillOf(network, from) {
  const apart = strangers(network).length;
  return sentences(
    `The page stopped waiting after ${seconds(network.millis - from)}.`,
    apart > 0 && `${plural(apart, "node")} did not see every reachable peer as alive.`,
    ...censusOf(network),
  );
}
