// One cease-fire played in the browser: map, tiers of the plan, time line with a growing chart, and the player.

import { $, make } from "./dom.js";

function draw(name, attributes = {}, text) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  if (text !== undefined) made.textContent = text;
  return made;
}
const LEVELS = ["", "scattered fire", "shelling", "long-range strikes", "a local incursion", "a large attack"];
const STRIKES = 3;
const INCURSION = 4;
const fill = (side) => `${side.toLowerCase()}-fill`;

// ---------------------------------------------------------------- the map
const [WEST, NORTH, SCALE, WIDE, NARROW, HIGH] = [30.1, 51.4, 62, 530, 452, 320];
const place = ({ lat, lon }) => [(lon - WEST) * Math.cos((48.9 * Math.PI) / 180) * SCALE, (NORTH - lat) * SCALE];
const TOWNS = { // and the side on which the name stands
  "Kyiv heat and power plants": ["Kyiv", 1], "Kharkiv grid": ["Kharkiv", -1],
  "Odesa ports and substations": ["Odesa", 1], "Dnipro hydroelectric and rail hub": ["Dnipro", -1],
};
const SHIFTS = { Lyman: -1, "Sloviansk and Siversk": 7, "Kherson and lower Dnipro": 16 };

function map(front) {
  const svg = $("#map");
  const phone = matchMedia("(max-width: 760px)");
  const corner = draw("g");
  const fit = () => {
    const wide = phone.matches ? NARROW : WIDE;
    svg.setAttribute("viewBox", `0 0 ${wide} ${HIGH}`);
    corner.replaceChildren(draw("text", { class: "side", x: wide - 12, y: 24, "text-anchor": "end" }, "RUSSIA"),
      draw("text", { class: "side", x: 232, y: 280 }, "RUSSIAN-HELD UKRAINE"));
  };
  fit();
  phone.addEventListener("change", fit);
  const centres = front.sectors.map(place);
  const [south, north] = [centres[0], centres.at(-1)];
  const path = centres.map((p) => p.map((v) => v.toFixed(1)).join(",")).join(" L");
  svg.append(
    draw("path", { class: "region", d: `M${south[0]},${HIGH} L${path} L${north[0] + 14},0 L${WIDE},0 L${WIDE},${HIGH} Z` }),
    draw("path", { class: "line", d: `M${path}` }), draw("text", { class: "side", x: 76, y: 150 }, "UKRAINE"), corner);
  for (const target of front.targets.filter((each) => TOWNS[each.name])) {
    const [[name, side], [x, y]] = [TOWNS[target.name], place(target)];
    svg.append(
      draw("rect", { class: "town", x: x - 2.5, y: y - 2.5, width: 5, height: 5 }),
      draw("text", { class: "town", x: x + 7 * side, y: y + 4, "text-anchor": side < 0 ? "end" : "start" }, name));
  }
  const sectors = new Map(front.sectors.map((sector, k) => {
    const [x, y] = centres[k];
    return [sector.name, { x, y, name: sector.label, label: draw("text", { x: x + 13, y: y + (SHIFTS[sector.name] ?? 4) }, sector.label) }];
  }));
  const marks = draw("g");
  svg.append(...[...sectors.values()].map((sector) => sector.label), marks);
  const targets = new Map(front.targets.map((each) => [each.name, place(each)]));
  let before = "";
  return (active, strikes) => {
    const key = JSON.stringify([active.map((s) => [s.side, s.sector, s.now]), strikes]);
    if (key === before) return;
    before = key;
    marks.replaceChildren();
    for (const { label } of sectors.values()) label.setAttribute("class", "");
    for (const { target } of strikes) {
      const [x, y] = targets.get(target);
      const at = { cx: Math.max(8, x), cy: y }; // Lviv lies beyond the left edge
      marks.append(draw("circle", { class: "russia-fill pulse", r: 9, ...at }), draw("circle", { class: "russia-fill", r: 5.5, ...at }));
    }
    for (const s of active.filter((one) => one.side !== "Russia" || one.now !== STRIKES).sort((a, b) => a.now - b.now)) {
      const { label, x, y } = sectors.get(s.sector);
      const at = { cx: s.side === "Russia" ? x + 2 : x - 8, cy: y };
      if (s.now >= INCURSION) marks.append(draw("circle", { class: `${fill(s.side)} pulse`, r: 11, ...at }));
      marks.append(draw("circle", { class: fill(s.side), r: 2.5 + 1.3 * s.now, ...at }));
      if (s.now > 1 || active.length < 4) label.setAttribute("class", `hot ${s.side.toLowerCase()}`);
    }
    const words = active.map((s) => `${LEVELS[s.now]} by ${s.side}, ${sectors.get(s.sector).name}`).join("; ");
    svg.setAttribute("aria-label", `Map of the front line. ${words || "No violation now"}.`);
  };
}

