// SPDX-License-Identifier: Apache-2.0

import { Actions } from "./actions.js";
import { readAddress, writeAddress } from "./address.js";
import { showChart } from "./chart.js";
import { Chooser } from "./chooser.js";
import { curveOfBlock, drawingOf, frozen } from "./drawing.js";
import { Figure } from "./figure.js";
import { KindChoice } from "./kinds.js";
import { showLegend } from "./legend.js";
import { Marks } from "./marks.js";
import { CHANNEL } from "./network.js";
import { setText, showPanels } from "./panels.js";
import { Presentation } from "./presentation.js";
import { Reader } from "./reader.js";
import { Rewind } from "./rewind.js";
import { Rules } from "./rules.js";
import { SCENES } from "./scenes.js";
import { Session } from "./session.js";
import { Sharing } from "./sharing.js";
import { nameOf } from "./state.js";
import { Story } from "./story.js";

/* Connects the session to the elements of the page. */

const PANEL_MILLIS = 250;

/** The interval between redraws while the simulation runs at full speed. */
const HASTY_MILLIS = 250;

/** Playback pauses after this many minutes without user input, so that a forgotten tab does not drain the battery. */
const IDLE_MINUTES = 10;

const MAX_SCENE_NAME_LENGTH = 40;

const $ = (id) => document.getElementById(id);
const stillness = matchMedia("(prefers-reduced-motion: reduce)");
const canvas = $("picture");
const figure = new Figure($("now"), $("now-text"));
const earlierFigure = new Figure($("before"), $("before-text"));
const marks = new Marks(figure.picture);
const kinds = new KindChoice($("kinds"), redraw);
const session = new Session(kinds.shown, { onOpened, onActed, onRecorded: () => rewind.extend() });
const { network, guide, player } = session;
const story = new Story(session, (scene) => session.beginScene(scene));
const rewind = new Rewind($("time"), network, (millis) => change(() => session.seek(millis)));
const reader = new Reader(network, redraw);
const actions = new Actions(session, (action, value) => act(() => session.act(action, value)), redraw);
const rules = new Rules((name, value) => act(() => session.change(name, value)));
const presentation = new Presentation(session, change);
const sharing = new Sharing(session, change, updateAddress);

/** The state, and the nodes that the user has selected in it: {state, observer, focused, hovered}. */
const selection = {};
const chooser = new Chooser(canvas, figure.picture, selection, redraw);
/** The most recently selected node, which also becomes the target of the action buttons. */
let chosen;
/** What the user has chosen to trace: CHANNEL, or "heartbeats of NODE". */
let chosenChannel;
/** The current drawing, and the one of an earlier moment that the scene compares it with. */
let drawing;
let earlier;
let frame;
let drawn = -Infinity;
let panelTimer;
let panelsShown = -Infinity;
let lastInput = performance.now();
let isIdle = false;

/** Starts the run that the URL fragment describes. Without a run or a scene, the first scene plays if motion is welcome. */
function followAddress() {
  const { script, scene, node, channel, isPresenting } = readAddress();
  const named = SCENES.find(({ id }) => id === scene);
  const opening = script || scene || stillness.matches ? undefined : SCENES[0];
  session.follow(script, named ?? opening, !stillness.matches);
  const { problem } = session;
  presentation.turn(isPresenting);
  session.problem = problem;
  if (scene && !named) {
    session.problem ||= `There is no scene named "${scene.slice(0, MAX_SCENE_NAME_LENGTH)}". Choose one of the scenes above.`;
  }
  chosenChannel = channel;
  selection.observer = network.idOf(node);
}

function onOpened() {
  kinds.reset();
  rewind.reset();
  chosenChannel = earlier = reader.chosen = selection.observer = undefined;
  queueMicrotask(() => story.show());
  redraw();
}

/** Returns to the overview if an action affects the node whose view is shown, so that the effect is visible. */
function onActed(value) {
  chosenChannel = reader.chosen = undefined;
  if (value.split(",").some((name) => network.idOf(name) === selection.observer)) {
    selection.observer = undefined;
  }
}

/** Applies a user's change and shows its effect. */
function change(apply) {
  apply();
  story.show();
  presentation.show();
  redraw();
}

