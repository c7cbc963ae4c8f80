// One simulated negotiation: its outcome, a chart of each side's demand and of what the proposals are worth to it, and the agreed terms.

import { toolNote, toolSettings } from "./address.js";
import { $, api, embedded, link, make, save, shape, table, waiting } from "./dom.js";
import { downloads } from "./download.js";

const SIDES = { Russia: "ru", Ukraine: "ua" };
const [TOP, BOTTOM] = [26, 220];
const precomputed = embedded("data/talks.json"); // by guarantee and replication
const hasDashboard = "dashboard" in document.documentElement.dataset;

/** Return the ticks of the vertical axis that both panels share, and a function that places a value on it. */
function verticalScale(proposals) {
  const all = proposals.flatMap((each) => Object.keys(SIDES).flatMap((side) => [each[side], each[`demand_${side}`]]));
  const values = [0, ...all.filter((value) => value !== null)];
  const span = Math.max(...values) - Math.min(...values) || 1;
  const step = [1, 2, 5, 10].map((each) => each * 10 ** Math.floor(Math.log10(span / 5))).find((each) => each >= span / 5);
  const [low, high] = [Math.min(...values) - span / 20, Math.max(...values) + span / 6];
  const first = Math.ceil(low / step);
  const ticks = Array.from({ length: Math.floor(high / step) - first + 1 }, (_, k) => Number(((first + k) * step).toPrecision(6)));
  const floor = BOTTOM - 16; // a proposal that crosses a red line has no value, and goes below the scale
  return { ticks, y: (value) => (value === null ? BOTTOM - 4 : floor - (floor - TOP) * (value - low) / (high - low)) };
}

/** Return one side's panel: its demand as steps, the gains above it shaded, and a dot for each proposal. */
function panel(side, { proposals, circled, summaries }, { ticks, y }) {
  const last = proposals.at(-1).round;
  const x = (round) => `${100 * (round - 0.5) / last}%`;
  const grid = ticks.flatMap((value) => [
    shape("line", { x2: "100%", y1: y(value), y2: y(value), class: value ? "grid" : "ink" }), shape("text", { x: -8, y: y(value) + 4, class: "q s", "text-anchor": "end" }, value)]);
  const rounds = proposals.filter(({ round }) => (last - round) % Math.ceil(last / 8) === 0)
    .map(({ round }) => shape("text", { x: x(round), y: BOTTOM + 20, class: "q s", "text-anchor": "middle" }, round));
  const demands = proposals.filter((each) => each[`demand_${side}`] !== null).map((each) => ({ from: each.round - 0.5, level: y(each[`demand_${side}`]) }));
  const steps = demands.flatMap(({ from, level }, k) => {
    const to = demands[k + 1]?.from ?? from + 1;
    return [shape("rect", { x: x(from), y: TOP, width: `${100 * (to - from) / last}%`, height: level - TOP, class: "f", opacity: 0.12, "shape-rendering": "crispEdges" }),
      shape("line", { x1: x(from), x2: x(to), y1: level, y2: level, class: "curve" }),
      shape("line", { x1: x(to), x2: x(to), y1: level, y2: demands[k + 1]?.level ?? level, class: "curve" })];
  });
  const dots = proposals.map((each) => (each[side] === null ? shape("text", { x: x(each.round), y: y(null) + 5, class: "b", "text-anchor": "middle" }, "×")
    : shape("circle", { cx: x(each.round), cy: y(each[side]), r: each.accepted.includes(side) ? 4.5 : 3, class: each.accepted.includes(side) ? "f" : "o" })));
  const rings = proposals.filter(({ round }) => circled.includes(round))
    .map((each) => shape("circle", { cx: x(each.round), cy: y(each[side]), r: 9, class: "ink", fill: "none", "stroke-width": 1.5 }));
  return shape("svg", { class: "fig proposals", height: BOTTOM + 30, role: "img", "aria-label": `The value of ${proposals.length} proposals to ${side}. ${summaries[side]}` },
    ...grid, ...rounds, shape("text", { x: "100%", dx: 14, y: BOTTOM + 20, class: "b s" }, "Round"),
    shape("text", { x: "100%", dx: 14, y: y(0) + 4, class: "q s" }, "More war"),
    shape("g", { class: SIDES[side] }, shape("text", { x: -36, y: 16, class: "b s" }, `${side}’s gain, in war-years`), ...steps, ...dots,
      demands.length ? shape("text", { x: "100%", dx: -6, y: TOP + 17, class: "s", "text-anchor": "end" }, `${side} accepts above its demand`) : ""),
    ...rings);
}

