// SPDX-License-Identifier: Apache-2.0

import { curveOf, showChart } from "./chart.js";
import { Chooser } from "./chooser.js";
import { connect } from "./connection.js";
import { Controls } from "./controls.js";
import { quoted, readFragment, writeFragment } from "./fragment.js";
import { showLegend } from "./legend.js";
import { MIN_NUMBER_RADIUS } from "./looks.js";
import { describeBlock, describeLinks, setText, showPanels } from "./panels.js";
import { MAX_SCATTERED, Picture } from "./picture.js";
import { Spread } from "./spread.js";
import { apply, channels, idNamed, nameOf, newestBlock, seenBy, stateOf } from "./state.js";
import { Timeline } from "./timeline.js";

const PANEL_MILLIS = 250;
const NEWS_MILLIS = 2000;
const MAX_NEWS = 5;
const NONE = new Set();

const $ = (id) => document.getElementById(id);
const canvas = $("picture");
const picture = new Picture(canvas);
const stillness = matchMedia("(prefers-reduced-motion: reduce)");

/** The scene to draw. See Picture.draw. */
const scene = { state: undefined, spread: new Spread(), faulty: new Set() };
const chooser = new Chooser(canvas, picture, scene, redraw, recordSelection);
let timeline;
let controls;
let chosenChannel;
/** Whether the simulation has no blocks, in which case heartbeats are shown instead. */
let isWithoutBlocks = false;
let frame;
/** The blocks of a snapshot have already arrived, so they are not animated. */
let isFirstFrame;
let panelTimer;
let panelsShown = -Infinity;
/** The node whose view the panels show. */
let shownObserver;
/** The texts of the panels at their last update, by topic. */
let shownTexts = {};

/** The name of the selected node, by which the selection survives a new identity or a new run. */
let observerName;
/** The node that the URL names until it appears, and what else is wrong with the URL. */
let wantedNode;
let fragmentProblems = [];
/** The time in the URL, if it has one. */
let recordedTime;
/** The snapshot that the state started from. */
let snapshot;

connect({
  onNetwork(network) {
    const isNew = !snapshot?.live;
    timeline = controls = undefined;
    isWithoutBlocks = false;
    $("timeline").hidden = $("all-faults").hidden = true;
    scene.partitions = [];
    scene.faulty = NONE;
    scene.hidesDoubts = false;
    begin(network, stateOf(network));
    if (isNew) {
      followFragment();
    }
  },
  onSimulation(network, events) {
    timeline = new Timeline(stateOf(network, events), events);
    isWithoutBlocks = !events.some((event) => event.type === "block");
    begin(network, timeline.state);
    controls = new Controls(timeline, network.end, () => {
      scene.spread.jump();
      redraw();
    });
    controls.play(stillness.matches ? 0 : 1);
    followFragment();
  },
  onEvent(event) {
    apply(scene.state, event);
    if (event.type === "started" || event.type === "stopped") {
      announce(event.node, `${nameOf(scene.state, event.node)} has ${event.type}`);
    }
    redraw();
  },
  onConnection(status) {
    const silent = (snapshot?.silent ?? []).map(({ address }) => address).join(", ");
    const live = silent ? `${snapshot.views.length > 0 ? "Live, but no" : "No"} response from ${silent}` : "Live";
    const texts = {
      open: timeline ? "Simulation" : live,
      silent: "The server does not respond. Waiting …",
      lost: "Connection lost. Retrying …",
    };
    setText($("connection"), texts[status]);
    $("connection").classList.toggle("lost", status !== "open" || silent !== "");
    const isOutdated = status !== "open" && !timeline;
    if (isOutdated !== Boolean(scene.isOutdated)) {
      scene.isOutdated = document.body.classList.toggle("outdated", isOutdated);
      redraw();
    }
  },
});

function begin(network, state) {
  snapshot = network;
  showTitle(network);
  scene.state = state;
  scene.spread = new Spread();
  scene.isLive = network.live;
  isFirstFrame = true;
  redraw();
}

function recordSelection() {
  wantedNode = undefined;
  writeFragment({ node: scene.observer && nameOf(scene.state, scene.observer) }, true);
}

function followFragment() {
  const { node, channel, millis, problems } = readFragment(timeline && snapshot.end);
  chosenChannel = channel;
  scene.observer = undefined;
  wantedNode = node;
  fragmentProblems = problems;
  if (millis !== undefined) {
    controls.waitAt(millis);
  }
  // A URL with a problem stays as it is until the time changes, so that a reload shows the problem too.
  recordedTime = problems.some((text) => text) ? pausedTime() : undefined;
  redraw();
}

/** Selects the node that the URL names once it appears, and keeps the selection on a node that is on the map. */
function followSelection() {
  const { state, observer } = scene;
  if (observer && !state.nodes.has(observer)) {
    wantedNode = observerName;
  }
  if (wantedNode !== undefined) {
    scene.observer = idNamed(state, wantedNode);
    wantedNode = scene.observer ? undefined : wantedNode;
  }
  observerName = scene.observer && nameOf(state, scene.observer);
}

/** Returns what to show: the whole scene, or only what the selected node knows. */
function visibleScene() {
  followSelection();
  if (!scene.observer) {
    return scene;
  }
  const state = seenBy(scene.state, scene.observer);
  const spread = { block: newestBlock(state, scene.channel), progress: () => 1 };
  return { ...scene, state, spread, channels: channels(scene.state), partitions: [], paused: NONE, faulty: NONE };
}

function showProblems() {
  const isUnknownChannel = chosenChannel !== undefined && !channels(scene.state).includes(chosenChannel);
  const problems = [
    ...fragmentProblems,
    wantedNode !== undefined && `No node on the map is named ${quoted(wantedNode)}.`,
    isUnknownChannel && `No node has reported a channel named ${quoted(chosenChannel)} so far.`,
  ].filter((text) => text);
  setText($("problem"), problems.join(" "));
  $("problem").hidden = problems.length === 0;
}

