// SPDX-License-Identifier: Apache-2.0

import { curveOf } from "./chart.js";
import { arrowsOfCopies, arrowsOfForgery, countCopies } from "./copies.js";
import { beliefsAbout, forgeryOf, isSplit, reconnectionIn, silentFor, timeoutMillis, verdicts } from "./facts.js";
import { CHANNEL } from "./network.js";
import { NOTE_LINES, notesOfFaults, notesOfForgery, notesOfSpread, notesOfTimeouts } from "./notes.js";
import { conditionsText, strategyText } from "./rules.js";
import { copyOf, durationText, nameOf, plural } from "./state.js";

/*
 * A drawing is a scene for Picture.draw, plus {title, result, detail}: the heading above the picture, and the two lines
 * below it. Each drawing is about one topic.
 */

const TOPICS = { block: blockTopic, heartbeat: heartbeatTopic, timeouts: timeoutsTopic, forgery: forgeryTopic };

/** The simulation is slow enough for each hop to be drawn as it happens, so there is nothing to animate. */
const spreadOf = (block) => ({ block, progress: () => 1 });

/**
 * Returns a drawing of the network at its current time.
 *
 * @param topic "block", "heartbeat", "timeouts", or "forgery"
 * @param member the name of the node whose heartbeat is traced and whose timeouts are shown, if any
 */
export function drawingOf(network, topic, member) {
  const ids = (names) => new Set([...names].map((name) => network.idOf(name)));
  const { notes = [], ...drawing } = TOPICS[topic](network, member);
  return {
    state: present(network),
    channel: CHANNEL,
    spread: spreadOf(undefined),
    faulty: new Set(),
    paused: ids(network.hanging),
    partitions: partitionsOf(network).map(({ names, isHealed }) => ({ nodes: ids(names), isHealed })),
    hidesDoubts: partitionsOf(network).length > 0,
    timeouts: network.idOf(member) && timeoutsOf(network, network.idOf(member), topic !== "block"),
    noteLines: NOTE_LINES,
    sourceName: "Orderer",
    ...drawing,
    notes: new Map([...notes, ...notesOfFaults(network, new Map(notes))]),
    detail: countdown(network) ?? drawing.detail,
  };
}

/** Returns a copy of the drawing that does not change as the simulation continues. */
export function frozen(drawing) {
  const { block } = drawing.spread;
  return {
    ...drawing,
    state: copyOf(drawing.state),
    spread: spreadOf(block && { ...block, arrivals: new Map(block.arrivals) }),
  };
}

/** Returns a block's curve for the chart. Its name includes the settings under which the block was published. */
export function curveOfBlock(network, block, name = block.name) {
  const { cutOff } = network.periodAt(block.published ?? network.millis);
  const partition = cutOff.length > 0 ? ", partition" : "";
  const details = block.isHeartbeat ? "" : ` (${circumstancesOf(network, block)}${partition})`;
  const arrivals = new Map([...block.arrivals].filter(([id]) => network.state.views.has(id)));
  return curveOf({ ...block, arrivals }, network.running.length, name + details);
}

function blockTopic(network) {
  const block = network.newest;
  if (!block) {
    return { title: `${plural(network.running.length, "node")}, no block yet` };
  }
  return spread(network, block, `${block.name}: ${circumstancesOf(network, block)}`);
}

/** Says how a block was sent, and under which conditions. */
function circumstancesOf(network, block) {
  const { settings } = network.periodAt(block.published ?? network.millis);
  return [strategyText(settings, isSplit(network, block.number)), ...conditionsText(settings)].join(", ");
}

function heartbeatTopic(network, member) {
  const heartbeat = network.heartbeat(member);
  const title =
    `A heartbeat of ${member} spreads by gossip (fan-out ${network.settings.fanout}) ` +
    `and resets each timer to ${timeoutMillis(network) / 1000} s`;
  return heartbeat ? spread(network, heartbeat, title) : { title };
}

function spread(network, block, title) {
  const { running } = network;
  const times = running.map(({ id }) => block.arrivals.get(id)?.millis).filter((millis) => millis !== undefined);
  const time = times.length > 1 ? ` in ${durationText(Math.max(...times) - block.published)}` : "";
  return {
    spread: spreadOf(block),
    arrows: arrowsOfCopies(network, block),
    notes: notesOfSpread(network, block),
    title,
    result:
      running.length > 0 ? `Reached ${times.length} of ${plural(running.length, "node")}${time}` : "No node is running",
    detail: copiesText(countCopies(network, block)),
  };
}

