// The plan designer: sentences with drop-downs, and a comparison of the result with the reported plan.

import { toolSettings } from "./address.js";
import { exhibitView } from "./answer.js";
import { assumptions, plainFramework, plainSetting } from "./assumptions.js";
import { MEASURES, PLAN, TIERS, changed, decode, encode, field, fieldName, form, same, toml } from "./design.js";
import { $, all, failure, files, hasAnswer, inPieces, keyOf, latest, make, save, shape } from "./dom.js";
import { downloads } from "./download.js";
import { talksAnswer } from "./talks_answer.js";

const FILE = "my-plan.toml";
const LAST_HOUR = form.choices.deadline_hours.at(-1)[0];

/** Draw one estimate of both plans as bars with 90% intervals. */
function bars(title, plans, key, scale) {
  const x = (share) => `${100 * share / scale}%`;
  const rows = plans.flatMap(({ label, [key]: { numbers: [value, low, high], text } }, k) => [
    shape("text", { y: 52 + 66 * k, class: k ? "" : "b" }, `${label}: ${text}`),
    shape("rect", { y: 60 + 66 * k, height: 28, width: x(value), class: `pa f${k ? " pale" : ""}` }),
    low === null ? "" : shape("rect", { y: 73 + 66 * k, height: 2, x: x(low), width: x(high - low), class: "f" })]);
  return shape("svg", { class: "fig", height: 158, role: "img", "aria-label": `${title}. ${plans.map((each) => `${each.label}: ${each[key].text}.`).join(" ")}` },
    shape("text", { y: 14, class: "b" }, title), shape("line", { y1: 24, y2: 24, x2: "100%", class: "ink" }), ...rows);
}

function result(answer) {
  const { above, below, plans, assumed } = answer;
  const [title] = above[0].lines;
  const charts = [bars("Cease-fires that last a year", plans, "survival", 1),
    bars("Risk of direct war, per year", plans, "war", Math.max(0.01, ...plans.flatMap((each) => each.war.numbers)))];
  const key = [...plans.map(({ label, changes }) => `“${label}” is ${changes}.`), assumed, "Lines and brackets in the chart are 90% intervals."].join(" ");
  const caveats = [...above, ...below].filter(({ label }) => ["Warning", "Rests on"].includes(label)).flatMap(({ label, lines }) => [`${label}:`, ...lines]);
  const note = [key, ...caveats].join(" "); // a downloaded chart stands alone
  const rows = [["plan", ...["survival", "direct_war"].flatMap((each) => [each, `${each}_p05`, `${each}_p95`]), "framework", "assumptions"],
    ...plans.map((each) => [each.label, ...each.survival.numbers, ...each.war.numbers, each.changes, assumed])];
  return [exhibitView(answer), make("div", { className: "two" }, ...charts), make("p", { className: "note" }, key),
    downloads("your-plan", () => ({ title, note, charts, rows }))];
}

