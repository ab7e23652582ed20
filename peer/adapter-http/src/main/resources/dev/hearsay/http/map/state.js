// SPDX-License-Identifier: Apache-2.0

/*
 * The nodes and their views of the network, built from a snapshot (/network) and subsequent events.
 *
 * state.nodes   ID -> {id, name, organization, endpoint, running, isSilent}, for the nodes on the map: the observed
 *                      nodes, and the nodes that one of them has as a member or has a link to
 * state.absent  ID -> the same for other nodes, plus isSuperseded if the node now has another identity
 * state.views   ID -> {members: ID -> {alive, reason}, links: link -> ID, heights: channel -> number,
 *                      heard: ID -> when the member's expiration timeout last restarted (only in the browser page),
 *                      orderers: channel -> address of the orderer that delivers blocks to the node,
 *                      rejections: key -> {reason, source, detail, usual, count, time, millis}, most recent last}
 * state.owners  endpoint -> ID, for the endpoints at which nodes have known their members
 * state.paused  the IDs of the observed nodes that are paused
 * state.blocks  "CHANNEL/NUMBER" -> {channel, number, name, of, isHeartbeat, published,
 *                      arrivals: ID -> {millis, from, route}};
 *                      also holds each simulated node's heartbeats, under a pseudo-channel
 */

/** The number of blocks per channel whose paths are kept. Older paths are discarded. */
const MAX_BLOCKS = 50;

/** The numbers of absent nodes, and of groups of rejections per node, that are kept. */
const MAX_ABSENT = 10_000;
const MAX_REJECTIONS = 200;

/** @param events a simulation's events, used to reserve a position for every node that starts later */
export function stateOf(network, events = []) {
  const state = {
    nodes: new Map(),
    absent: new Map(),
    views: new Map(),
    blocks: new Map(),
    owners: new Map(),
    paused: new Set(),
  };
  network.nodes.forEach((node) => describe(state, node.id, node));
  network.nodes.filter(({ running }) => running === false).forEach(({ id }) => show(state, id));
  for (const { node } of (network.silent ?? []).filter((silent) => silent.node)) {
    describe(state, node, { isSilent: true });
    show(state, node);
  }
  for (const { node, name, organization } of events.filter((event) => event.type === "started")) {
    const isSuperseded = ![undefined, node].includes(idNamed(state, name));
    describe(state, node, { name, organization, running: false, isSuperseded });
    show(state, node);
  }
  network.views.forEach((view) => eventsOf(view).forEach((event) => apply(state, { ...event, node: view.node })));
  network.blocks?.forEach((arrival) => changes.block(state, arrival));
  // A node that has restarted since its latest block arrived reports only its height.
  for (const [channel, height] of network.views.flatMap(({ heights }) => Object.entries(heights))) {
    if (height > 1 + (newestBlock(state, channel)?.number ?? 0)) {
      blockOf(state, { channel, block: height - 1 });
    }
  }
  return state;
}

/** Returns the events that lead to the view in a snapshot, so that a snapshot and the events give the same state. */
function eventsOf(view) {
  const { alive, dead, endpoints = {}, reasons = {}, links, heights, orderers = {}, rejections = [], paused } = view;
  return [
    { type: "observed" },
    { type: paused ? "paused" : "resumed" },
    ...alive.map((peer) => ({ type: "alive", peer, endpoint: endpoints[peer] })),
    ...dead.map((peer) => ({ type: "dead", peer, endpoint: endpoints[peer], reason: reasons[peer] ?? "" })),
    ...links.map((link) => ({ type: "link", ...link })),
    ...Object.entries(heights).map(([channel, height]) => ({ type: "height", channel, height })),
    ...Object.entries(orderers).map(([channel, orderer]) => ({ type: "orderer", channel, orderer })),
    ...rejections.map((rejection) => ({ type: "rejection", ...rejection })).reverse(),
  ];
}

function newView() {
  return {
    members: new Map(),
    links: new Map(),
    heights: new Map(),
    heard: new Map(),
    orderers: new Map(),
    rejections: new Map(),
  };
}

/** Returns a copy that can be modified without affecting the original. */
export function copyOf(state) {
  const copyValues = (map, copy) => new Map([...map].map(([key, value]) => [key, copy(value)]));
  return {
    nodes: new Map(state.nodes),
    absent: new Map(state.absent),
    owners: new Map(state.owners),
    paused: new Set(state.paused),
    views: copyValues(state.views, (view) => ({
      ...view,
      members: new Map(view.members),
      links: new Map(view.links),
      heights: new Map(view.heights),
      heard: new Map(view.heard),
      orderers: new Map(view.orderers),
      rejections: new Map(view.rejections),
    })),
    blocks: copyValues(state.blocks, (block) => ({ ...block, arrivals: new Map(block.arrivals) })),
  };
}

