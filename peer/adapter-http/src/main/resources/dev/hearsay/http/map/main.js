// SPDX-License-Identifier: Apache-2.0

import { curveOf, showChart } from "./chart.js";
import { Chooser } from "./chooser.js";
import { connect } from "./connection.js";
import { Controls } from "./controls.js";
import { showLegend } from "./legend.js";
import { describeBlock, describeLinks, setText, showPanels } from "./panels.js";
import { Picture } from "./picture.js";
import { Spread } from "./spread.js";
import { apply, channels, nameOf, stateOf } from "./state.js";
import { Timeline } from "./timeline.js";

const PANEL_MILLIS = 250;
const NEWS_MILLIS = 2000;
const MAX_NEWS = 5;

const $ = (id) => document.getElementById(id);
const canvas = $("picture");
const picture = new Picture(canvas);
const stillness = matchMedia("(prefers-reduced-motion: reduce)");

/** The scene to draw. See Picture.draw. */
const scene = { state: undefined, spread: new Spread(), faulty: new Set() };
const chooser = new Chooser(canvas, picture, scene, redraw);
let timeline;
let controls;
let chosenChannel;
/** Whether the simulation has no blocks, in which case heartbeats are shown instead. */
let isWithoutBlocks = false;
let frame;
let panelTimer;
let panelsShown = -Infinity;
/** The node whose view the panels show. */
let shownObserver;
/** The texts of the panels at their last update, by topic. */
let shownTexts = {};

connect({
  onNetwork(network) {
    showTitle(network);
    scene.state = stateOf(network);
    followAddress();
  },
  onSimulation(network, events) {
    showTitle(network);
    timeline = new Timeline(stateOf(network, events), events);
    isWithoutBlocks = !events.some((event) => event.type === "block");
    scene.state = timeline.state;
    controls = new Controls(timeline, network.end, () => {
      scene.spread.jump();
      redraw();
    });
    controls.play(stillness.matches ? 0 : 1);
    followAddress();
  },
  onEvent(event) {
    apply(scene.state, event);
    if (event.type === "started" || event.type === "stopped") {
      announce(event.node, `${nameOf(scene.state, event.node)} has ${event.type}`);
    }
    redraw();
  },
  onConnection(connected) {
    setText($("connection"), connected ? (timeline ? "Simulation" : "Live") : "Connection lost. Retrying …");
    $("connection").classList.toggle("lost", !connected);
  },
});

/** Applies the URL fragment, such as #time=12.5s&channel=mychannel&node=org1-peer0. */
function followAddress() {
  const address = new URLSearchParams(location.hash.slice(1));
  chosenChannel = address.get("channel") ?? chosenChannel;
  const named = [...scene.state.nodes.values()].find((node) => node.name === address.get("node"));
  scene.observer = named?.id ?? scene.observer;
  const [, seconds] = /^(\d+(?:\.\d+)?)s$/.exec(address.get("time")) ?? [];
  if (controls && seconds) {
    controls.waitAt(1000 * seconds);
  }
  redraw();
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
  const animated = !stillness.matches && !controls?.backwards;
  const moving = scene.spread.update(scene.state, scene.channel, now, animated);
  picture.draw(scene);
  if (moving || controls?.playing) {
    redraw();
  }
  panelTimer ??= setTimeout(drawPanels, Math.max(0, panelsShown + PANEL_MILLIS - now));
}

/** Adds the active faults to the scene. Partitions and pauses have their own symbols. Other faults share one. */
function showFaults(faults) {
  const kindOf = ({ name }) => ["partition", "pause"].find((kind) => kind === name.toLowerCase());
  const nodesOf = (kind) => faults.filter((fault) => kindOf(fault) === kind).map(({ nodes = [] }) => nodes);
  scene.partitions = nodesOf("partition").map((nodes) => ({ nodes: new Set(nodes) }));
  scene.paused = new Set(nodesOf("pause").flat());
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
  showPanels(scene, order, (id) => chooser.choose(id));
  const {
    state,
    observer,
    spread: { block },
  } = scene;
  setText($("block"), describeBlock(state, block));
  setText($("links"), observer ? describeLinks(state, observer, order) : "");
  $("links").hidden = !observer;
  showLegend($("legend"), picture.symbols, { traced: block?.isHeartbeat ? "the heartbeat" : "the block" });
  const previous = block && state.blocks.get(`${block.channel}/${block.number - 1}`);
  showChart($("chart"), ...[block, previous].map((one) => one && curveOf(one, state.views.size, one.name)));
  announceChanges();
}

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
    disagreements: `Disagreements: ${$("disagreements").firstChild.textContent}`,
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
window.onhashchange = () => scene.state && followAddress();
$("channel").onchange = () => {
  chosenChannel = $("channel").value;
  redraw();
};
new ResizeObserver(redraw).observe(canvas);
matchMedia("(prefers-color-scheme: dark)").onchange = redraw;
