// SPDX-License-Identifier: Apache-2.0

import { silentSince } from "./facts.js";
import { opinions } from "./state.js";

/**
 * Returns the notes to show next to nodes in place of their peers' opinions, as ID -> text. An empty note only hides
 * those opinions, for cases in which the peers are known to be wrong.
 */
export function notesOf(network) {
  const { cutOff, hanging, millis, newest, running, state } = network;
  const notes = new Map();
  if (cutOff.length > 0) {
    const begin = network.step("cut").millis;
    const isNews = (id) => newest?.arrivals.get(id)?.millis >= begin;
    running.forEach(({ id, name }) => notes.set(id, cutOff.includes(name) && !isNews(id) ? "isolated" : ""));
  }
  for (const { id, name } of running.filter((node) => hanging.has(node.name))) {
    const pause = network.steps.findLast(({ action, value }) => action === "pause" && value === name);
    if (opinions(state, id).dead.length === 0) {
      notes.set(id, `silent ${Math.floor((millis - silentSince(network, pause)) / 1000)} s`);
    }
  }
  return notes;
}