/** Applies an action or a setting. On a phone, its control is below the map, so this scrolls back to the caption. */
function act(apply) {
  change(apply);
  if ($("story").getBoundingClientRect().top < 0 || canvas.getBoundingClientRect().bottom > innerHeight) {
    $("story").scrollIntoView();
  }
}

// ---- rendering

/** Schedules a redraw for the next frame. Repeated calls are coalesced. At full speed, it does not wait for a frame. */
function redraw() {
  frame ??= player.isHasty ? setTimeout(() => draw(performance.now())) : requestAnimationFrame(draw);
}

function draw(now) {
  frame = undefined;
  player.slowsDown = !stillness.matches;
  const { isMoving: wasMoving, isStepping: wasStepping } = player;
  session.advance(now);
  kinds.suggest(guide.caption.kinds);
  if (wasStepping && !player.isStepping) {
    reader.choose(network.messages.latest?.id);
  }
  if (player.isPlaying && now - lastInput > IDLE_MINUTES * 60_000) {
    isIdle = true;
    player.play(false);
  }
  sharing.update();
  if (player.isHasty && now - drawn < HASTY_MILLIS) {
    redraw();
    return;
  }
  drawFigures();
  rewind.show(player.isMoving);
  $("clock").textContent = `${(network.millis / 1000).toFixed(3)} s`;
  drawn = performance.now();
  if (player.isMoving) {
    redraw();
  } else if (wasMoving) {
    panelsShown = -Infinity;
  }
  panelTimer ??= setTimeout(showTexts, Math.max(0, panelsShown + PANEL_MILLIS - now));
}

function drawFigures() {
  const { scene, why } = guide.caption;
  if (!network.state.views.has(selection.observer)) {
    selection.observer = undefined;
  }
  if (selection.observer && selection.observer !== chosen) {
    actions.node = nameOf(network.state, selection.observer);
    $("node-details").open = true;
    $("news").textContent = `Selected ${actions.node}`;
  }
  chosen = selection.observer;
  const { topic, member } = subject();
  network.messages.author = topic === "heartbeat" ? member : undefined;
  drawing = drawingOf(network, topic, member);
  selection.state = drawing.state;
  const other = topic === scene?.topic && scene.otherMember?.(network);
  $("before").classList.toggle("earlier", !other);
  earlierFigure.draw(other ? drawingOf(network, topic, other) : earlierDrawing(scene));
  drawing = { ...drawing, ...(topic === guide.caption.topic && scene?.annotate?.(network, drawing)), ...selection };
  figure.draw(
    chosen ? { ...drawing, title: `${drawing.title} (view from ${nameOf(network.state, chosen)})` } : drawing,
  );
  const isFinal = scene && why && !player.isMoving && !reader.chosen;
  marks.draw(network, player.isSlow && !isFinal ? network.messages.visible : [], drawing.arrows ?? [], reader.chosen);
}

/** Returns what to draw, as {topic, member}. The user's choices take precedence over the caption. */
function subject() {
  const { scene, topic, member } = guide.caption;
  const author = /^heartbeats of (.+)/.exec(chosenChannel)?.[1];
  if (network.idOf(author)) {
    return { topic: "heartbeat", member: author };
  }
  const selected = selection.observer && nameOf(network.state, selection.observer);
  return {
    topic: chosenChannel === CHANNEL ? "block" : topic,
    member: member ?? selected ?? (scene ? undefined : actions.node),
  };
}

/** Returns the drawing that a scene keeps next to the current one, once its time has passed. */
function earlierDrawing(scene) {
  const millis = scene?.before?.(network);
  if (!(millis >= network.begin && millis < network.millis)) {
    return undefined;
  }
  earlier ??= network.at(millis, () => {
    const then = drawingOf(network, scene.topic ?? "block", scene.member?.(network));
    return frozen({ ...then, ...scene.annotate?.(network, then) });
  });
  return earlier;
}

