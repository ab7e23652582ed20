// SPDX-License-Identifier: Apache-2.0

import { passFocus } from "./focus.js";
import { byName } from "./layout.js";
import { MAX_LINKS } from "./picture.js";
import {
  arrivalText,
  channels,
  condition,
  delay,
  disagreements,
  doubtText,
  durationText,
  hasBlock,
  leads,
  linkedPairs,
  linksOf,
  nameOf,
  opinion,
  opinions,
  plural,
  sourceName,
} from "./state.js";
import { symbolElement } from "./symbols.js";

/*
 * The panels next to the map. They provide a text alternative to the map, along with additional details. Names come
 * from the network and are untrusted, so they are always inserted as text and never as markup.
 */

const MAX_LISTED = 50;
const MAX_NAMES = 4;
const $ = (id) => document.getElementById(id);

/**
 * @param scene the scene passed to Picture.draw. It may also have the fields {channels, traced, heightText,
 *     isOutdated, isLive}: the options of the channel menu, the selected option, a function that formats a ledger
 *     height, whether the state may have changed without notice, and whether its times are real.
 * @param order the node IDs in display order
 * @param onChosen called with the ID of the node that the user selects
 */
export function showPanels(scene, order, onChosen) {
  const { state, observer } = scene;
  showOrganizations(state);
  showChannels(scene.channels ?? channels(state), scene.traced ?? scene.channel);
  if (!observer) {
    passFocus($("leave"), $("nodes").querySelector("[aria-current=true] button"), $("picture"));
  }
  showTable(scene, order, onChosen);
  showList(
    $("disagreements"),
    disagreements(state).map((difference) => describe(state, difference)),
  );
  setText($("viewer-name"), observer ? `View from ${nameOf(state, observer)}` : "All nodes");
  const text = observer ? describeView(state, observer) : summary(state);
  setText($("viewer-text"), scene.isOutdated ? `Last known state: ${text}` : text);
  showRejections(scene, [...(state.views.get(observer)?.rejections.values() ?? [])].reverse());
  $("leave").hidden = !observer;
}

/** Replaces the items only if they have changed, so that readers do not lose their place. */
function showItems(parent, texts, create) {
  const key = JSON.stringify(texts);
  if (parent.dataset.shown !== key) {
    parent.dataset.shown = key;
    parent.replaceChildren(...texts.map(create));
  }
}

function element(name, ...content) {
  const created = document.createElement(name);
  created.append(...content);
  return created;
}

/** Creates a name that can wrap before its dots, so that it stays fully visible in a narrow table. */
function nameElement(name) {
  const parts = name.split(/(?=[.:])/);
  return element("span", ...parts.flatMap((part, i) => (i === 0 ? [part] : [element("wbr"), part])));
}

function showList(list, texts) {
  const more = texts.length - MAX_LISTED;
  const listed = more > 0 ? [...texts.slice(0, MAX_LISTED), `and ${more} more`] : texts;
  showItems(list, listed.length > 0 ? listed : ["none"], (text) => element("li", text));
}

/** Lists the unusual rejections, most recent first, and names the routine reasons below them. */
function showRejections({ state, isLive }, rejections) {
  const unusual = rejections.filter(({ usual }) => !usual);
  const routine = rejections.filter(({ usual }) => usual).map(({ reason }) => reason);
  $("rejections").hidden = rejections.length === 0;
  const describeGroup = ({ reason, source, detail, count, time, millis }) => [
    reason,
    `${source ? ` from ${sourceName(state, source)}` : ""}, ${plural(count, "time")}` +
      (time ? `, last at ${isLive ? new Date(time).toLocaleTimeString() : durationText(millis)}` : ""),
    detail,
  ];
  showItems($("unusual"), unusual.slice(0, MAX_LISTED).map(describeGroup), ([reason, origin, detail]) =>
    element("li", element("strong", reason), origin, element("div", detail)),
  );
  const older = unusual.length > MAX_LISTED ? `Only the ${MAX_LISTED} most recent are listed. ` : "";
  const names = routine.length > 0 ? `Routine, as on every healthy node: ${routine.sort().join(", ")}.` : "";
  setText($("routine"), `${unusual.length === 0 ? "Nothing unusual. " : older}${names}`);
}

function showOrganizations(state) {
  const names = [...new Set([...state.nodes.values()].map((node) => node.organization ?? ""))].sort();
  showItems($("organizations"), names, (name) => element("li", symbolElement(name), name || "unknown"));
}

function showChannels(names, chosen) {
  if (names.length < 2) {
    passFocus($("channel"), $("picture"));
  }
  $("channel-choice").hidden = names.length < 2;
  showItems($("channel"), names, (name) => new Option(name, name));
  $("channel").value = chosen;
}

/** Gives each node a row. The keyboard focus stays with its node, or moves to the row that takes the node's place. */
function showRows(body, order, onChosen) {
  const focused = [...body.rows].find((row) => row.contains(document.activeElement));
  const index = focused?.sectionRowIndex;
  showItems(body, order, (id) => {
    const button = element("button");
    button.type = "button";
    button.onclick = () => onChosen(id);
    const row = element("tr", element("td", button), ...[1, 2, 3, 4].map(() => element("td")));
    row.dataset.id = id;
    return row;
  });
  if (focused && !focused.isConnected) {
    const { id } = focused.dataset;
    const row = body.rows[order.includes(id) ? order.indexOf(id) : Math.min(index, order.length - 1)];
    (row?.querySelector("button") ?? $("picture")).focus();
  }
}