/** Returns the state without anything that only other nodes have reported. It must not be modified. */
export function seenBy(state, observer) {
  const own = (map) => new Map(map.has(observer) ? [[observer, map.get(observer)]] : []);
  const ownPart = (block) => {
    const { from, millis } = block.arrivals.get(observer) ?? {};
    return { ...block, published: from ? undefined : millis, arrivals: own(block.arrivals) };
  };
  const received = [...state.blocks].filter(([, block]) => hasBlock(state, block, observer));
  return { ...state, views: own(state.views), blocks: new Map(received.map(([key, block]) => [key, ownPart(block)])) };
}

/** Applies one event to the state. Ignores events of unknown types and events that a node reports while stopping. */
export function apply(state, event) {
  const change = changes[event.type];
  if (change && (event.type === "started" || descriptionOf(state, event.node)?.running !== false)) {
    change(state, event);
  }
}

const changes = {
  started(state, { node, name, organization, endpoint }) {
    const former = state.nodes.get(idNamed(state, name));
    if (former?.running === false && former.id !== node && former.organization === organization) {
      hide(state, former.id);
      describe(state, former.id, { isSuperseded: true });
    }
    describe(state, node, { name, organization, endpoint, running: true, isSuperseded: false });
    show(state, node);
    state.views.set(node, newView());
  },
  observed(state, { node }) {
    viewOf(state, node);
  },
  paused(state, { node }) {
    state.paused.add(node);
  },
  resumed(state, { node }) {
    state.paused.delete(node);
  },
  stopped(state, { node }) {
    state.paused.delete(node);
    describe(state, node, { running: false });
    show(state, node);
    state.views.delete(node);
    [...state.nodes.keys()].forEach((id) => hideIfUnknown(state, id));
  },
  identity(state, { peer, name, organization }) {
    describe(state, peer, { name, organization });
  },
  alive(state, { node, peer, endpoint }) {
    describe(state, peer, { endpoint });
    putLast(state.owners, endpoint, peer, MAX_ABSENT);
    show(state, peer);
    viewOf(state, node).members.set(peer, { alive: true });
  },
  heard(state, { node, peer, millis }) {
    viewOf(state, node).heard.set(peer, millis);
  },
  dead(state, { node, peer, endpoint, reason }) {
    putLast(state.owners, endpoint, peer, MAX_ABSENT);
    show(state, peer);
    viewOf(state, node).members.set(peer, { alive: false, reason });
  },
  forgotten(state, { node, peer }) {
    viewOf(state, node).members.delete(peer);
    hideIfUnknown(state, peer);
  },
  link(state, { node, link, peer }) {
    show(state, peer);
    viewOf(state, node).links.set(link, peer);
  },
  unlink(state, { node, link }) {
    const { links } = viewOf(state, node);
    const peer = links.get(link);
    links.delete(link);
    hideIfUnknown(state, peer);
  },
  height(state, { node, channel, height }) {
    viewOf(state, node).heights.set(channel, height);
  },
  orderer(state, { node, channel, orderer }) {
    const { orderers } = viewOf(state, node);
    orderer ? orderers.set(channel, orderer) : orderers.delete(channel);
  },
  heartbeat(state, { node, millis, author, heartbeat, from }) {
    const of = nameOf(state, author);
    const name = `Heartbeat ${heartbeat}`;
    const route = from ? "pushed" : "author";
    changes.block(state, { node, millis, channel: `heartbeats of ${of}`, block: heartbeat, name, of, from, route });
  },
  block(state, event) {
    const { node, from, route, age = 0 } = event;
    const millis = event.millis - age;
    const block = blockOf(state, event);
    if (!block || block.arrivals.has(node)) {
      return;
    }
    block.arrivals.set(node, { millis, from, route });
    if (!from) {
      block.published = Math.min(block.published ?? millis, millis);
    }
  },
  rejection(state, { node, reason, source, detail, usual, count, time, millis }) {
    const group = { reason, source: printable(source), detail: printable(detail), usual, count, time, millis };
    putLast(viewOf(state, node).rejections, usual ? reason : `${reason} ${source}`, group, MAX_REJECTIONS);
  },
};

/** Returns the entry of an event's block, or undefined if the block is too old to be kept. */
function blockOf(state, { channel, block: number, name = `Block ${number}`, of = channel }) {
  const key = `${channel}/${number}`;
  if (!state.blocks.has(key)) {
    const isHeartbeat = channel.startsWith("heartbeats of ");
    state.blocks.set(key, { channel, number, name, of, isHeartbeat, published: undefined, arrivals: new Map() });
    forgetOldest(state.blocks, channel);
  }
  return state.blocks.get(key);
}