function copiesText({ all, parts, flying, ...kinds }) {
  const each = Object.entries({ ...kinds, "in flight": flying }).filter(([, count]) => count > 0);
  const fates = kinds.first === all ? "none wasted" : each.map(([kind, count]) => `${count} ${kind}`).join(", ");
  const texts = [
    parts > 0 && `${plural(parts, "small part")} sent`,
    all > 0 && `${plural(all, "copy", "copies")} sent: ${fates}`,
  ];
  return texts.filter((text) => text).join("; ");
}

/**
 * Draws what every node believes about one member. A line to each node sums up whether the member's heartbeats get
 * there, whichever way they take.
 */
function timeoutsTopic(network, name) {
  const member = network.idOf(name);
  const beliefs = beliefsAbout(network, member);
  const isPaused = network.hanging.has(name);
  const isSending = network.state.views.has(member) && !isPaused;
  const about = verdicts(network).filter(({ to }) => to === member);
  const isMistake = about.length > 0 && about.every(({ isFalse }) => isFalse);
  const kindOf = (isDead) => (!isSending ? "silent" : isDead ? "missed" : "heard");
  const dead = beliefs.filter(({ isDead }) => isDead).length;
  const timeout = `the timeout is ${timeoutMillis(network) / 1000} s`;
  const condition = isPaused ? "paused" : isSending ? "running" : "stopped";
  const sending = isSending ? ["It sends heartbeats", ...conditionsText(network.settings)] : ["It sends no heartbeats"];
  const verdict = `${dead} of ${plural(beliefs.length, "node")} ${isMistake ? "wrongly " : ""}declared it dead`;
  return {
    isPlain: true,
    hidesDoubts: true,
    arrows: beliefs.map(({ id, isDead }) => {
      const kind = kindOf(isDead);
      return { from: member, to: id, kind, done: kind === "missed" ? 0.6 : 1 };
    }),
    notes: notesOfTimeouts(network, member, beliefs),
    title: `${isMistake ? "False positive" : "Failure detector"}: ${name} is ${condition}`,
    result: beliefs.length > 0 ? verdict : "No unpaused node knows it",
    detail: `${sending.join(", ")}; ${timeout}`,
  };
}

function forgeryTopic(network) {
  const { victim, copies, rejected } = forgeryOf(network);
  const forger = copies[0]?.from;
  return {
    forger,
    isPlain: true,
    speech: forger && { from: forger, text: `"I am ${victim}, and I am alive"` },
    arrows: arrowsOfForgery(network, copies),
    notes: notesOfForgery(forger, network.idOf(victim), rejected),
    title: forger
      ? `${nameOf(network.state, forger)} sends a heartbeat in the name of ${victim}`
      : "A forged heartbeat",
    result: forger && `${rejected.length} of ${plural(copies.length, "recipient")} rejected it`,
  };
}

/** Returns the current partition, or the one that the newest block had to wait for, as a list of {names, isHealed}. */
function partitionsOf(network) {
  if (network.cutOff.length > 0) {
    return [{ names: network.cutOff }];
  }
  const last = network.steps.at(-1);
  const cut = network.step("cut");
  return cut && last.action === "heal" ? [{ names: cut.value.split(","), isHealed: true }] : [];
}

/** Returns how much is left of each node's timeout for a member. A paused node's timers stand still, so it has none. */
function timeoutsOf(network, member, showsSeconds) {
  const left = new Map();
  for (const { id, name } of network.running) {
    const known = network.state.views.get(id).members.get(member);
    if (known && !network.hanging.has(name)) {
      left.set(id, known.alive ? Math.max(0, 1 - silentFor(network, id, member) / timeoutMillis(network)) : 0);
    }
  }
  return { member, left, seconds: showsSeconds ? timeoutMillis(network) / 1000 : undefined };
}

function countdown(network) {
  const millis = reconnectionIn(network);
  if (millis === undefined) {
    return undefined;
  }
  return millis === 0 ? "Trying to reconnect" : `Next attempt to reconnect within ${Math.ceil(millis / 1000)} s`;
}

/**
 * Returns the state without the nodes that were removed when the network shrank. The panels read it later, so it keeps
 * the views that belong to these nodes, even if a node starts or stops in the meantime.
 */
function present(network) {
  const { state } = network;
  const nodes = new Map([...state.nodes].filter(([, node]) => network.includes(node)));
  return { ...state, nodes, views: new Map(state.views) };
}
