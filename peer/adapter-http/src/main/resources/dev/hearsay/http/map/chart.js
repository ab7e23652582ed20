// SPDX-License-Identifier: Apache-2.0

import { delay, durationText } from "./state.js";

const [WIDTH, HEIGHT] = [320, 124];
const [LEFT, RIGHT, TOP, BOTTOM] = [28, WIDTH - 10, 8, HEIGHT - 20];

/** Returns a curve for the chart: {name, nodes, delays}, with the delays from publication to each arrival, in order. */
export function curveOf(block, nodes, name) {
  const delays = [...block.arrivals.keys()].map((id) => delay(block, id)).filter((millis) => millis >= 0);
  return { name, nodes: Math.max(nodes, delays.length), delays: delays.sort((a, b) => a - b) };
}

/**
 * Plots the number of nodes reached against the time since publication, with a key that also states the results.
 *
 * @param current the curve to plot as a solid line, if any
 * @param previous the curve to plot as a dashed line, if any
 */
export function showChart(figure, current, previous) {
  const curves = Object.entries({ previous, current }).filter(([, curve]) => curve?.delays.length > 0);
  const key = JSON.stringify(curves);
  if (figure.dataset.shown === key) {
    return;
  }
  figure.dataset.shown = key;
  figure.classList.toggle("empty", curves.length === 0);
  const nodes = Math.max(1, ...curves.map(([, curve]) => curve.nodes));
  const end = roundUp(Math.max(10, ...curves.map(([, { delays }]) => delays.at(-1))));
  const x = (millis) => LEFT + ((RIGHT - LEFT) * millis) / end;
  const y = (count) => BOTTOM - ((BOTTOM - TOP) * count) / nodes;
  const steps = ({ delays }) => delays.map((millis, i) => `H${x(millis)}V${y(i + 1)}`).join("");
  const label = (text, left, top, anchor) => svg("text", { x: left, y: top, "text-anchor": anchor }, text);
  const chart = figure.querySelector("svg");
  chart.setAttribute("viewBox", `0 0 ${WIDTH} ${HEIGHT}`);
  chart.replaceChildren(
    svg("path", { class: "axes", d: `M${RIGHT} ${TOP}H${LEFT}V${BOTTOM}H${RIGHT}M${x(end / 2)} ${TOP}V${BOTTOM}` }),
    label(nodes, LEFT - 5, TOP + 4, "end"),
    label(0, LEFT - 5, BOTTOM + 4, "end"),
    label(durationText(end / 2), x(end / 2), HEIGHT - 4, "middle"),
    label(durationText(end), WIDTH, HEIGHT - 4, "end"),
    ...curves.map(([role, curve]) => svg("path", { class: role, d: `M${LEFT} ${BOTTOM}${steps(curve)}H${RIGHT}` })),
  );
  figure.querySelector("ul").replaceChildren(...curves.reverse().map(keyItem));
}

function keyItem([role, { name, nodes, delays }]) {
  const item = document.createElement("li");
  const time = delays.length > 1 ? ` in ${durationText(delays.at(-1)).replace(" ", "\u00a0")}` : "";
  item.className = role;
  item.textContent = `${name}: ${delays.length} of ${nodes}${time}`;
  return item;
}

/** Rounds up to a number that is easy to read, and whose half is too. */
function roundUp(millis) {
  const unit = 10 ** Math.floor(Math.log10(millis));
  return unit * [1, 2, 3, 4, 6, 8, 10].find((factor) => factor * unit >= millis);
}

function svg(name, attributes, text = "") {
  const element = document.createElementNS("http://www.w3.org/2000/svg", name);
  Object.entries(attributes).forEach(([attribute, value]) => element.setAttribute(attribute, value));
  element.textContent = text;
  return element;
}