/** Updates the panels less often than the canvas so that they stay readable. */
function showTexts() {
  panelTimer = undefined;
  panelsShown = performance.now();
  const { state, spread, timeouts } = drawing;
  const order = figure.picture.order.filter((id) => state.nodes.has(id));
  const names = order.map((id) => nameOf(state, id));
  const channels = [CHANNEL, ...names.map((name) => `heartbeats of ${name}`)];
  const traced = network.messages.author ? `heartbeats of ${network.messages.author}` : CHANNEL;
  showPanels({ ...drawing, channels, traced, heightText: (height) => height - 1 || "" }, order, (id) =>
    chooser.choose(id),
  );
  setText($("channel").options[0], "blocks");
  const organizations = [...new Set(order.map((id) => state.nodes.get(id).organization))];
  const hasNumbers = spread.block && !spread.block.isHeartbeat;
  showLegend($("legend"), new Set([...figure.symbols, ...earlierFigure.symbols, ...(hasNumbers ? ["number"] : [])]), {
    traced: spread.block?.isHeartbeat ? "the heartbeat" : "the block",
    member: drawing.isPlain ? "the peer" : timeouts && nameOf(state, timeouts.member),
    organizations: organizations.length > 1 ? organizations : [],
  });
  if ($("description").open) {
    earlierFigure.describe();
    figure.describe(marks.drawn);
  }
  showCurves(spread.block);
  actions.show(names);
  rules.show(session.outlook.settings);
  reader.show();
  story.show(player.isMoving);
  presentation.show();
  setText($("play"), player.isPlaying ? "Pause" : "Play");
  setText($("pace"), isIdle ? `Paused after ${IDLE_MINUTES} minutes without input` : player.paceText);
  updateAddress();
}

/** Records the run in the URL. While the user only looks at the past, the URL keeps the whole run. */
function updateAddress() {
  if (!network.isPast) {
    writeAddress(session.script, {
      scene: guide.scene?.id,
      node: selection.observer && nameOf(network.state, selection.observer),
      channel: chosenChannel,
    });
  }
}

/** Compares a block with the one before it, or with the last block of the previous run. */
function showCurves(block) {
  const before = block && network.block(block.number - 1);
  const previous = before ? curveOfBlock(network, before) : session.previous;
  showChart($("chart"), block && curveOfBlock(network, block), block && !block.isHeartbeat ? previous : undefined);
}

// ---- user input

function play(isPlaying) {
  change(() => player.play(isPlaying));
}

/** Closes or clears one thing, wherever the focus is. */
function dismiss() {
  if (sharing.isOpen) {
    sharing.close();
  } else if (reader.isOpen) {
    reader.choose(undefined);
  } else if (selection.observer) {
    chooser.choose(undefined);
  } else {
    change(() => presentation.turn(false));
  }
}

canvas.onclick = ({ offsetX, offsetY }) => {
  const message = marks.at(offsetX, offsetY);
  if (message) {
    reader.choose(message);
  } else {
    chooser.choose(figure.picture.nodeAt(offsetX, offsetY));
  }
};
canvas.addEventListener("keydown", ({ key, shiftKey, ctrlKey, altKey, metaKey }) => {
  if (key.toLowerCase() === "m" && !(ctrlKey || altKey || metaKey)) {
    reader.choose(marks.neighborOf(reader.chosen, shiftKey));
  }
});
$("description").ontoggle = redraw;
$("play").onclick = () => play(!player.isPlaying);
$("step").onclick = () => change(() => player.step());
$("restart").onclick = () => session.reset(!stillness.matches);
$("speed").onchange = () => change(() => (player.speed = Number($("speed").value) || undefined));
$("leave").onclick = () => chooser.choose(undefined);
$("channel").onchange = () => {
  chosenChannel = $("channel").value;
  if (chosenChannel !== CHANNEL) {
    kinds.choose("heartbeat", true);
  }
  redraw();
};
document.onkeydown = (event) => {
  if (event.key === " " && (event.target === document.body || event.target === $("time"))) {
    event.preventDefault();
    play(!player.isPlaying);
  }
};
// This listener takes Escape before the map does, so that one key press has one effect.
document.addEventListener(
  "keydown",
  (event) => {
    if (event.key === "Escape") {
      event.stopPropagation();
      dismiss();
    }
  },
  { capture: true },
);
for (const type of ["click", "keydown", "input"]) {
  document.addEventListener(type, () => ([lastInput, isIdle] = [performance.now(), false]), { capture: true });
}
window.onhashchange = followAddress;
new ResizeObserver(redraw).observe(canvas);
matchMedia("(prefers-color-scheme: dark)").onchange = redraw;
followAddress();
document.documentElement.classList.add("started");
if (presentation.isOn) {
  // The button could not take the focus while the page was hidden.
  $("next").focus();
}
