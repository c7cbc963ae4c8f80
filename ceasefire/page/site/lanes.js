// A timeline with one row for each party: bars, and dated sentences below them. Rows come from ceasefire/page/replay/rows.py.

import { make } from "./dom.js";

export const capital = (text) => text[0].toUpperCase() + text.slice(1);

/** Return an hour of the cease-fire as "Day 10, 12:30". */
export function dayAndTime(hour) {
  const minutes = Math.floor(hour * 60 + 1e-6);
  const padded = (number) => String(number).padStart(2, "0");
  return `Day ${Math.floor(minutes / 1440)}, ${padded(Math.floor(minutes / 60) % 24)}:${padded(minutes % 60)}`;
}

/**
 * Draw rows over the hours `from` to `to` into `holder`, and return a function that reveals them up to an hour.
 * Times are labelled in days if `inDays` is set. Each row shows its calls and its latest `most` sentences.
 */
export function lanes(holder, rows, { from, to, title, inDays = false, most = Infinity }) {
  const unit = inDays ? 24 : 1;
  const length = (to - from) / unit;
  const share = (hour) => 100 * Math.min(1, Math.max(0, (hour - from) / (to - from)));
  const placed = (element, hour) => { element.style.left = `${share(hour)}%`; return element; };
  const step = (inDays ? [1, 5, 10, 30, 60, 90, 365] : [1, 6, 12, 24, 48, 120, 240]).find((each) => length / each <= 7) ?? Math.ceil(length / 6);
  const ticks = Array.from({ length: Math.floor(length / step + 1e-6) + 1 }, (_, k) => placed(make("span", {}, k * step), from + k * step * unit));
  const stamp = (hour) => (hour < from ? "Earlier" : inDays ? `Day ${Math.floor((hour - from) / 24)}` : `Hour ${Math.round(hour - from)}`);

  const drawn = rows.map((row) => {
    const elapsed = make("i", { className: "lane-elapsed" });
    const bars = row.bars.map(([start, , inEffect]) => placed(make("i", { className: inEffect ? "lane-bar" : "lane-bar lane-pale" }), start));
    const dots = row.notes.map(([hour]) => placed(make("i", { className: "lane-event" }), hour));
    const notes = row.notes.map(([hour, text]) => make("span", { className: "lane-note" }, make("b", {}, `${stamp(hour)} `), `${text} `));
    const details = row.notes.map(([, , lines], k) => lines.length && make("div", {}, make("p", {}, notes[k].cloneNode(true)), make("ul", {}, ...lines.map((line) => make("li", {}, line)))));
    const more = make("details", {}, make("summary", {}, "Each state’s choice and reasons"), ...details.filter(Boolean));
    const idle = make("span", { className: "lane-idle" }, row.idle);
    const element = make("div", { className: "lane" }, make("b", {}, row.name), make("div", { className: "lane-track" }, elapsed, ...bars, ...dots), make("p", {}, idle, ...notes), more);
    element.style.setProperty("--own", `var(--${row.colour})`);
    function reveal(now) {
      elapsed.style.width = `${share(Math.min(now, row.until ?? now))}%`;
      row.bars.forEach(([start, end], k) => { bars[k].style.width = `${Math.max(0, share(Math.min(end ?? now, now)) - share(start))}%`; });
      const past = row.notes.filter(([hour]) => hour <= now).length;
      row.notes.forEach(([hour, , , isCall], k) => {
        notes[k].hidden = k >= past || (k < past - most && !isCall);
        dots[k].hidden = k >= past || hour < from;
        if (details[k]) details[k].hidden = k >= past;
      });
      idle.hidden = past > 0;
      more.hidden = !details.slice(0, past).some(Boolean);
    }
    return { element, reveal };
  });
  holder.replaceChildren(make("div", { className: "lane lane-axis" }, make("p", {}, title), make("div", { ariaHidden: "true" }, ...ticks)), ...drawn.map(({ element }) => element));
  return (now) => { for (const { reveal } of drawn) reveal(now); };
}