// ---------------------------------------------------------------- the tiers of the plan
const hours = (count) => `${count} hour${count === 1 ? "" : "s"}`;

function tiers(run, breach, t) {
  const items = run.tiers.map(({ name, due, idle }, k) => {
    const tier = breach?.tiers[k];
    const [, state, text, until] = tier?.states.filter(([from]) => from <= t).at(-1) ?? [0, "", idle];
    const call = tier?.calls?.findLast(({ at }) => at <= t);
    const dots = call ? [tier.arrived.filter((hour) => hour <= t).length, call.respond, call.called] : null;
    return { name, due, state, text: text.replace("{hours} hours", hours(Math.ceil(until - t))), dots, choices: call?.choices };
  });
  const list = $("#tiers");
  const key = JSON.stringify(items);
  if (list.dataset.key === key) return;
  list.dataset.key = key;
  const opened = [...list.children].map((item) => item.querySelector("details")?.open ?? false);
  list.replaceChildren(...items.map(({ name, due, state, text, dots, choices }, number) => {
    const item = make("li", {}, make("h3", {}, name, make("span", { textContent: `within ${due} h` })));
    item.dataset.state = state;
    if (dots) {
      const [there, kept, called] = dots;
      const row = make("div", { className: "dots", title: `${kept} of ${called} states respond; ${there} have arrived` });
      row.setAttribute("aria-hidden", "true");
      row.append(...Array.from({ length: called }, (_, k) => make("i", { className: k < there ? "there" : k < kept ? "yes" : "" })));
      item.append(row);
    }
    item.append(make("p", { textContent: text }));
    if (choices) {
      item.append(make("details", { open: opened[number] }, make("summary", { textContent: "Each state’s choice and reasons" }),
        ...choices.map((textContent) => make("p", { textContent }))));
    }
    return item;
  }));
  if (!items.length) list.append(make("li", {}, make("h3", { textContent: "Monitoring only" }), make("p", { textContent: "Nobody is bound to respond." })));
}

// ---------------------------------------------------------------- time line and chart
const [LEFT, RIGHT, TRACK, MIDDLE, STEP] = [62, 16, 44, 116, 11];

