// SPDX-License-Identifier: Apache-2.0

import { arrivalText, condition, doubtText, hasBlock, leads, opinion, opinions } from "./state.js";
import { symbolOf } from "./symbols.js";

/* Decides what a scene looks like. See Picture.draw for the fields of a scene. */

const seenAs = ({ state, observer }, id) => (observer ? opinion(state, observer, id) : condition(state, id));

/** Returns a node's looks (see looks.js), based on the observer's view or on the combined view of all nodes. */
export function looksOf(scene, id) {
  const { state, channel, spread, faulty, paused, timeouts, hidesDoubts } = scene;
  const seen = seenAs(scene, id);
  const body = bodyOf(scene, id, seen);
  const isHeartbeat = spread.block?.isHeartbeat;
  const timeout = timeouts?.left.get(id);
  return {
    ...symbolOf(state.nodes.get(id).organization),
    body,
    icon: paused?.has(id) ? "paused" : isHeartbeat && body === "full" ? "heartbeat" : undefined,
    number:
      isHeartbeat || scene.isPlain || body === "unknown" ? undefined : state.views.get(id)?.heights.get(channel) - 1,
    timeout,
    seconds: timeouts?.seconds && timeout !== undefined ? Math.ceil(timeout * timeouts.seconds) : undefined,
    isDoubted:
      seen === "disputed" ||
      (["running", "paused"].includes(seen) && !hidesDoubts && opinions(state, id).dead.length > 0),
    isFaulty: faulty.has(id) || paused?.has(id),
  };
}

function bodyOf(scene, id, seen) {
  const { state, spread, forger, isPlain } = scene;
  if (seen === "stopped" || seen === "dead") {
    return "dead";
  }
  if (seen === "unknown" || seen === "not responding") {
    return "unknown";
  }
  if (id === forger) {
    return "forging";
  }
  // Only a node's own reports say whether it has a block.
  if (isPlain || (spread.block && !state.views.has(id))) {
    return "plain";
  }
  return spread.block && hasBlock(state, spread.block, id) && !isOnItsWay(scene, id) ? "full" : "empty";
}

/** Whether a node has the block, but the animation of the hop to that node has not finished yet. */
function isOnItsWay({ spread, now }, id) {
  return Boolean(spread.block?.arrivals.has(id)) && spread.progress(id, now) < 1;
}

/** Returns the lines below a node's name, as a list of {text, colour, isBold, bar}. */
export function remarksOf(scene, id) {
  return (!scene.observer && scene.notes?.get(id)) || [remarkOf(scene, id)];
}

function remarkOf(scene, id) {
  const { state, channel, observer, spread, hidesDoubts } = scene;
  const seen = seenAs(scene, id);
  if (["stopped", "dead", "unknown", "disputed", "not responding"].includes(seen)) {
    return { text: seen, colour: seen === "unknown" ? undefined : "--dead" };
  }
  const doubts = observer || hidesDoubts ? 0 : opinions(state, id).dead.length;
  if (doubts > 0) {
    return { text: doubtText(doubts), colour: "--dead" };
  }
  if (seen === "paused") {
    return { text: seen, colour: "--fault" };
  }
  const arrival = isOnItsWay(scene, id) ? "" : arrivalText(state, spread.block, id);
  const texts = leads(state, id, channel) ? ["leader", arrival.replace(/^published$/, "")] : [arrival];
  return { text: texts.filter((text) => text).join(", ") };
}

/** Returns the scene's arrows (see arrows.js). By default, there is one for the first copy that each node received. */
export function arrowsOf({ arrows, spread, now, observer }) {
  return (
    arrows ??
    [...(spread.block?.arrivals ?? [])]
      .filter(([to, { from }]) => from && (!observer || observer === to || observer === from))
      .map(([to, { from, route }]) => ({
        from,
        to,
        kind: route === "pulled" ? "pulled" : "first",
        done: spread.progress(to, now),
      }))
      .filter(({ done }) => done > 0)
  );
}

/** Returns the nodes at which the block entered the network, and where they got it, as {name, nodes}. */
export function sourceOf({ state, channel, spread, sourceName }) {
  const nodes = [...(spread.block?.arrivals ?? [])].filter(([, { route }]) => route === "published").map(([id]) => id);
  return { name: sourceName ?? (nodes.every((id) => leads(state, id, channel)) ? "Orderer" : "New block"), nodes };
}