/** Makes an entry the last one of a map, and removes the first one if the map is then too large. */
function putLast(map, key, value, limit) {
  map.delete(key);
  map.set(key, value);
  if (map.size > limit) {
    map.delete(map.keys().next().value);
  }
}

const descriptionOf = (state, id) => state.nodes.get(id) ?? state.absent.get(id);

/** Puts a node on the map, unless it is there under another identity. */
function show(state, id) {
  if (!state.nodes.has(id) && !state.absent.get(id)?.isSuperseded) {
    state.nodes.set(id, state.absent.get(id) ?? { id });
    state.absent.delete(id);
  }
}

function hide(state, id) {
  putLast(state.absent, id, state.nodes.get(id), MAX_ABSENT);
  state.nodes.delete(id);
}

/** Takes a node off the map if it is not observed, and no observed node knows it. */
function hideIfUnknown(state, id) {
  const node = state.nodes.get(id);
  const isObserved = state.views.has(id) || node?.running === false || node?.isSilent;
  const knows = ({ members, links }) => members.has(id) || [...links.values()].includes(id);
  if (node && !isObserved && ![...state.views.values()].some(knows)) {
    hide(state, id);
  }
}

/**
 * Merges facts into a node's entry. Missing values do not overwrite known ones, and neither does a name that is merely
 * a prefix of the ID.
 */
function describe(state, id, facts) {
  const known = descriptionOf(state, id) ?? { id };
  const isNew = ([key, value]) =>
    value !== undefined && value !== "" && value !== known[key] && !(key === "name" && id.startsWith(value));
  const news = Object.entries(facts).filter(isNew);
  if (news.length > 0) {
    const merged = { ...known, ...Object.fromEntries(news.map(([key, value]) => [key, printable(value)])) };
    state.nodes.has(id) ? state.nodes.set(id, merged) : putLast(state.absent, id, merged, MAX_ABSENT);
  }
}

/** Replaces control and formatting characters, which could affect how the surrounding text is displayed. */
function printable(value) {
  return typeof value === "string" ? value.replace(/[\p{Cc}\p{Cf}]/gu, "\uFFFD") : value;
}

function viewOf(state, id) {
  if (!state.views.has(id)) {
    show(state, id);
    state.views.set(id, newView());
  }
  return state.views.get(id);
}

/**
 * Evicts the block with the lowest number. Insertion order would not work, because a node that is catching up reports
 * old blocks last.
 */
function forgetOldest(blocks, channel) {
  const same = [...blocks].filter(([, block]) => block.channel === channel);
  if (same.length > MAX_BLOCKS) {
    const [oldest] = same.reduce((a, b) => (b[1].number < a[1].number ? b : a));
    blocks.delete(oldest);
  }
}

export function nameOf(state, id) {
  const { name, endpoint } = descriptionOf(state, id) ?? {};
  return name || endpoint || id.slice(0, 12);
}

/** Returns the ID of the node on the map that has the given name, if there is one. */
export function idNamed(state, name) {
  return [...state.nodes.keys()].find((id) => nameOf(state, id) === name);
}

/** Returns the name of a rejection's source, which is either an address or the first digits of a node's ID. */
export function sourceName(state, source) {
  const ids = [...state.nodes.keys(), ...state.absent.keys()];
  const id = source && (state.owners.get(source) ?? ids.find((one) => one.startsWith(source)));
  return id ? nameOf(state, id) : source;
}

/**
 * Returns one node's opinion of another: "self", "alive", "dead", or "unknown". A stopped node's opinion of itself is
 * "stopped".
 */
export function opinion(state, observer, subject) {
  if (observer === subject) {
    const { running, isSilent } = state.nodes.get(subject) ?? {};
    return isSilent ? "not responding" : running === false ? "stopped" : "self";
  }
  const member = state.views.get(observer)?.members.get(subject);
  return member ? (member.alive ? "alive" : "dead") : "unknown";
}

/** Groups the observers by their opinion of a node: {alive: [ID], dead: [ID], unknown: [ID]}. */
export function opinions(state, subject) {
  const all = { self: [], alive: [], dead: [], unknown: [] };
  for (const observer of state.views.keys()) {
    all[opinion(state, observer, subject)].push(observer);
  }
  return all;
}

/**
 * Returns "running", "paused", "stopped", or "not responding" for an observed node. Otherwise, returns its peers'
 * combined opinion: "alive", "dead", "disputed", or "unknown".
 */
