// The player of the replay: a timeline of all violations, a caption, the map, and a row for each party.

import { $, make, shape } from "./dom.js";
import { capital, dayAndTime, lanes } from "./lanes.js";
import { map, sectorLabel } from "./map.js";
import { typedNumber } from "./numbers.js";

const LEVELS = ["", "harassing fire", "sustained shelling", "deep strikes", "a local incursion", "a major attack"];
const STRIKES = 3;
const INCURSION = 4;
const fill = (side) => `${side.toLowerCase()}-fill`;

/** Return the map's marks for the violations under way and for recent deep strikes. */
function mapMarks(active, strikes) {
  return [
    ...strikes.map(({ target }) => ({ place: target, colour: "ru", size: 12, ring: true, text: `Strike on ${target}` })),
    ...active.filter(({ side, now }) => side !== "Russia" || now !== STRIKES).sort((a, b) => b.now - a.now).map(({ side, sector, now }) => ({
      place: sector, colour: side === "Russia" ? "ru" : "ua", size: 9 + 2 * now, ring: now >= INCURSION, text: `${capital(LEVELS[now])} by ${side}, ${sectorLabel(sector)}`,
    })),
  ];
}

/** Return the breach to show at an hour: the most severe one under way, else an open one, else the latest. */
function breachAt(run, t) {
  const rank = ({ ceased, to, weight }) => (t <= (ceased ?? t) ? 100 + weight : t <= (to ?? t) ? weight : (to - t) / run.end);
  return run.breaches.filter(({ from }) => from <= t).sort((a, b) => rank(b) - rank(a) || b.from - a.from)[0];
}

/** Draw the rows of a breach, and return a function that reveals them up to an hour. */
function breachRows(run, breach) {
  $("#breach").textContent = breach ? `The response: ${sectorLabel(breach.sector)}, from day ${Math.floor(breach.from / 24)}` : "No breach has needed a response yet";
  const tiers = run.tiers.map(({ name, opens, due }, k) => `Tier ${k + 1} (hours ${opens} to ${due}): ${name}.`).join("\n") || "With monitoring only, nobody is bound to respond.";
  $("#rows-key").textContent = `${breach ? "In the rows, pale bars show an inquiry or a response that is still building up.\n" : ""}${tiers}`;
  if (!breach) {
    const empty = (run.breaches[0]?.rows ?? []).map((row) => ({ ...row, bars: [], notes: [], until: 0 }));
    return lanes($("#rows"), empty, { from: 0, to: 125, title: "Hours since a breach" });
  }
  const end = breach.to ?? run.end;
  const reveal = lanes($("#rows"), breach.rows, { from: breach.from, to: Math.max(end, breach.from + 125), title: "Hours since the breach", most: 3 });
  return (t) => reveal(Math.min(t, end));
}

const [LEFT, RIGHT, TRACK, MIDDLE, STEP] = [62, 16, 44, 98, 8];

