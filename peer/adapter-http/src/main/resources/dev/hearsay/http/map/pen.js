// SPDX-License-Identifier: Apache-2.0

const TEXT_SIZE = 12;

/**
 * Draws on a canvas. Colors are the names of CSS custom properties, such as "--ink". Lengths are in units of 1/12 of the
 * canvas's CSS font size, so a page enlarges a drawing and its text by setting that size. By default, a unit is a pixel.
 */
export class Pen {
  context;
  /** The CSS pixels per unit, and the size of the canvas in units, as of the last call of clear. */
  zoom = 1;
  width;
  height;
  #canvas;
  #style;
  #colours = new Map();

  constructor(canvas) {
    this.#canvas = canvas;
    this.context = canvas.getContext("2d");
  }

  /** Erases the canvas, and adapts to changes in its size, its font, and the page's colors. */
  clear(width, height) {
    this.#style = getComputedStyle(this.#canvas);
    this.zoom = parseFloat(this.#style.fontSize) / TEXT_SIZE;
    width ??= this.#canvas.clientWidth / this.zoom;
    height ??= this.#canvas.clientHeight / this.zoom;
    const scale = window.devicePixelRatio * this.zoom;
    if (this.#canvas.width !== Math.round(width * scale) || this.#canvas.height !== Math.round(height * scale)) {
      this.#canvas.width = Math.round(width * scale);
      this.#canvas.height = Math.round(height * scale);
    }
    this.context.setTransform(scale, 0, 0, scale, 0, 0);
    this.context.clearRect(0, 0, width, height);
    this.context.lineJoin = "round";
    this.#colours.clear();
    this.width = width;
    this.height = height;
  }

  /** Converts a position on the canvas in CSS pixels, such as the pointer's, to units. */
  pointAt(x, y) {
    return { x: x / this.zoom, y: y / this.zoom };
  }

  #colour(name) {
    if (!this.#colours.has(name)) {
      this.#colours.set(name, this.#style.getPropertyValue(name));
    }
    return this.#colours.get(name);
  }

  /** Draws whatever the function draws with the given opacity. */
  faded(opacity, draw) {
    this.context.globalAlpha = opacity;
    draw();
    this.context.globalAlpha = 1;
  }

  stroke(path, colour, width, dash = []) {
    this.context.strokeStyle = this.#colour(colour);
    this.context.lineWidth = width;
    this.context.setLineDash(dash);
    this.context.stroke(path);
  }

  fill(path, colour) {
    this.context.fillStyle = this.#colour(colour);
    this.context.fill(path, "evenodd");
  }

  /** Draws a ring, or the given fraction of a ring, clockwise from the top. */
  ring(centre, radius, colour, width, { dash, part } = {}) {
    this.stroke(arc(centre, radius, part), colour, width, dash);
  }

  cross(centre, arm, colour, width) {
    this.stroke(placed("M-1 -1L1 1M1 -1L-1 1", centre, arm), colour, width);
  }

  /** Draws a line of text. A halo in the background color keeps the text readable on top of lines. */
  text(text, { x, y }, colour, { align = "center", size = TEXT_SIZE, isBold = false, hasHalo = true, maxWidth } = {}) {
    const { context } = this;
    this.#setFont(size, isBold);
    context.textAlign = align;
    context.textBaseline = "middle";
    if (hasHalo) {
      context.strokeStyle = this.#colour("--background");
      context.lineWidth = 4;
      context.setLineDash([]);
      context.strokeText(text, x, y, maxWidth);
    }
    context.fillStyle = this.#colour(colour);
    context.fillText(text, x, y, maxWidth);
  }

  widthOf(text, isBold = false) {
    this.#setFont(TEXT_SIZE, isBold);
    return this.context.measureText(text).width;
  }

  #setFont(size, isBold) {
    this.context.font = `${isBold ? "bold " : ""}${size}px ${this.#style.fontFamily}`;
  }
}

export function arc({ x, y }, radius, part = 1) {
  const path = new Path2D();
  path.arc(x, y, radius, -Math.PI / 2, (2 * part - 0.5) * Math.PI);
  return path;
}

export function rectangle(left, top, width, height) {
  const path = new Path2D();
  path.rect(left, top, width, height);
  return path;
}

export function polyline(points) {
  const path = new Path2D();
  points.forEach(({ x, y }) => path.lineTo(x, y));
  return path;
}

/** Scales and rotates SVG path data that is centered on the origin, and moves it to a point. */
export function placed(shape, { x, y }, size, angle = 0) {
  const [cos, sin] = [size * Math.cos(angle), size * Math.sin(angle)];
  const path = new Path2D();
  path.addPath(new Path2D(shape), new DOMMatrix([cos, sin, -sin, cos, x, y]));
  return path;
}
