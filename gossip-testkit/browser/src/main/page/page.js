// SPDX-License-Identifier: Apache-2.0

import { Actions } from "./actions.js";
import { readAddress, writeAddress } from "./address.js";
import { Chooser } from "./chooser.js";
import { pulled } from "./facts.js";
import { Guide } from "./guide.js";
import { KINDS } from "./kinds.js";
import { showLegend } from "./legend.js";
import { Marks } from "./marks.js";
import { CHANNEL, Network } from "./network.js";
import { notesOf } from "./notes.js";
import { setText, showPanels } from "./panels.js";
import { Picture } from "./picture.js";
import { Player } from "./player.js";
import { Reader } from "./reader.js";
import { Rules } from "./rules.js";
import { SCENES } from "./scenes.js";
import { Sharing } from "./sharing.js";
import { channels, nameOf, newestBlock } from "./state.js";
import { shapeElement } from "./symbols.js";

const PANEL_MILLIS = 250;

/** The interval between redraws while the simulation runs at full speed. */
const HASTY_MILLIS = 250;

/** The time by which all nodes have discovered each other. */
const READY_MILLIS = 3000;

/** Changing these settings starts or restarts nodes, which then need time to discover each other. */
const RESTARTING = ["nodes", "orgs", "hidden", "heartbeat", "timeout", "strategy"];
const RESTART_MILLIS = 2000;

/** Playback of a script starts this long before its first step. */
const BEFORE_STEP_MILLIS = 200;

/** Playback pauses after this long without user input. */
const IDLE_MILLIS = 60_000;

const WELCOME =
  "These nodes keep copies of the same ledger in sync by gossip, with no central coordinator. Publish a block and " +
  "watch it spread.";

const $ = (id) => document.getElementById(id);
const stillness = matchMedia("(prefers-reduced-motion: reduce)");
const canvas = $("picture");
const picture = new Picture(canvas);
const marks = new Marks(canvas, picture);
const kinds = new Set();
/** The shown kinds that the page selected automatically, as opposed to those the user selected. */
const automaticKinds = new Set();
/** The kinds that were most recently relevant to the caption. */
let shownKinds;
const network = new Network(kinds);
const guide = new Guide(network);
const player = new Player(network, guide);

/** The scene to draw (see Picture.draw). The simulation is slow enough for each hop to be drawn as it happens. */
const shown = { state: undefined, spread: { block: undefined, progress: () => 1, isWhole: true }, faulty: new Set() };
const chooser = new Chooser(canvas, picture, shown, redraw);
/** The most recently selected node, which also becomes the target of the action buttons. */
let chosen;
const reader = new Reader(network, redraw);
const actions = new Actions(network, act);
const rules = new Rules($("rules"), act);
let chosenChannel;
/** A user action that is deferred until the nodes are ready. */
let pending;
let frame;
let drawn = -Infinity;
let panelTimer;
let panelsShown = -Infinity;

// ---- simulation

/** Starts the run that the URL fragment describes. */
function followAddress() {
  const { script, steps, scene, node, channel } = readAddress();
  const known = SCENES.find(({ id }) => id === scene);
  if (known && steps.length === 0) {
    beginScene(known, script);
  } else {
    const first = steps.find(({ millis }) => millis >= BEFORE_STEP_MILLIS);
    const ready = first ? first.millis - BEFORE_STEP_MILLIS : READY_MILLIS;
    open(script, known, ready, steps.length > 0 || !stillness.matches);
  }
  chosenChannel = channel ?? chosenChannel;
  shown.observer = network.idOf(node);
}

/** Starts a scene in a new network of the current size, or reuses the current network if it is still untouched. */
function beginScene(scene, seed = /^seed=-?\d+/.exec(network.script ?? "")?.[0]) {
  const { nodes = "8", orgs = "1", hidden = "0" } = network.settings;
  const size = [`nodes:${nodes}`, `orgs:${orgs}`, `hidden:${hidden}`];
  const changed = size.filter((setting) => !["nodes:8", "orgs:1", "hidden:0"].includes(setting));
  const settings = [...changed, ...(scene.settings ?? [])].map((setting) => `0s=${setting}`);
  const script = [seed || "seed=1", ...settings].join("&");
  if (script === network.script && network.planned === 0) {
    show(scene, READY_MILLIS, true);
  } else {
    open(script, scene, READY_MILLIS, true);
  }
}

function open(script, scene, ready, isPlaying) {
  const problem = network.open(script);
  if (problem) {
    network.open("");
  }
  show(scene, ready, isPlaying);
  $("problem").textContent = problem;
}