function showTable(scene, order, onChosen) {
  const { state, observer, channel, spread, heightText = (height) => height } = scene;
  const body = $("nodes");
  showRows(body, order, onChosen);
  setText($("delay"), spread.block?.name ?? "Block");
  for (const row of body.rows) {
    const { id } = row.dataset;
    const view = state.views.get(id);
    const seen = observer ? opinion(state, observer, id) : condition(state, id);
    const { organization } = state.nodes.get(id);
    row.ariaCurrent = id === observer;
    showItems(row.cells[0].firstChild, [organization ?? "", nameOf(state, id)], (text, i) =>
      i === 0 ? symbolElement(text) : nameElement(text),
    );
    row.cells[0].firstChild.ariaPressed = id === observer;
    row.cells[0].firstChild.title = organization ?? "";
    const role = leads(state, id, channel) ? ", leader" : "";
    setText(row.cells[1], stateText(state, observer, id, seen) + role);
    row.cells[1].className = ["dead", "stopped", "not responding"].includes(seen) ? "dead" : "";
    setText(row.cells[2], heightText(view?.heights.get(channel)) ?? "");
    showArrival(row.cells[3], state, spread.block, id);
    setText(row.cells[4], view ? linksOf(state, id).size : "");
  }
}

/** Sets the text only if it has changed, so that readers do not lose their place. */
export function setText(element, value) {
  if (element.textContent !== String(value)) {
    element.textContent = value;
  }
}

/** Shows when a node received a block, and below that what the arrow to the node shows: "pulled from org1-peer2". */
function showArrival(cell, state, block, id) {
  const { from, route } = block?.arrivals.get(id) ?? {};
  const time = arrivalText(state, block, id);
  const sender = [route === "pulled" ? "pulled from " : "from ", from && nameOf(state, from)];
  showItems(cell, state.nodes.has(from) ? [time, sender] : [time], (item) =>
    item === time ? time : element("div", sender[0], nameElement(sender[1])),
  );
}

function stateText(state, observer, id, seen) {
  const reason = observer && seen === "dead" ? state.views.get(observer).members.get(id).reason : "";
  const doubts = ["running", "paused"].includes(seen) ? opinions(state, id).dead.length : 0;
  const pause = seen === "paused" ? "paused, " : "";
  return doubts > 0 ? pause + doubtText(doubts) : `${seen}${reason ? `: ${reason}` : ""}`;
}

function summary(state) {
  const links = linkedPairs(state).length;
  const hint = links > MAX_LINKS ? " (select a node to see its links)" : "";
  return `${count([...state.nodes.keys()].map((id) => condition(state, id)))}; ${plural(links, "link")}${hint}`;
}

function describeView(state, observer) {
  const view = state.views.get(observer);
  if (!view) {
    return "This node's view is not available. It is not running, does not respond, or is not observed by this map.";
  }
  const others = [...state.nodes.keys()].filter((id) => id !== observer);
  const members = count(others.map((id) => opinion(state, observer, id)));
  return [
    members,
    ...[...view.orderers].map(([channel, orderer]) => `receives blocks for ${channel} from orderer ${orderer}`),
  ]
    .filter((text) => text)
    .join("; ");
}

/** Returns a sentence that names every node that the given node is linked to. */
export function describeLinks(state, id, order) {
  if (!state.views.has(id)) {
    return "";
  }
  const linked = linksOf(state, id);
  const names = order.filter((other) => other !== id && linked.has(other)).map((other) => nameOf(state, other));
  return `${nameOf(state, id)} is linked to ${names.join(", ") || "no node"}.`;
}

/** Returns a summary such as "3 alive, 1 dead". */
function count(kinds) {
  return [...new Set(kinds)]
    .sort()
    .map((kind) => `${kinds.filter((one) => one === kind).length} ${kind}`)
    .join(", ");
}

/** Returns a status line such as "Block 5 of mychannel: 6 of 6 nodes have it, the slowest after 15 ms". */
export function describeBlock(state, block) {
  if (!block) {
    return "";
  }
  const receivers = [...state.views.keys()].filter((id) => hasBlock(state, block, id));
  const delays = receivers.map((id) => delay(block, id)).filter((millis) => millis !== undefined);
  const last = delays.length > 1 ? `, the slowest after ${durationText(Math.max(...delays))}` : "";
  const owner = block.of ? ` of ${block.of}` : "";
  const verb = receivers.length === 1 ? "has" : "have";
  const holders =
    state.views.size === 1 && receivers.length === 1
      ? nameOf(state, receivers[0])
      : `${receivers.length} of ${plural(state.views.size, "node")}`;
  return `${block.name}${owner}: ${state.views.size > 0 ? `${holders} ${verb} it${last}` : "no node is reporting"}`;
}

function describe(state, { subjects, stopped, alive, dead, unknown }) {
  const others = [...alive].filter((observer) => observer !== subjects[0] || subjects.length > 1);
  if (stopped) {
    return `${namesOf(state, subjects)}: stopped, but alive according to ${namesOf(state, others)}`;
  }
  const themselves = subjects.length > 1 ? "each other" : "itself";
  const onlyThey = others.every((observer) => subjects.includes(observer));
  const texts = [
    dead.length > 0 ? `dead according to ${namesOf(state, dead)}` : "",
    alive.size > 0 ? `alive according to ${onlyThey ? themselves : namesOf(state, others)}` : "",
    unknown.length > 0 ? `unknown to ${namesOf(state, unknown)}` : "",
  ];
  return `${namesOf(state, subjects)}: ${texts.filter((text) => text).join("; ")}`;
}

function namesOf(state, ids) {
  const names = ids
    .map((id) => nameOf(state, id))
    .sort(byName)
    .slice(0, MAX_NAMES);
  return ids.length > MAX_NAMES ? `${names.join(", ")} and ${ids.length - MAX_NAMES} more` : names.join(", ");
}