export function condition(state, id) {
  if (state.nodes.get(id)?.isSilent) {
    return "not responding";
  }
  if (state.nodes.get(id)?.running === false) {
    return "stopped";
  }
  if (state.views.has(id)) {
    return state.paused.has(id) ? "paused" : "running";
  }
  const { alive, dead } = opinions(state, id);
  if (alive.length > 0 && dead.length > 0) {
    return "disputed";
  }
  return alive.length > 0 ? "alive" : dead.length > 0 ? "dead" : "unknown";
}

/**
 * Returns the nodes that their peers disagree or are wrong about, as {subjects, stopped, alive, dead, unknown}. Nodes
 * are grouped if the same observers hold the same opinions about them. The groups that the most observers have declared
 * dead come first.
 */
export function disagreements(state) {
  const found = new Map();
  for (const { id, running } of state.nodes.values()) {
    const { self, alive, dead, unknown } = opinions(state, id);
    const stopped = running === false;
    const differ = [[...self, ...alive], dead, unknown].filter((group) => group.length > 0).length > 1;
    if (stopped ? alive.length > 0 : differ) {
      const key = [stopped, ...dead, "", ...unknown].join();
      const same = found.get(key) ?? { subjects: [], stopped, alive: new Set(), dead, unknown };
      same.subjects.push(id);
      [...self, ...alive].forEach((observer) => same.alive.add(observer));
      found.set(key, same);
    }
  }
  return [...found.values()].sort((a, b) => b.dead.length - a.dead.length);
}

export function channels(state) {
  const names = new Set([...state.blocks.values()].map((block) => block.channel));
  for (const view of state.views.values()) {
    [...view.heights.keys()].forEach((channel) => names.add(channel));
  }
  const isOfHeartbeats = (name) => Number(name.startsWith("heartbeats of "));
  return [...names].sort((a, b) => isOfHeartbeats(a) - isOfHeartbeats(b) || (a < b ? -1 : 1));
}

export function newestBlock(state, channel) {
  let newest;
  for (const block of state.blocks.values()) {
    if (block.channel === channel && (!newest || block.number > newest.number)) {
      newest = block;
    }
  }
  return newest;
}

/** Returns the milliseconds from a block's publication to its arrival at a node, if both times are known. */
export function delay(block, id) {
  const arrival = block?.arrivals.get(id);
  return arrival && block.published !== undefined ? Math.max(0, arrival.millis - block.published) : undefined;
}

export function hasBlock(state, block, id) {
  return block.arrivals.has(id) || state.views.get(id)?.heights.get(block.channel) > block.number;
}

/** Formats a duration, such as "15 ms" or "2.7 s". */
export function durationText(millis) {
  return millis < 1000 ? `${millis} ms` : `${(millis / 1000).toFixed(1)} s`;
}

/**
 * Describes when a node received a block, such as "+15 ms" after publication. If no line leads to the node, also gives
 * the reason: the node "published" the block, is the "author" of the heartbeat, or received it from an "unseen" source.
 */
export function arrivalText(state, block, id) {
  if (!block || !hasBlock(state, block, id)) {
    return "";
  }
  const { from, route } = block.arrivals.get(id) ?? {};
  const source = state.nodes.has(from) ? "" : from || !route ? "unseen" : route;
  const millis = delay(block, id);
  const time = millis === undefined || (source && millis === 0) ? "" : `+${durationText(millis)}`;
  return [source, time].filter((text) => text).join(", ");
}

/** Whether a node fetches a channel's blocks from an orderer on behalf of its organization. */
export function leads(state, id, channel) {
  return state.views.get(id)?.orderers.has(channel) ?? false;
}

/** Returns a label such as "2 say dead". */
export const doubtText = (doubts) => `${doubts} ${doubts === 1 ? "says" : "say"} dead`;

/** Returns a count with its noun, such as "1 link" or "2 links". */
export const plural = (count, noun, nouns = `${noun}s`) => `${count} ${count === 1 ? noun : nouns}`;

/** Returns the nodes on the map to which a node has an open link. The other end may disagree for a while. */
export function linksOf(state, id) {
  return new Set([...(state.views.get(id)?.links.values() ?? [])].filter((peer) => state.nodes.has(peer)));
}

/** Returns each pair of linked nodes once. */
export function linkedPairs(state) {
  const peers = new Map([...state.views.keys()].map((node) => [node, linksOf(state, node)]));
  const isFirst = (node, peer) => node < peer || !peers.get(peer)?.has(node);
  return [...peers].flatMap(([node, linked]) =>
    [...linked].filter((peer) => isFirst(node, peer)).map((peer) => [node, peer]),
  );
}
