// SPDX-License-Identifier: Apache-2.0

/*
 * Each organization has both a color and a shape, so that the map does not rely on color alone. The colors are defined
 * in map.css as --organization-0 and so on.
 */

export const CIRCLE = "M1 0A1 1 0 1 1 -1 0A1 1 0 1 1 1 0Z";
export const HEART = "M0 1.1C-2 -.3 -1.1 -1.1 -.6 -1.1Q-.1 -1.1 0 -.5Q.1 -1.1 .6 -1.1C1.1 -1.1 2 -.3 0 1.1Z";

const COLOURS = 7;
const SHAPES = [
  CIRCLE,
  "M-.9 -.9H.9V.9H-.9Z",
  "M0 -1.2L1.2 0L0 1.2L-1.2 0Z",
  "M0 -1.35L1.2 .8H-1.2Z",
  "M-.55 -1H.55L1.15 0L.55 1H-.55L-1.15 0Z",
];

/** Organizations are numbered in order of first appearance, so that their symbols never change. */
const numbers = new Map();

export function symbolOf(organization = "") {
  if (!numbers.has(organization)) {
    numbers.set(organization, numbers.size);
  }
  const number = numbers.get(organization);
  return { colour: `--organization-${number % COLOURS}`, shape: SHAPES[number % SHAPES.length] };
}

/** Creates an element with an organization's symbol, to be placed before a name. */
export function symbolElement(organization) {
  const { colour, shape } = symbolOf(organization);
  return shapeElement(shape, colour);
}

/** Creates an element that shows a shape at the height of the surrounding text. */
export function shapeElement(shape, colour) {
  const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  const path = document.createElementNS("http://www.w3.org/2000/svg", "path");
  svg.setAttribute("viewBox", "-1.3 -1.3 2.6 2.6");
  svg.setAttribute("class", "symbol");
  svg.setAttribute("aria-hidden", "true");
  path.setAttribute("d", shape);
  path.style.fill = `var(${colour})`;
  svg.append(path);
  return svg;
}