function figure(found, command) {
  const { subject, finding, proposals, summaries } = found;
  if (!proposals.length) return [make("p", { className: "note" }, "The talks end before any proposal is made, so there is no chart.")];
  const sides = Object.keys(SIDES);
  const scale = verticalScale(proposals);
  const charts = sides.map((side) => panel(side, found, scale));
  const key = ["Line: the side’s demand, the least that it would accept. Filled dot: it accepts. Open dot: it refuses. Cross: a red line rules the proposal out. Ring: the terms that are agreed in the end.", ...found.chart_notes].join(" ");
  const rows = [["round", "day", "gain_russia", "gain_ukraine", "accepted_by", "demand_russia", "demand_ukraine"],
    ...proposals.map((each) => [each.round, each.day, each.Russia, each.Ukraine, each.accepted.join(" "), each.demand_Russia, each.demand_Ukraine])];
  const note = [subject, ...Object.values(summaries), key, `One negotiation: ${command}`].join(" ");
  return [make("p", {}, make("b", {}, `${finding}.`)), ...sides.flatMap((side, k) => [charts[k], make("p", { className: "note" }, summaries[side])]),
    make("p", { className: "note" }, key), downloads("negotiation", () => ({ title: finding, note, charts, rows }))];
}

function outcome(found, command, versionNote) {
  const { title, subject, answer, notes, heads, terms, usual, sequel, lines } = found;
  const paragraphs = [...answer, usual].filter(Boolean).map((text) => make("p", {}, text));
  const toDashboard = sequel && hasDashboard ? make("p", {}, make("a", { href: `../?${sequel.query}`, target: "_blank" }, sequel.words)) : "";
  return [
    make("h3", { className: "finding" }, title),
    make("div", { className: "beside" }, make("div", {}, make("p", {}, make("b", {}, subject)), ...paragraphs, toDashboard), make("figure", {}, ...figure(found, command))),
    terms.length ? make("details", {}, make("summary", {}, "The agreed terms"), table(heads, terms)) : "",
    make("p", { className: "note" }, `This is one ${precomputed ? "precomputed" : "simulated"} negotiation, and others end differently. ${[...notes, versionNote].join(" ")} `,
      link("Download the transcript", () => save("negotiation.txt", lines.join("\n"))), " or run ", make("code", {}, command))];
}

export function negotiation(view, { remember }) {
  let shown = null; // the guarantee and replication of the negotiation on the screen
  const asked = () => `${view.guarantee} ${view.talks}`;
  async function show() {
    shown = null;
    $("#guarantee").value = view.guarantee;
    $("#negotiate").textContent = view.talks === null ? "Show a negotiation" : "Show another negotiation";
    if (view.talks === null) return $("#negotiation").replaceChildren();
    const { talks, guarantee, seed, scenario } = precomputed ? { ...view, seed: "1", scenario: "baseline" } : view;
    const mine = asked();
    return waiting($("#talks [role=status]"), async (signal) => {
      const request = { framework: guarantee, scenario, seed, replication: String(talks), settings: toolSettings(view) };
      const found = precomputed?.[guarantee]?.[talks] ?? await api("talks", request, signal);
      const options = [guarantee !== "plan" && `--framework ${guarantee}`, scenario !== "baseline" && `--scenario ${scenario}`, view.tool_model && `--set model_version=${view.tool_model}`];
      const command = [`ceasefire talks --seed ${seed} --replication ${talks}`, ...options.filter(Boolean)].join(" ");
      if (mine !== asked()) return;
      $("#negotiation").replaceChildren(...outcome(found, command, toolNote(view)));
      shown = mine;
    });
  }
  function choose(change) {
    Object.assign(view, change);
    remember("replace", "talks");
    show();
  }
  $("#negotiate").onclick = () => choose({ talks: ((view.talks ?? -1) + 1) % (precomputed?.plan.length ?? 2 ** 32) });
  $("#guarantee").onchange = ({ target }) => {
    $("#negotiation").replaceChildren(); // it belongs to another guarantee
    choose({ guarantee: target.value, talks: view.talks ?? 0 });
  };
  return { show, unsaved: () => view.talks !== null && shown !== asked() && "The file lacks this negotiation, because it has not been simulated." };
}