function chart(run, go) {
  const svg = $("#chart");
  const wide = Math.max(280, $("#time").clientWidth);
  const small = wide < 600;
  const left = small ? 12 : LEFT;
  const x = (t) => left + ((wide - left - RIGHT) * t) / run.end;
  const high = MIDDLE + 5 * STEP + 26;
  svg.setAttribute("viewBox", `0 0 ${wide} ${high}`);
  svg.style.height = `${high}px`;
  Object.assign($("#hour").style, { width: `${wide - left - RIGHT + 16}px`, marginLeft: `${left - 8}px` });
  const past = draw("rect", { x: 0, y: 0, width: 0, height: high });
  const clip = draw("clipPath", { id: "past" });
  clip.append(past);
  const ahead = draw("rect", { class: "ahead-area", y: TRACK + 12, height: high - TRACK - 32 });
  const bars = draw("g", { "clip-path": "url(#past)" });
  svg.replaceChildren(clip, ahead, draw("line", { class: "axis", x1: left, x2: wide - RIGHT, y1: MIDDLE, y2: MIDDLE }), bars);
  for (const { side, steps, to } of run.spells) {
    steps.forEach(([from, level], k) => {
      const width = Math.max(1.2, x(steps[k + 1]?.[0] ?? to ?? run.end) - x(from));
      const height = level * STEP;
      bars.append(draw("rect", { class: `bar ${fill(side)}`, x: x(from), width, y: side === "Russia" ? MIDDLE - height : MIDDLE, height }));
    });
  }
  const name = (y, text) => draw("text", small ? { x: left, y } : { x: left - 8, y, "text-anchor": "end" }, text);
  svg.append(name(MIDDLE - (small ? 46 : 20), "Russia"), name(MIDDLE + (small ? 52 : 28), "Ukraine"));
  const days = run.end / 24;
  const every = [1, 2, 5, 10, 30, 60, 90, 180, 365].find((d) => days / d <= (small ? 6 : 14)) ?? 730;
  for (let day = every; day < days; day += every) {
    svg.append(draw("text", { x: x(24 * day), y: high - 4, "text-anchor": "middle" }, day === every ? `day ${day}` : day));
  }
  const marks = run.moments.filter((moment) => moment.key).map((moment) => {
    const mark = draw("circle", { cx: x(moment.t), cy: TRACK, r: moment.weight >= 7 ? 6 : 4.5 });
    mark.append(draw("title", {}, moment.text));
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
    if (row) svg.append(draw("line", { class: "stem", x1: x(moment.t), x2: x(moment.t), y1: y + 3, y2: TRACK }));
    svg.append(draw("text", { x: middle, y, "text-anchor": "middle" }, moment.label));
  }
  const played = draw("line", { class: "played", x1: left, y1: TRACK, y2: TRACK });
  const head = draw("line", { class: "head", y1: TRACK - 8, y2: high - 20 });
  svg.append(draw("line", { class: "track", x1: left, x2: wide - RIGHT, y1: TRACK, y2: TRACK }), played, ...marks.map((m) => m.mark), head);
  const counts = ["Russia", "Ukraine"].map((side) => `${run.spells.filter((s) => s.side === side).length} by ${side}`).join(", ");
  svg.setAttribute("aria-label", `Violations over ${Math.round(days)} days: ${counts}. Russia's above the line, Ukraine's below; taller is graver.`);
  svg.onpointerdown = $("#hour").onpointerdown = (event) => { // a press near a moment goes to the moment
    const at = event.clientX - svg.getBoundingClientRect().left;
    const near = marks.find(({ moment }) => Math.abs(x(moment.t) - at) < 8);
    if (event.currentTarget !== svg && !near) return;
    event.preventDefault();
    go(near ? near.moment.t : (run.end * (at - left)) / (wide - left - RIGHT));
  };
  return (t) => {
    past.setAttribute("width", x(t));
    played.setAttribute("x2", x(t));
    ahead.setAttribute("x", x(t));
    ahead.setAttribute("width", Math.max(0, wide - RIGHT - x(t)));
    head.setAttribute("x1", x(t));
    head.setAttribute("x2", x(t));
    for (const { moment, mark } of marks) {
      mark.setAttribute("class", `mark ${moment.t > t ? "ahead" : moment.weight >= 7 && moment.side !== "Ukraine" ? "grave" : ""}`);
    }
  };
}

// ---------------------------------------------------------------- an hour in words
const capital = (text) => text[0].toUpperCase() + text.slice(1);

function caption(run, t, active) {
  const worst = Math.max(0, ...active.map((s) => s.now));
  const past = run.moments.filter((m) => m.t <= t);
  const last = past.at(-1);
  if (t >= run.end || last?.t === t || (last?.weight >= 4 && t - last.t < 3)) return last;
  const gravest = past.filter((m) => t - m.t < 24).sort((a, b) => b.weight - a.weight || b.t - a.t)[0];
  if (gravest && (gravest.weight >= 5 || worst)) return gravest;
  const going = active.find((each) => each.now === worst);
  if (!going) return { weight: 0, text: "The line is quiet." };
  return { weight: worst >= INCURSION ? 7 : 1, side: going.side, text: `${capital(LEVELS[worst])} by ${going.side} ${worst === STRIKES ? "go" : "goes"} on.` };
}

const tone = ({ weight, side }, held) => {
  if (weight >= 11 && held) return "held";
  if (weight >= 7) return "russia";
  return side === "Ukraine" && weight > 4 ? "ukraine" : "";
};

// ---------------------------------------------------------------- the player
const EVENT = 4; // weight of a moment that is worth a step
const PACE = [300, 200, 150, 80, 14, 14]; // hours a second by the gravest violation: quiet days pass fast

export function stage(front, { ended, moved }) {
  const paint = map(front);
  let [run, grow, said] = [];
  let [t, playing, rest, last, poster] = [0, false, 0, 0, false];
  const going = () => run.spells.filter((s) => s.steps[0][0] <= t && (s.to == null || t < s.to))
    .map((s) => ({ ...s, now: s.steps.filter(([from]) => from <= t).at(-1)[1] }));

  function show() {
    const active = going();
    paint(active, run.strikes.filter((s) => s.t <= t && t - s.t < 18));
    const breaches = run.breaches.filter((b) => b.from <= t && (b.to == null || t < b.to));
    tiers(run, breaches.sort((a, b) => b.weight - a.weight || b.from - a.from)[0], t);
    grow(t);
    const found = caption(run, t, active);
    const day = `Day ${Math.floor(t / 24)}`;
    const large = active.find((s) => s.side === "Russia" && s.now >= INCURSION);
    const begun = large?.steps.find(([, level]) => level >= INCURSION)[0];
    $("#when").textContent = large && t - begun >= 1 && !(Math.abs(found.t - begun) < 1) ? `${day}, ${Math.round(t - begun)} hours after the attack began:` : `${day}:`;
    if (said !== found.text) {
      const what = $("#what");
      what.setAttribute("aria-live", playing && found.weight < 5 ? "off" : "polite");
      what.textContent = said = found.text;
      what.className = tone(found, run.ending === "survived");
    }
    $("#hour").value = Math.round(t);
    $("#hour").setAttribute("aria-valuetext", `${day}: ${found.text}`);
    if (document.activeElement !== $("#day")) $("#day").value = Math.floor(t / 24);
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
  $("#day").oninput = ({ target }) => { if (target.value) { if (playing) play(false); go(24 * target.value); } };
  $("#stage").addEventListener("keydown", (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.target.closest("#day, select, ol")) return;
    const act = {
      ArrowRight: () => next(1), ArrowLeft: () => next(-1), PageDown: () => next(1, true), PageUp: () => next(-1, true),
      ...(event.target.closest("button, summary") ? {} : { " ": () => play(!playing) }),
    }[event.key];
    if (act) { act(); event.preventDefault(); }
  });
  new ResizeObserver(() => { if (run) { grow = chart(run, go); grow(t); } }).observe($("#time"));
  return {
    /** Open a cease-fire at an hour; without one, at its gravest moment as a picture, from which play starts at day 0. */
    open(found, hour) {
      run = found;
      playing = false;
      $("#play").textContent = "▶ Play";
      said = undefined;
      run.end = run.moments.at(-1).t;
      $("#hour").max = Math.ceil(run.end);
      $("#day").max = Math.floor(run.end / 24);
      grow = chart(run, go);
      poster = hour == null;
      t = Math.min(hour ?? (run.moments.find((m) => m.weight >= 10)?.t ?? 0) + 6, run.end);
      show();
      const row = (m) => make("li", {}, make("span", { textContent: `day ${Math.floor(m.t / 24)}` }), m.text);
      $("#log ol").replaceChildren(...run.moments.map(row));
    },
    play,
  };
}