/** Shows a scene, if one is given, in the current network as soon as the network is ready. */
function show(scene, ready, isPlaying) {
  $("problem").textContent = "";
  guide.begin(scene?.id);
  pending = undefined;
  chosenChannel = scene?.path && `heartbeats of ${scene.path}`;
  kinds.clear();
  showKinds();
  reader.chosen = shown.observer = undefined;
  player.hurry(ready, isPlaying);
  showStory();
  redraw();
}

/** Shows the currently relevant message kinds, plus the kinds that the user has selected. */
function showKinds() {
  const wanted = guide.kinds;
  shownKinds = wanted.join();
  automaticKinds.forEach((kind) => kinds.delete(kind));
  automaticKinds.clear();
  for (const kind of wanted.filter((one) => !kinds.has(one))) {
    kinds.add(kind);
    automaticKinds.add(kind);
  }
}

/** Performs a user action as soon as the nodes are ready. */
function act(action, value) {
  if (player.isHurrying && !(action in network.settings)) {
    guide.begin(undefined);
    pending = { action, value };
    player.isPlaying = true;
  } else {
    actNow(action, value);
  }
  showStory();
  redraw();
}

/** Performs an action, which ends the current scene, and resumes playback. */
function actNow(action, value) {
  const problem = network.act(action, value);
  $("problem").textContent = problem;
  if (!problem) {
    guide.begin(undefined);
    chosenChannel = reader.chosen = undefined;
    leaveViewOf(String(value).split(","));
    if (RESTARTING.includes(action)) {
      player.hurry(network.millis + RESTART_MILLIS, true);
    } else {
      player.play(true);
    }
    guide.update();
    showKinds();
  }
}

/** Returns to the overview if an action affects the node whose view is shown, so that the effect is visible. */
function leaveViewOf(names) {
  if (names.some((name) => network.idOf(name) === shown.observer)) {
    shown.observer = undefined;
  }
}

function passed() {
  if (player.isHurrying) {
    return;
  }
  if (pending) {
    const { action, value } = pending;
    pending = undefined;
    actNow(action, value);
    return;
  }
  const isOver = guide.update();
  if (guide.kinds.join() !== shownKinds) {
    showKinds();
  }
  const isIdle = network.planned === 0 && !guide.isWaiting && network.millis - player.begin > IDLE_MILLIS;
  if (isOver || isIdle) {
    player.play(false);
  }
}

// ---- rendering

/** Schedules a redraw for the next frame. Repeated calls are coalesced. At full speed, it does not wait for a frame. */
function redraw() {
  frame ??= player.isHasty ? setTimeout(() => draw(performance.now())) : requestAnimationFrame(draw);
}

function draw(now) {
  frame = undefined;
  player.isPatient = !stillness.matches;
  const { isMoving: wasMoving, isStepping: wasStepping } = player;
  const problem = player.advance(now, passed);
  if (problem) {
    $("problem").textContent = problem;
  }
  if (wasStepping && !player.isStepping) {
    reader.choose(network.latest?.id);
  }
  if (player.isHasty && now - drawn < HASTY_MILLIS) {
    redraw();
    return;
  }
  shown.state = present(network.state);
  const known = channels(shown.state);
  shown.channel = known.includes(chosenChannel) ? chosenChannel : known[0];
  shown.spread.block = newestBlock(shown.state, shown.channel);
  shown.faulty = new Set([...network.cutOff, ...network.hanging].map((name) => network.idOf(name)));
  shown.notes = notesOf(network);
  if (shown.observer && shown.observer !== chosen) {
    actions.node = nameOf(shown.state, shown.observer);
  }
  if (!shown.state.views.has(shown.observer)) {
    shown.observer = undefined;
  }
  chosen = shown.observer;
  network.messages.author = /^heartbeats of (.+)/.exec(chosenChannel)?.[1];
  picture.draw(shown);
  marks.draw(player.isSlow ? network.messages.visible : [], network.millis, reader.chosen);
  $("clock").textContent = `${(network.millis / 1000).toFixed(3)} s`;
  drawn = performance.now();
  if (player.isMoving) {
    redraw();
  } else if (wasMoving) {
    panelsShown = -Infinity;
  }
  panelTimer ??= setTimeout(showTexts, Math.max(0, panelsShown + PANEL_MILLIS - now));
}

/** Returns the state without the nodes that were removed when the network shrank. */
function present(state) {
  const { nodes, orgs } = network.settings;
  const isWanted = ([, { name = "" }]) => {
    const [, org, peer] = /^org(\d+)-peer(\d+)$/.exec(name) ?? [];
    return Number(org) <= Number(orgs) && Number(peer) < Number(nodes);
  };
  return { ...state, nodes: new Map([...state.nodes].filter(isWanted)) };
}

