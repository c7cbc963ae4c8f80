// Download a chart as SVG or PNG, with its title and source note, or its data as CSV.

import { link, make, save, shape } from "./dom.js";

const STYLES = ["fill", "fill-opacity", "stroke", "stroke-width", "stroke-dasharray", "stroke-linejoin", "stroke-linecap", "opacity", "display",
  "font-family", "font-size", "font-weight", "font-style", "letter-spacing", "text-anchor", "paint-order", "vector-effect"];
const MARGIN = 24;
const CREDIT = "Source: Ceasefire. A simulation, not a forecast.";

export const csv = (rows) => rows.map((row) => `${row.map((cell) => (typeof cell === "string" ? `"${cell.replaceAll('"', '""')}"` : cell ?? "")).join(",")}\n`).join("");

/** Copy an element's computed style into attributes, so that the copy needs no style sheet. */
function copyStyle(from, to) {
  const style = getComputedStyle(from);
  for (const name of STYLES) to.setAttribute(name, style.getPropertyValue(name));
}

/** Return an SVG copy of a chart or of a one-line HTML label, at its position on the screen. */
function copy(element) {
  const { x, y, width, height } = element.getBoundingClientRect();
  if (!(element instanceof SVGElement)) {
    const { color, fontFamily, fontSize, fontWeight } = getComputedStyle(element);
    return shape("text", { x, y: y + height / 2, dy: ".33em", fill: color, "font-family": fontFamily, "font-size": fontSize, "font-weight": fontWeight }, element.textContent);
  }
  const clone = element.cloneNode(true);
  const originals = element.querySelectorAll("*");
  clone.querySelectorAll("*").forEach((each, k) => copyStyle(originals[k], each));
  for (const [name, value] of Object.entries({ x, y, width, height, overflow: getComputedStyle(element).overflow })) clone.setAttribute(name, value);
  return clone;
}

/** Break a text into lines that fit a width in a CSS font. */
function wrap(text, font, width) {
  const ruler = Object.assign(make("canvas").getContext("2d"), { font });
  const lines = [];
  for (const word of text.trim().split(/\s+/)) {
    if (lines.length && ruler.measureText(`${lines.at(-1)} ${word}`).width <= width) lines.push(`${lines.pop()} ${word}`);
    else lines.push(word);
  }
  return lines;
}

/** Return the text of a self-contained SVG file that shows the charts as they are laid out on the screen. */
function picture({ title, note, charts }) {
  const visible = charts.filter((each) => each.getClientRects().length);
  const boxes = visible.flatMap((each) => [each, ...each.querySelectorAll("text")]).map((each) => each.getBoundingClientRect()).filter((box) => box.width);
  const [left, top] = ["left", "top"].map((edge) => Math.min(...boxes.map((box) => box[edge])));
  const [right, bottom] = ["right", "bottom"].map((edge) => Math.max(...boxes.map((box) => box[edge])));
  const { color, backgroundColor, fontFamily } = getComputedStyle(document.body);
  let y = MARGIN / 2;
  const paragraph = (text, size, weight, family) => wrap(text, `${weight} ${size}px ${family}`, right - left)
    .map((line) => shape("text", { x: MARGIN, y: y += 1.3 * size, fill: color, "font-size": size, "font-weight": weight, "font-family": family }, line));
  const heading = paragraph(title, 26, 700, 'Georgia, "Liberation Serif", serif');
  const body = shape("g", { transform: `translate(${MARGIN - left} ${y + MARGIN - top})` }, ...visible.map(copy));
  y += bottom - top + 1.5 * MARGIN;
  const notes = [note ?? "", CREDIT].flatMap((text) => paragraph(text, 13, 400, fontFamily));
  const size = { width: Math.ceil(right - left + 2 * MARGIN), height: Math.ceil(y + MARGIN) };
  return new XMLSerializer().serializeToString(shape("svg", { ...size, viewBox: `0 0 ${size.width} ${size.height}` },
    shape("title", {}, title), shape("rect", { ...size, fill: backgroundColor }), ...heading, body, ...notes));
}

async function png(svg) {
  const image = make("img", { src: `data:image/svg+xml,${encodeURIComponent(svg)}` });
  await image.decode();
  const canvas = make("canvas", { width: 2 * image.width, height: 2 * image.height });
  canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve) => { canvas.toBlob(resolve); });
}

/** Return a row of download buttons. `content()` returns the current `title`, `note`, `charts` and data `rows`. */
export function downloads(name, content) {
  const formats = [["PNG", "png", () => png(picture(content()))], ["SVG", "svg", () => picture(content())], ["Data (CSV)", "csv", () => csv(content().rows)]];
  return make("p", { className: "note downloads" }, "Download:", ...formats.map(([label, ending, file]) => (
    link(label, async () => save(`ceasefire-${name}.${ending}`, await file()), { ariaLabel: `${label} of the chart: ${name.replaceAll("-", " ")}` }))));
}