function showTitle({ title }) {
  $("title").textContent = title;
  document.title = `${title} - Hearsay`;
}

/** Schedules a redraw for the next frame. Repeated calls are coalesced. */
function redraw() {
  frame ??= requestAnimationFrame(draw);
}

function draw(now) {
  frame = undefined;
  if (!scene.state) {
    return;
  }
  if (timeline) {
    controls.advance(now);
    scene.state = timeline.seek(controls.at);
    showFaults(timeline.faultsAt(controls.at));
    controls.show(scene.state);
  }
  const known = channels(scene.state);
  scene.channel = known.includes(chosenChannel) ? chosenChannel : known.at(isWithoutBlocks ? -1 : 0);
  scene.now = now;
  scene.paused = scene.state.paused;
  const animated = !stillness.matches && !controls?.backwards && !isFirstFrame;
  isFirstFrame = false;
  const moving = scene.spread.update(scene.state, scene.channel, now, animated);
  picture.draw(visibleScene());
  if (moving || controls?.playing) {
    redraw();
  }
  panelTimer ??= setTimeout(drawPanels, Math.max(0, panelsShown + PANEL_MILLIS - now));
}

/** Adds the active faults to the scene. Partitions and pauses have their own symbols. Other faults share one. */
function showFaults(faults) {
  const kindOf = ({ name }) => ["partition", "pause"].find((kind) => kind === name.toLowerCase());
  const currentId = (id) => idNamed(scene.state, nameOf(scene.state, id));
  const nodesOf = (kind) => faults.filter((one) => kindOf(one) === kind).map(({ nodes = [] }) => nodes.map(currentId));
  scene.partitions = nodesOf("partition").map((nodes) => ({ nodes: new Set(nodes) }));
  scene.hidesDoubts = scene.partitions.length > 0 && scene.state.nodes.size > MAX_SCATTERED;
  scene.state.paused = new Set(nodesOf("pause").flat());
  scene.faulty = new Set(nodesOf(undefined).flat());
}

/**
 * Updates the panels less often than the canvas so that they stay readable. Nodes may have been removed since the
 * canvas was last drawn.
 */
function drawPanels() {
  panelTimer = undefined;
  panelsShown = performance.now();
  const order = picture.order.filter((id) => scene.state.nodes.has(id));
  const visible = visibleScene();
  showPanels(visible, order, (id) => chooser.choose(id));
  recordTime();
  showProblems();
  const { state, observer } = visible;
  const { block } = visible.spread;
  setText($("block"), describeBlock(state, block));
  setText($("links"), observer ? describeLinks(state, observer, order) : "");
  $("links").hidden = !observer;
  $("comparison").hidden = $("chart").hidden = Boolean(observer);
  const hasHeights = [...state.views.values()].some(({ heights }) => heights.has(scene.channel));
  const hasNumbers = hasHeights && picture.radius >= MIN_NUMBER_RADIUS;
  showLegend($("legend"), new Set([...picture.symbols, ...(hasNumbers ? ["height"] : [])]), {
    traced: block?.isHeartbeat ? "the heartbeat" : "the block",
  });
  const previous = block && state.blocks.get(`${block.channel}/${block.number - 1}`);
  showChart($("chart"), ...[block, previous].map((one) => one && curveOf(one, state.views.size, one.name)));
  announceChanges();
}

/** Writes only a new time, so that it cannot replace a time that the user has just typed into the URL. */
function recordTime() {
  if (controls && pausedTime() !== recordedTime) {
    recordedTime = pausedTime();
    fragmentProblems = [];
    writeFragment({ time: recordedTime }, false);
  }
}

const pausedTime = () => (controls?.playing === false ? `${Math.floor(controls.at) / 1000}s` : undefined);

/** Announces what has changed in the panels. The user's choice of a view is confirmed immediately. */
function announceChanges() {
  if (scene.observer !== shownObserver) {
    shownObserver = scene.observer;
    $("news").textContent = `${$("viewer-name").textContent}: ${$("viewer-text").textContent}`;
  }
  const texts = {
    time: controls && !controls.playing ? `Paused at ${$("clock").textContent}` : "",
    faults: controls ? $("current-faults").textContent || "No faults" : "",
    nodes: $("viewer-text").textContent,
    disagreements: scene.observer ? "" : `Disagreements: ${$("disagreements").firstChild.textContent}`,
    block: $("block").textContent,
  };
  for (const [topic, text] of Object.entries(texts)) {
    if (text !== (shownTexts[topic] ?? text)) {
      announce(topic, text);
    }
  }
  shownTexts = texts;
}

/**
 * Announces changes to screen readers in periodic batches, naming only the first few of each batch. A text replaces the
 * waiting text about the same topic.
 */
const news = new Map();
function announce(topic, text) {
  if (news.size === 0) {
    setTimeout(() => {
      const texts = [...news.values()].filter((one) => one);
      const more = texts.length > MAX_NEWS ? [`${texts.length - MAX_NEWS} more changes`] : [];
      $("news").textContent = [...texts.slice(0, MAX_NEWS), ...more].join(". ");
      news.clear();
    }, NEWS_MILLIS);
  }
  news.set(topic, text);
}

$("leave").onclick = () => chooser.choose(undefined);
window.onhashchange = () => scene.state && followFragment();
$("channel").onchange = () => {
  chosenChannel = $("channel").value;
  writeFragment({ channel: chosenChannel }, true);
  redraw();
};
new ResizeObserver(redraw).observe(canvas);
matchMedia("(prefers-color-scheme: dark)").onchange = redraw;
