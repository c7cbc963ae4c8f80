// The exercise's charts and small elements. Horizontal positions are percentages, so that charts fit any width.

import { make, shape, table } from "./dom.js";
import { capital, termsOf } from "./exercise_play.js";

export const text = (words, className = "") => (words ? make("p", { className }, words) : "");
export const note = (words) => text(words, "note");
export const list = (items, className = "") => make("ul", { className }, ...items.map((item) => make("li", {}, item)));
export const box = (className, ...inside) => make("div", { className }, ...inside);

/** Return a table whose rows become labelled blocks on a phone. */
export function stacked(heads, rows) {
  const made = table(heads, rows).firstChild;
  made.className = "stacked";
  for (const cell of made.querySelectorAll("td")) cell.dataset.head = heads[cell.cellIndex];
  return made;
}

export function bar(share, colour = "") {
  return shape("svg", { class: `fig meter ${colour}`, height: 8, "aria-hidden": true },
    shape("rect", { width: `${100 * Math.max(0, Math.min(1, share || 0))}%`, height: 8, class: "f" }));
}

/** Return the table of a debrief's section, with a bar under each survival. */
export function comparison({ heads, rows }) {
  const made = stacked(heads, rows.map(({ label, mine, cells }) => [`${capital(label)}${mine ? " (yours)" : ""}`,
    ...cells.map((cell, k) => box("", cell.text, "value" in cell && !k ? bar(cell.value, "pa") : ""))]));
  rows.forEach(({ mine }, k) => made.tBodies[0].rows[k].classList.toggle("mine", mine));
  return made;
}

export const gauge = ({ value, share, label }) => box("gauge", make("strong", {}, value), bar(share), make("span", {}, label));

export function timeline({ day, days, attacks, tally }) {
  const x = (when) => `${100 * when / days}%`;
  return shape("svg", { class: "fig timeline", height: 50, role: "img", "aria-label": tally },
    shape("rect", { y: 8, width: "100%", height: 10, class: "q f pale" }), shape("rect", { y: 8, width: x(day), height: 10, class: "pa f" }),
    ...attacks.map((when) => shape("rect", { x: x(when), width: 3, height: 26, class: "ru f halo" })),
    ...[["Signing", 0, "start", "q"], [capital(tally), "50%", "middle", "ru"], ["Three years", "100%", "end", "q"]]
      .map(([words, at, anchor, colour]) => shape("text", { x: at, y: 44, "text-anchor": anchor, class: `s ${colour}` }, words)));
}

export function hundredDots(share) {
  const count = Math.round(100 * share);
  return shape("svg", { class: "fig hundred-dots", viewBox: "0 0 600 150", role: "img", "aria-label": `${count} of 100 dots are filled` },
    ...Array.from({ length: 100 }, (_, k) => shape("circle", { cx: 30 * Math.floor(k / 5) + 13, cy: 30 * (k % 5) + 15, r: 11, class: k < count ? "pa f" : "q o pale" })));
}

/** Return round ticks that enclose some values, and a function from a value to its share of the axis. */
function axis(values) {
  const [least, most] = [Math.min(...values), Math.max(...values, 1)];
  const step = [0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500].find((each) => (most - least) / each <= 6) ?? 1000;
  const [low, high] = [Math.floor(least / step), Math.ceil(most / step)];
  return { ticks: Array.from({ length: high - low + 1 }, (_, k) => (low + k) * step), share: (value) => (value / step - low) / (high - low) };
}