/** Draw the timeline of all violations, and return a function that reveals it up to an hour. */
function chart(run, go) {
  const svg = $("#chart");
  const wide = Math.max(280, $("#time").clientWidth);
  const small = wide < 600;
  const x = (t) => LEFT + ((wide - LEFT - RIGHT) * t) / run.end;
  const high = MIDDLE + 3 * STEP + 24;
  svg.setAttribute("viewBox", `0 0 ${wide} ${high}`);
  svg.style.height = `${high}px`;
  Object.assign($("#hour").style, { width: `${wide - LEFT - RIGHT + 16}px`, marginLeft: `${LEFT - 8}px` });
  const past = shape("rect", { x: 0, y: 0, width: 0, height: high });
  const clip = shape("clipPath", { id: "past" });
  clip.append(past);
  const ahead = shape("rect", { class: "ahead-area", y: TRACK + 12, height: high - TRACK - 32 });
  const bars = shape("g", { "clip-path": "url(#past)" });
  svg.replaceChildren(clip, ahead, shape("line", { class: "axis", x1: LEFT, x2: wide - RIGHT, y1: MIDDLE, y2: MIDDLE }), bars);
  for (const { side, steps, to } of run.spells) {
    steps.forEach(([from, level], k) => {
      const width = Math.max(1.2, x(steps[k + 1]?.[0] ?? to ?? run.end) - x(from));
      const height = level * STEP;
      bars.append(shape("rect", { class: `bar ${fill(side)}`, x: x(from), width, y: side === "Russia" ? MIDDLE - height : MIDDLE, height }));
    });
  }
  const name = (y, text) => shape("text", { class: fill(text), x: LEFT - 8, y, "text-anchor": "end" }, text);
  svg.append(name(MIDDLE - 12, "Russia"), name(MIDDLE + 18, "Ukraine"));
  const days = run.end / 24;
  const every = [1, 2, 5, 10, 30, 60, 90, 180, 365].find((d) => days / d <= (small ? 5 : 14)) ?? 730;
  for (let day = every; day < days; day += every) {
    svg.append(shape("text", { x: x(24 * day), y: high - 4, "text-anchor": "middle" }, day === every ? `day ${day}` : day));
  }
  const marks = run.moments.filter((moment) => moment.key).map((moment) => {
    const mark = shape("circle", { cx: x(moment.t), cy: TRACK, r: moment.weight >= 7 ? 6 : 4.5 });
    mark.append(shape("title", {}, moment.text));
    return { moment, mark };
  });
  const taken = [[], []];
  for (const { moment } of [...marks].sort((a, b) => b.moment.weight - a.moment.weight).filter((each) => each.moment.label)) {
    const width = 7.2 * moment.label.length + 10;
    const middle = Math.min(Math.max(x(moment.t), width / 2), wide - width / 2);
    const row = taken.findIndex((spans) => spans.every(([a, b]) => middle + width / 2 < a || middle - width / 2 > b));
    if (row < 0) continue;
    taken[row].push([middle - width / 2, middle + width / 2]);
    const y = TRACK - 12 - 15 * row;
    if (row) svg.append(shape("line", { class: "stem", x1: x(moment.t), x2: x(moment.t), y1: y + 3, y2: TRACK }));
    svg.append(shape("text", { x: middle, y, "text-anchor": "middle" }, moment.label));
  }
  const played = shape("line", { class: "played", x1: LEFT, y1: TRACK, y2: TRACK });
  const head = shape("line", { class: "head", y1: TRACK - 8, y2: high - 20 });
  svg.append(shape("line", { class: "track", x1: LEFT, x2: wide - RIGHT, y1: TRACK, y2: TRACK }), played, ...marks.map((m) => m.mark), head);
  const counts = ["Russia", "Ukraine"].map((side) => `${run.spells.filter((s) => s.side === side).length} by ${side}`).join(", ");
  svg.setAttribute("aria-label", `Violations over ${Math.round(days)} days: ${counts}. Russia's above the line, Ukraine's below; taller is more severe.`);
  svg.onpointerdown = $("#hour").onpointerdown = (event) => { // a press near a moment goes to the moment
    const at = event.clientX - svg.getBoundingClientRect().left;
    const near = marks.find(({ moment }) => Math.abs(x(moment.t) - at) < 8);
    if (event.currentTarget !== svg && !near) return;
    event.preventDefault();
    go(near ? near.moment.t : (run.end * (at - LEFT)) / (wide - LEFT - RIGHT));
  };
  return (t) => {
    past.setAttribute("width", x(t));
    played.setAttribute("x2", x(t));
    ahead.setAttribute("x", x(t));
    ahead.setAttribute("width", Math.max(0, wide - RIGHT - x(t)));
    head.setAttribute("x1", x(t));
    head.setAttribute("x2", x(t));
    for (const { moment, mark } of marks) {
      mark.setAttribute("class", `mark ${moment.t > t ? "ahead" : ""}`);
    }
  };
}

/** Return the caption for an hour: a recent event with its own time, or else the situation at that hour. */
function caption(run, t, active) {
  const worst = Math.max(0, ...active.map((s) => s.now));
  const past = run.moments.filter((m) => m.t <= t);
  const last = past.at(-1);
  if (t >= run.end || last?.t === t || (last?.weight >= 4 && t - last.t < 3)) return last;
  const foremost = past.filter((m) => t - m.t < 24).sort((a, b) => b.weight - a.weight || b.t - a.t)[0];
  if (foremost && (foremost.weight >= 5 || worst)) return foremost;
  const going = active.find((each) => each.now === worst);
  if (!going) return { weight: 0, text: "The line is quiet." };
  return { weight: worst >= INCURSION ? 7 : 1, text: `${capital(LEVELS[worst])} by ${going.side} ${worst === STRIKES ? "go" : "goes"} on.` };
}

const EVENT = 4; // minimum weight of the events at which "Next event" stops
const PACE = [300, 200, 150, 80, 14, 14]; // hours a second by the most severe violation: quiet days pass fast