/** Updates the panels less often than the canvas so that they stay readable. */
function showTexts() {
  panelTimer = undefined;
  panelsShown = performance.now();
  const order = picture.order.filter((id) => shown.state.nodes.has(id));
  showPanels(shown, order, (id) => chooser.choose(id));
  countCopies();
  nameChannel();
  showLegend(network, shown.spread.block);
  actions.show(order.map((id) => nameOf(shown.state, id)));
  rules.show(network.settings);
  reader.show();
  showStory();
  $("play").textContent = player.isPlaying ? "Pause" : "Play";
  for (const box of $("kinds").querySelectorAll("input")) {
    box.checked = kinds.has(box.value);
  }
  const node = shown.observer && nameOf(shown.state, shown.observer);
  if (network.planned === 0) {
    writeAddress(network.script, { scene: guide.scene?.id, node, channel: chosenChannel });
  }
}

/** Appends the number of pushed and pulled copies to the block's status line. */
function countCopies() {
  const { channel, number } = shown.spread.block ?? {};
  const { all } = network.history.copies(`block ${number}`);
  if (channel === CHANNEL && all > 0) {
    const asked = pulled(network, number);
    $("block").textContent += `; copies pushed: ${all}${asked > 0 ? `, pulled: ${asked}` : ""}`;
  }
}

/** Labels the network's only channel as the option that shows blocks. */
function nameChannel() {
  const option = [...$("channel").options].find(({ value }) => value === CHANNEL);
  if (option && option.text === CHANNEL) {
    option.text = `blocks (${CHANNEL})`;
  }
}

function showStory() {
  const { planned } = network;
  const isComing = guide.scene || pending;
  setText($("look"), guide.look || (isComing ? "The nodes are discovering each other." : WELCOME));
  setText($("why"), guide.why);
  const rest = planned === 1 ? "One more step will run" : `${planned} more steps will run`;
  setText($("replay"), planned > 0 ? `${rest} automatically to replay this link. Use any action to take control.` : "");
  const next = guide.scene && !guide.why ? undefined : SCENES[SCENES.indexOf(guide.finished) + 1];
  for (const button of $("scenes").children) {
    button.ariaPressed = button.value === guide.scene?.id;
    button.classList.toggle("next", button.value === next?.id);
  }
}

// ---- user input

for (const scene of SCENES) {
  const button = document.createElement("button");
  button.type = "button";
  button.value = scene.id;
  button.textContent = scene.title;
  button.onclick = () => beginScene(scene);
  $("scenes").append(button);
}

for (const [kind, { plural, meaning, shape, colour }] of Object.entries(KINDS)) {
  const box = document.createElement("input");
  box.type = "checkbox";
  box.value = kind;
  box.onchange = () => {
    automaticKinds.delete(kind);
    box.checked ? kinds.add(kind) : kinds.delete(kind);
    redraw();
  };
  const label = document.createElement("label");
  label.append(box, shapeElement(shape, colour), plural);
  label.title = meaning;
  $("kinds").append(label);
}

canvas.onclick = ({ offsetX, offsetY }) => {
  const message = marks.at(offsetX, offsetY);
  if (message) {
    reader.choose(message);
  } else {
    chooser.choose(picture.nodeAt(offsetX, offsetY));
  }
};

function play(isPlaying) {
  player.play(isPlaying);
  redraw();
}

$("play").onclick = () => play(!player.isPlaying);
$("step").onclick = () => {
  player.step();
  redraw();
};
$("restart").onclick = () => {
  guide.finished = undefined;
  open("", undefined, READY_MILLIS, !stillness.matches);
};
$("speed").onchange = () => {
  const { value } = $("speed");
  player.speed = value ? Number(value) : undefined;
  redraw();
};
$("leave").onclick = () => chooser.choose(undefined);
$("channel").onchange = () => {
  chosenChannel = $("channel").value;
  if (chosenChannel.startsWith("heartbeats")) {
    kinds.add("heartbeat");
  }
  redraw();
};
document.onkeydown = (event) => {
  if (event.key === " " && event.target === document.body) {
    event.preventDefault();
    play(!player.isPlaying);
  }
};
window.onhashchange = followAddress;
new Sharing(network, () => play(false));
new ResizeObserver(redraw).observe(canvas);
matchMedia("(prefers-color-scheme: dark)").onchange = redraw;
followAddress();