/** Plot dots `{ x, y, style, title, label, margins }`. With `zone`, the quadrant above both zeros is shaded and named. */
export function scatter(dots, { across, up, description, unit = "", zone = "", include = [0] }) {
  const [top, bottom] = [34, 330];
  const ends = (key, k) => dots.flatMap((dot) => (dot.margins ? [Math.max(0, dot[key] - dot.margins[k]), Math.min(100, dot[key] + dot.margins[k])] : dot[key]));
  const [xs, ys] = [axis([0, ...ends("x", 0)]), axis([...include, ...ends("y", 1)])];
  const percent = (value) => 3 + 94 * xs.share(value);
  const [x, y] = [(value) => `${percent(value)}%`, (value) => bottom - (bottom - top) * ys.share(value)];
  const tick = (value) => `${String(value).replace("-", "−")}${unit}`;
  const labels = []; // dots that would hide each other's labels share one
  for (const dot of dots.filter((each) => each.label).sort((a, b) => a.x - b.x)) {
    const near = labels.find((each) => Math.abs(percent(each.x) - percent(dot.x)) < 4 && Math.abs(y(each.y) - y(dot.y)) < 16);
    if (near) Object.assign(near, { label: `${near.label}, ${dot.label}`, y: Math.max(near.y, dot.y) });
    else labels.push({ ...dot });
  }
  return shape("svg", { class: "fig plot", height: bottom + 50, role: "img", "aria-label": description },
    shape("text", { x: -40, y: 14, class: "b s" }, up), shape("text", { x: "100%", y: bottom + 44, "text-anchor": "end", class: "b s" }, across),
    ...ys.ticks.flatMap((value) => [shape("line", { x2: "100%", y1: y(value), y2: y(value), class: value ? "grid" : "leader" }),
      shape("text", { x: -6, y: y(value) + 4, "text-anchor": "end", class: "q s" }, tick(value))]),
    ...xs.ticks.flatMap((value) => [shape("line", { x1: x(value), x2: x(value), y1: top, y2: bottom, class: value ? "grid" : "leader" }),
      shape("text", { x: x(value), y: bottom + 22, "text-anchor": "middle", class: "q s" }, tick(value))]),
    ...(zone ? [shape("rect", { x: x(0), y: top, width: `${100 - percent(0)}%`, height: y(0) - top, class: "pa f zone" }),
      shape("text", { x: "100%", dx: -6, y: top + 18, "text-anchor": "end", class: "pa b s" }, zone)] : []),
    ...dots.filter((dot) => dot.margins).flatMap((dot) => [
      shape("line", { x1: x(Math.max(0, dot.x - dot.margins[0])), x2: x(dot.x + dot.margins[0]), y1: y(dot.y), y2: y(dot.y), class: "ink" }),
      shape("line", { x1: x(dot.x), x2: x(dot.x), y1: y(dot.y - dot.margins[1]), y2: y(Math.min(100, dot.y + dot.margins[1])), class: "ink" })]),
    ...dots.map((dot) => shape("circle", { cx: x(dot.x), cy: y(dot.y), r: dot.label ? 7 : 4, class: dot.style }, shape("title", {}, dot.title))),
    ...labels.map((dot) => shape("text", { x: x(dot.x), y: y(dot.y) - 8, class: "b halo", ...(percent(dot.x) > 85 ? { dx: -8, "text-anchor": "end" } : { dx: 8 }) }, dot.label)));
}

/** Plot `drafts` by each side's gain over more war, and ring the `marked` replies, which have labels. */
export function gainsChart(talks, drafts, marked, zone = "") {
  const replyTo = (draft) => marked.findLast((each) => each.draft === draft && each.agreed)
    ?? talks.rounds.map((round) => round.replies[draft]).find((each) => each.agreed)
    ?? marked.findLast((each) => each.draft === draft) ?? talks.rounds[0].replies[draft];
  const dots = [...drafts.map((draft) => ({ ...replyTo(draft), draft, label: "" })), ...marked].filter(({ gains }) => !gains.includes(null))
    .map(({ draft, gains, agreed, label }) => ({ x: 100 * gains[0], y: 100 * gains[1], label, title: capital(termsOf(draft)), style: label ? "ring" : agreed ? "pa f" : "q f pale" }));
  return scatter(dots, { across: "Russia’s gain over more war, in points", up: "Ukraine’s gain over more war, in points", zone, description: `Drafts by each side’s gain. ${talks.zone.title}.` });
}
export const POINTS = "100 points are a side’s cost of one more year of the war.";