export function stage({ ended, moved }) {
  const paint = map($("#map"));
  let [run, grow, said, breach, reveal] = [];
  let [t, playing, rest, last, poster] = [0, false, 0, 0, false];
  const going = () => run.spells.filter((s) => s.steps[0][0] <= t && (s.to == null || t < s.to))
    .map((s) => ({ ...s, now: s.steps.filter(([from]) => from <= t).at(-1)[1] }));

  function show() {
    const active = going();
    paint(mapMarks(active, run.strikes.filter((s) => s.t <= t && t - s.t < 18)));
    const current = breachAt(run, t);
    if (!reveal || current !== breach) [breach, reveal] = [current, breachRows(run, current)];
    reveal(t);
    grow(t);
    const found = caption(run, t, active);
    $("#when").textContent = `${dayAndTime(found.t ?? t)}.`;
    if (said !== found.text) {
      const what = $("#what");
      what.setAttribute("aria-live", playing && found.weight < 5 ? "off" : "polite");
      what.textContent = said = found.text;
    }
    $("#hour").value = Math.round(t);
    $("#hour").setAttribute("aria-valuetext", dayAndTime(t));
    if (document.activeElement !== $("#day")) {
      $("#day").value = Math.floor(t / 24);
      $("#day").setCustomValidity("");
    }
    $("#before").ariaDisabled = t <= 0; // a disabled button would lose the focus, and the keys with it
    $("#after").ariaDisabled = t >= run.end;
    ended(t >= run.end);
  }
  function go(to) {
    poster = false;
    t = Math.min(run.end, Math.max(0, to));
    rest = 1.2;
    show();
    if (!playing) moved(t);
  }
  function play(on) {
    if (on && (poster || t >= run.end)) t = 0;
    poster = false;
    playing = on;
    last = performance.now();
    $("#play").textContent = on ? "❚❚ Pause" : "▶ Play";
    if (on) requestAnimationFrame(frame);
    else moved(t);
  }
  /** Stop playing without recording the hour in the address. */
  function pause() {
    playing = false;
    $("#play").textContent = "▶ Play";
  }
  function frame(time) {
    if (!playing) return;
    const seconds = Math.min(0.1, Math.max(0, time - last) / 1000) * Number($("#speed").value);
    last = time;
    if (rest > 0) rest -= seconds;
    else {
      const to = t + seconds * PACE[Math.max(0, ...going().map((s) => s.now))];
      const stop = run.moments.find((m) => m.key && m.t > t && m.t <= to);
      t = stop ? stop.t : Math.min(to, run.end);
      if (stop) rest = Math.min(5, 1.2 + stop.text.length / 45);
      show();
      if (t >= run.end) { play(false); return; }
    }
    requestAnimationFrame(frame);
  }
  /** Go to the next event that has a caption, or to the next one that the time line marks. */
  const next = (way, marked = false) => {
    const stop = run.moments.filter((m) => (m.key || (!marked && m.weight >= EVENT)) && way * (m.t - t) > 0).at(way > 0 ? 0 : -1);
    play(false);
    if (stop) go(stop.t);
  };
  $("#play").onclick = () => play(!playing);
  $("#after").onclick = () => next(1);
  $("#before").onclick = () => next(-1);
  $("#hour").oninput = (event) => go(Number(event.target.value));
  $("#day").oninput = ({ target }) => {
    const day = typedNumber(target, { min: 0 });
    if (day === null) return;
    if (playing) play(false);
    go(24 * day);
  };
  $("#stage").addEventListener("keydown", (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.target.closest("#day, select, ol, .failed")) return;
    const act = {
      ArrowRight: () => next(1), ArrowLeft: () => next(-1), PageDown: () => next(1, true), PageUp: () => next(-1, true),
      ...(event.target.closest("button, summary") ? {} : { " ": () => play(!playing) }),
    }[event.key];
    if (act) { act(); event.preventDefault(); }
  });
  new ResizeObserver(() => { if (run) { grow = chart(run, go); grow(t); } }).observe($("#time"));
  return {
    /** Open a cease-fire at an hour; without one, late in its most severe breach with the most responding tiers. "Play" then starts at day 0. */
    open(found, hour) {
      run = found;
      pause();
      said = reveal = undefined;
      run.end = run.moments.at(-1).t;
      $("#hour").max = Math.ceil(run.end);
      grow = chart(run, go);
      poster = hour == null;
      const [worst] = [...run.breaches].sort((a, b) => b.weight - a.weight || b.responding - a.responding || a.from - b.from);
      const late = worst && run.moments.findLast((m) => m.weight >= 7 && m.t >= worst.from && m.t <= (worst.ceased ?? run.end) && m.t < run.end);
      t = Math.min(hour ?? late?.t ?? worst?.from ?? 0, run.end);
      show();
      const row = (m) => make("li", {}, make("span", { textContent: dayAndTime(m.t) }), m.text);
      $("#log ol").replaceChildren(...run.moments.map(row));
    },
    play,
    pause,
  };
}