export function designer(view, { remember, watch }) {
  let plan = PLAN;
  let comparing = null; // the request that is being simulated
  let negotiated = null; // the key of the request that was taken to the talks
  const talks = talksAnswer($("#design-talks"), "design-talks");
  const updates = []; // each function brings one element up to date, so that keyboard focus is never lost
  function request() {
    const assumed = assumptions({ ...view, response: "plan" }, view.tool_model); // a design is always compared with the plan
    return { ...assumed, settings: { ...assumed.settings, ...toolSettings(view) }, text: toml(plan) };
  }

  function talksRequest() {
    const { framework, settings, text } = request();
    return { offered: framework, russia: view.russia, pressure: view.pressure, settings, text };
  }

  function negotiate() {
    negotiated = keyOf(talksRequest());
    talks.offer(talksRequest());
  }

  /** Show the talks only while they match the plan and the assumptions. */
  function drawTalks() {
    if (negotiated === keyOf(talksRequest())) return;
    negotiated = null;
    if (hasAnswer("design-talks", talksRequest())) negotiate();
    else talks.clear();
  }

  const isCompared = () => hasAnswer("design", request());
  const status = (message) => $("#design-status").replaceChildren(message);

  /** Abandon any comparison, and show a `message`. */
  function interrupt(message) {
    comparing = null;
    if (document.activeElement.matches("#design-stop")) $("#design-compare").focus({ preventScroll: true });
    $("#design-stop").hidden = true;
    status(message);
  }

  async function compare() {
    const asked = comparing = request();
    const isCurrent = () => comparing === asked;
    $("#design-stop").hidden = false;
    status("Simulating …");
    try {
      if (!await inPieces("design", asked, isCurrent, (done) => status(`Simulating: ${done}% done …`))) return;
      interrupt("");
      draw();
    } catch (error) {
      if (isCurrent()) interrupt(failure(error, compare));
    }
  }

  function use(next) {
    plan = next;
    view.design = encode(plan);
    draw();
    remember("replace", "design");
  }

  function set(key, value) {
    const next = changed(plan, key, value);
    const moved = Object.keys(plan).filter((other) => other !== key && !same(plan[other], next[other]));
    use(next);
    if (moved.length) status(`Also changed, to keep the plan consistent. ${moved.map(fieldName).join(". ")}.`);
  }

  function dropDown(key) {
    const choices = form.choices[field(key)];
    const select = make("select", { ariaLabel: fieldName(key), onchange: () => set(key, choices[select.selectedIndex][0]) }, ...choices.map(([, label]) => new Option(label)));
    updates.push(() => {
      select.selectedIndex = choices.findIndex(([value]) => same(value, plan[key]));
      select.classList.toggle("changed", !same(plan[key], PLAN[key]));
      choices.forEach(([value], k) => { select.options[k].disabled = !same(changed(plan, key, value)[key], value); });
    });
    return select;
  }

  function checklist(key) {
    const [choices, summary] = [form.choices[MEASURES], make("summary")];
    const list = make("details", { ariaLabel: fieldName(key), onchange: () => set(key, all(":checked", list).map((box) => box.value)) }, summary,
      ...choices.map(([value, label]) => make("label", {}, make("input", { type: "checkbox", value }), ` ${label}`)));
    updates.push(() => {
      summary.textContent = choices.filter(([value]) => plan[key].includes(value)).map(([, label]) => label).join(", ");
      summary.classList.toggle("changed", !same(plan[key], PLAN[key]));
      for (const box of all("input", list)) Object.assign(box, { checked: plan[key].includes(box.value), disabled: same(plan[key], [box.value]) }); // a step needs a measure
    });
    return list;
  }

  /** Turn a sentence into elements. Punctuation stays on the line of the drop-down before it. */
  function sentence(text, prefix = "") {
    const parts = text.replace(`{${MEASURES}}`, "").split(/\{(.*?\}[,.]?)/).map((part, k) => {
      const [key, mark] = part.split("}");
      return k % 2 ? make("span", { className: "nb" }, dropDown(prefix + key), mark) : part;
    });
    return [make("p", {}, ...parts), ...(text.includes(MEASURES) ? [checklist(prefix + MEASURES)] : [])];
  }

  function step(tier, k) {
    const [heading, timeline] = [make("h3"), shape("svg", { class: "fig", height: 12, "aria-hidden": true })];
    const column = make("div", {}, heading, timeline, ...form.step.flatMap((text) => sentence(text, `${tier}.`)));
    updates.push(() => {
      const [from, to] = [plan[`${tier}.opens_hours`], plan[`${tier}.deadline_hours`]];
      column.hidden = k >= plan.steps;
      Object.assign(heading, { className: same(plan[`${tier}.called`], ["ukraine"]) ? "ua" : "pa", textContent: `Step ${k + 1}: hours ${from} to ${to}` });
      timeline.replaceChildren(shape("rect", { x: `${99 * from / LAST_HOUR}%`, width: `${1 + 99 * (to - from) / LAST_HOUR}%`, height: 12, class: `${heading.className} f` }));
    });
    return column;
  }

  /** Update the form. The last comparison is shown only while it matches the plan and the assumptions. */
  function draw() {
    for (const update of updates) update();
    drawTalks();
    const { framework, settings } = request();
    $("#design-command").textContent = ["ceasefire compare", FILE, plainFramework(framework), ...Object.entries(settings).map((pair) => `--set ${plainSetting(pair).join("=")}`)].join(" ");
    $("#design-result").replaceChildren(...(isCompared() ? result(latest.design.answer.answer) : []));
    if (comparing && keyOf(comparing) === keyOf(request())) return;
    const isOutdated = (latest.design || comparing) && !isCompared() && !files;
    interrupt(isOutdated ? "Your plan or your assumptions have changed. Compare again to see the effect." : "");
  }

  $("#design-general").append(...form.general.flatMap((text) => sentence(text)));
  $("#design-steps").append(...TIERS.map(step));
  Object.assign($("#design-compare"), { hidden: files, onclick: compare });
  Object.assign($("#design-negotiate"), { hidden: files, onclick: negotiate });
  $("#design-stop").onclick = () => interrupt("Stopped.");
  Object.assign($("#design-watch"), { hidden: files, onclick: () => watch({ ...request(), replication: view.replication }) });
  $("#design-save").onclick = () => save(FILE, toml(plan));
  $("#design-reset").onclick = () => use(PLAN);
  return {
    assume: draw,
    show() { plan = decode(view.design); draw(); },
    unsaved: () => (negotiated ? talks.unsaved() : !isCompared() && "The file has your plan but no result, because the plan has not been compared."),
  };
}
