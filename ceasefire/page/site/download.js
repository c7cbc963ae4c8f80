// Download a chart as SVG or PNG, with its title and source note, or its data as CSV.

import { link, make, save, shape } from "./dom.js";

const STYLES = ["fill", "fill-opacity", "stroke", "stroke-width", "stroke-dasharray", "stroke-linejoin", "stroke-linecap", "opacity",
  "font-size", "font-weight", "font-style", "letter-spacing", "text-anchor"];
const LENGTHS = ["x", "y", "x1", "y1", "x2", "y2", "cx", "cy", "r", "width", "height"];
const MARGIN = 24;
const CREDIT = "Source: Ceasefire. A simulation, not a forecast.";

export const csv = (rows) => rows.map((row) => `${row.map((cell) => (typeof cell === "string" ? `"${cell.replaceAll('"', '""')}"` : cell ?? "")).join(",")}\n`).join("");

const rulerFor = (font) => Object.assign(make("canvas").getContext("2d"), { font });

/** Return a list of font families that starts with the one in use here. Office programs try only the first. */
function installed(families) {
  const width = (family, fallback) => rulerFor(`40px ${family}, ${fallback}`).measureText("Cease-fire").width;
  const names = families.split(/,\s*/);
  return names.slice(names.findIndex((name) => width(name, "monospace") === width(name, "serif"))).join(", ").replaceAll('"', "'");
}

/** Return a length attribute of an SVG element in pixels, whether it was given in pixels, per cent or ems. */
function pixels(element, name) {
  const length = element[name]?.baseVal;
  return (length instanceof SVGLengthList ? length[0] : length)?.value ?? 0;
}

/**
 * Return copies of an element of a chart that need no style sheet and none of the SVG features that office programs
 * lack: nested drawings, relative lengths, shifted text and `paint-order`.
 */
function flatten(element) {
  if (!(element instanceof SVGElement)) return [element.textContent];
  const style = getComputedStyle(element);
  if (style.display === "none") return [];
  const clone = element.cloneNode();
  clone.append(...[...element.childNodes].flatMap(flatten));
  for (const name of ["class", "dx", "dy"]) clone.removeAttribute(name);
  for (const name of STYLES) clone.setAttribute(name, style.getPropertyValue(name).replaceAll("px", ""));
  for (const name of LENGTHS.filter((each) => element.hasAttribute(each))) clone.setAttribute(name, pixels(element, name));
  if (!element.matches("text")) return [clone];
  clone.setAttribute("font-family", installed(style.fontFamily));
  for (const name of ["x", "y"]) clone.setAttribute(name, pixels(element, name) + pixels(element, `d${name}`));
  if (!style.paintOrder.startsWith("stroke")) return [clone];
  const halo = clone.cloneNode(true);
  halo.setAttribute("aria-hidden", true);
  clone.setAttribute("stroke", "none");
  return [halo, clone];
}

/** Return an SVG copy of a chart or of a one-line HTML label, at its position on the screen. */
function copy(element) {
  if (element instanceof SVGElement) {
    const { a, b, c, d, e, f } = element.getScreenCTM();
    return shape("g", { transform: `matrix(${[a, b, c, d, e, f].join(" ")})` }, ...[...element.children].flatMap(flatten));
  }
  const { x, y, height } = element.getBoundingClientRect();
  const { color, fontFamily, fontSize, fontWeight } = getComputedStyle(element);
  const size = parseFloat(fontSize);
  return shape("text", { x, y: y + height / 2 + size / 3, fill: color, "font-family": installed(fontFamily), "font-size": size, "font-weight": fontWeight }, element.textContent);
}

/** Break a text into lines that fit a width in a CSS font. */
function wrap(text, font, width) {
  const ruler = rulerFor(font);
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
    .map((line) => shape("text", { x: MARGIN, y: y += 1.3 * size, fill: color, "font-size": size, "font-weight": weight, "font-family": installed(family) }, line));
  const heading = paragraph(title, 26, 700, 'Georgia, "Liberation Serif", serif');
  const body = shape("g", { transform: `translate(${MARGIN - left} ${y + MARGIN - top})` }, ...visible.map(copy));
  y += bottom - top + 1.5 * MARGIN;
  const notes = [note ?? "", CREDIT].flatMap((text) => paragraph(text, 13, 400, fontFamily));
  const size = { width: Math.ceil(right - left + 2 * MARGIN), height: Math.ceil(y + MARGIN) };
  return new XMLSerializer().serializeToString(shape("svg", { ...size, viewBox: `0 0 ${size.width} ${size.height}` },
    shape("title", {}, title), shape("rect", { ...size, fill: backgroundColor }), ...heading, body, ...notes));
}

/** Return a PNG file of an SVG text, at twice its size. */
export async function png(svg) {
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
