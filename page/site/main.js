// The page: which question, which cease-fire, which hour. All of it stands in the address, so a link reproduces it.

import { analysts } from "./analysts.js";
import { answers } from "./answer.js";
import { $, api, files, json, link, make } from "./dom.js";
import { stage } from "./stage.js";

const USUAL = { framework: "multi-tier", scenario: "baseline", text: "", settings: {}, seed: "1" };
const [data, front, stories] = await Promise.all(["answers", "front", "runs"].map((name) => json(`data/${name}.json`)));
const OPENING = stories[0].run.split("-")[1];

// ------------------------------------------------------------ the address
const one = (choice) => ({ ...USUAL, ...choice, settings: { ...choice.settings } });

/** What a link of the page with six tabs asked for. */
function former(view) {
  const choice = ({ framework, scenario, text, settings, days, seed, replication }) => ({
    framework, scenario, text, seed, replication, settings: { ...settings, ...(days == null ? {} : { "scenario.days": days }) } });
  const both = ["ask", "ensembles"].includes(view.tab);
  const part = { brief: "briefing", ask: "compare", ensembles: "compare", talks: "talks", about: "sure" }[view.tab] ?? "";
  return { ...one(choice(both ? view.b : view.a)), q: "plan", hour: view.hours || null, part, beside: both ? one(choice(view.a)) : null };
}

function read() {
  const given = new URLSearchParams(location.hash.slice(1));
  const start = { ...one({}), replication: OPENING, q: "plan", hour: null, part: "", beside: null };
  try {
    if (given.has("view")) return { ...start, ...former(JSON.parse(given.get("view"))) };
    const found = { ...start, ...JSON.parse(given.get("cease-fire") ?? "{}") };
    for (const key of ["q", "part"]) found[key] = given.get(key) ?? start[key];
    if (given.has("run")) [found.seed, found.replication] = given.get("run").split("-");
    if (given.has("hour")) found.hour = Number(given.get("hour")) || 0;
    if (given.has("beside")) found.beside = one(JSON.parse(given.get("beside")));
    return { ...found, ...one(found) };
  } catch {
    return start;
  }
}
let view = read();

const changes = (choice) => Object.fromEntries(["framework", "scenario", "text", "settings"]
  .filter((key) => JSON.stringify(choice[key]) !== JSON.stringify(USUAL[key])).map((key) => [key, choice[key]]));
const usual = () => !Object.keys(changes(view)).length;
const asked = (more) => ({ ...one(view), replication: view.replication, ...more });

function address() {
  const found = new URLSearchParams();
  if (view.q !== "plan") found.set("q", view.q);
  if (view.seed !== "1" || view.replication !== OPENING || view.hour != null || !usual()) found.set("run", `${view.seed}-${view.replication}`);
  if (view.hour != null) found.set("hour", Math.round(view.hour));
  if (!usual()) found.set("cease-fire", JSON.stringify(changes(view)));
  if (view.beside) found.set("beside", JSON.stringify(changes(view.beside)));
  if (view.part) found.set("part", view.part);
  return `${location.pathname}${found.size ? `#${found}` : ""}`;
}
const remember = (way) => history[`${way}State`](null, "", address());

// ------------------------------------------------------------ the answer
const answer = answers(data, (q) => { view.q = q; remember("push"); offer(); if (run) which(); });

/** A cease-fire with the settings of a question can be watched. */
function offer() {
  const set = data.questions[view.q]?.asked ?? {};
  if (files || !Object.keys(set).length) return;
  $("#reply p").append(" ", link("Watch one", () => { Object.assign(view, one(set)); another(""); }, { ariaLabel: "Watch a cease-fire with this setting" }));
}

async function reply() {
  if (view.q !== "own") { answer.show(view.q); offer(); return; }
  answer.show("plan");
  answer.show("own", await api("answer", asked()));
}

// ------------------------------------------------------------ the stage
let run = null;
const player = stage(front, {
  moved(hour) { view.hour = hour; remember("replace"); },
  ended(over) { if (over && run && run.ending !== "survived" && !$("#why").dataset.open) why(); },
});
const changed = new Map(); // reruns by their settings: what was changed, and where the usual course is

/** A stored cease-fire where there is one; else the model simulates it. */
async function load() {
  const name = `${view.seed}-${view.replication}`;
  const rerun = changed.get(JSON.stringify(view.settings));
  if (usual() && stories.some((each) => each.run === name)) return json(`data/run-${name}.json`);
  if (files && rerun && name === stories[0].run) return json(`data/run-${name}-${rerun.key}.json`);
  return api("run", asked());
}

async function open(way, hour = null) {
  run = null;
  view.hour = hour;
  if (way) remember(way);
  try {
    const found = await load();
    $("#why").dataset.open = "";
    $("#why").replaceChildren();
    $("#saves").replaceChildren();
    player.open(found, hour ?? undefined);
    run = found;
    which();
    if (run.ending !== "survived") {
      if (hour != null && hour >= run.end) why();
      else $("#why").replaceChildren(link(`Why does it ${ENDS[run.ending][1]}?`, why));
    }
    desk.follow(view, run);
  } catch (error) {
    $("#which").replaceChildren(make("span", { className: "error", textContent: error.message }));
  }
}

const ENDS = {
  survived: ["holds", "hold"], collapse: ["collapses", "collapse"], direct_war: ["ends in direct war", "end in direct war"],
  abrogation: ["is renounced", "end"],
};

/** The question whose settings these are, or the settings themselves. */
function setting() {
  const same = ([, { asked: { settings, scenario } }]) => JSON.stringify([settings ?? {}, scenario ?? USUAL.scenario]) === JSON.stringify([view.settings, view.scenario]);
  const [key] = Object.entries(data.questions).find(same) ?? [];
  const asks = $(`[data-q="${answer.button(key)}"]`);
  if (asks) return `the settings of “${asks.textContent}”`;
  return `changed settings (${Object.entries(view.settings).map((pair) => pair.join(" = ")).join(", ")})`;
}

function which() {
  const ends = `This one ${ENDS[run.ending][0]}`;
  if (usual()) {
    const { holds: [holds], endings } = data.questions.plan.plan;
    const share = 100 * (run.ending === "survived" ? holds : ((1 - holds) * (endings[run.ending] ?? 0)) / (data.runs - endings.survived));
    $("#which").textContent = `With the plan${view.q === "plan" ? "" : " and its usual settings, whatever is asked above"}. ${ends}, as ${share < 1 ? "fewer than 1" : `about ${Math.round(share)}`} in 100 do.`;
    return;
  }
  const words = run.changed ? `The same cease-fire if ${run.changed}` : `${run.title}, with ${setting()}`;
  const back = link("Back to the plan with its usual settings", () => { Object.assign(view, one({ seed: view.seed })); open("push"); });
  $("#which").replaceChildren(`${Object.keys(view.settings).length || view.text ? words : run.title}. ${ends}. `, back);
}

// ------------------------------------------------------------ why it ended
async function why() {
  const [shown, box] = [run, $("#why")];
  box.dataset.open = "yes";
  try {
    shown.why ??= await api("why", asked());
  } catch (error) {
    box.replaceChildren(error.message);
    return;
  }
  if (shown !== run) return;
  const { reason, remedy = "", chance, reruns, pair, saved: named } = run.why;
  const { lost, saved } = data.saves;
  const held = reruns.filter((each) => each.held);
  const count = held.length ? `${held.length} of ${reruns.length} single changes would have saved it.` : "See what was tried.";
  const stored = `One course is no rule: of ${data.runs.toLocaleString("en")} cease-fires ${lost} end early`
    + `${named in saved ? `, and that change saves ${saved[named]} of them` : ""}.`;
  box.replaceChildren(
    make("b", { textContent: `Why did it ${ENDS[run.ending][1]}? ` }), `${reason} ${remedy} ${chance || (usual() ? stored : "")} `,
    link(count, () => $("#saves").scrollIntoView({ block: "center" })));
  const rows = [...(pair ? [pair] : []), ...held, ...reruns.filter((each) => !each.held)].map((each) => {
    const item = make("li", { className: each.held ? "held" : "lost" }, `${each.held ? "Yes" : "No"}, if ${each.words}. ${each.fate} `);
    const kept = Object.entries(view.settings).filter(([key]) => !each.framework || !key.startsWith("framework."));
    const settings = { ...Object.fromEntries(kept), ...each.settings };
    const other = each.framework ? { framework: each.framework, text: "", settings } : { settings };
    if (!files || (each !== pair && usual() && `${view.seed}-${view.replication}` === stories[0].run)) {
      if (!each.framework) changed.set(JSON.stringify(settings), each);
      item.append(link("Watch it", () => { Object.assign(view, other); open("push").then(() => player.play(true)); $("#stage").scrollIntoView(); }, { ariaLabel: `Watch it if ${each.words}` }));
    }
    if (usual() && each.key in saved) item.append(make("small", { textContent: ` Saves ${saved[each.key]} of ${lost}.` }));
    return item;
  });
  $("#saves").replaceChildren(
    make("h3", { textContent: "Would this cease-fire have held?" }), make("ul", {}, ...rows),
    make("small", { textContent: "The same cease-fire is run again on the same random numbers with one thing changed at a time, and with two where one is not enough. "
      + `Of ${data.runs.toLocaleString("en")} cease-fires with the plan and its usual settings ${lost} end early: so many of them each change saves. `
      + `Luck alone can save one, since all that follows a change differs: a change too small to matter saves ${saved.trifle} of ${lost}.` }));
}

// ------------------------------------------------------------ another one
async function another(ending) {
  try {
    const number = Number(view.replication);
    const stored = stories.map((each) => ({ ...each, number: Number(each.run.split("-")[1]) }))
      .filter((each) => !ending || each.ending !== "survived").sort((a, b) => a.number - b.number);
    const next = files ? { replication: String((stored.find((each) => each.number > number) ?? stored[0]).number) } : await api("next", asked({ ending }));
    if (!next.replication) throw new Error("None of the next 2,000 cease-fires ends early.");
    if (files) Object.assign(view, one({ seed: view.seed })); // changed settings are stored for the first cease-fire alone
    view.replication = next.replication;
    await open("push");
    if (run) player.play(true);
  } catch (error) {
    $("#which").replaceChildren(make("span", { className: "error", textContent: error.message }));
  }
}
$("#another").onclick = () => another("");
$("#collapses").onclick = () => another("lost");

// ------------------------------------------------------------ for analysts
const desk = analysts({
  USUAL, one, changes,
  watch(choice) { Object.assign(view, choice); $("#stage").scrollIntoView(); return open("push"); },
  async ask(choice) { Object.assign(view, choice); answer.show("own", await api("answer", asked())); view.q = "own"; remember("push"); },
  place(part, beside) { Object.assign(view, { part, beside }); remember("replace"); },
});

// ------------------------------------------------------------ share, colours, history
$("#share").onclick = async () => {
  const done = await navigator.clipboard?.writeText(new URL(address(), location.href).href).then(() => true, () => false);
  $("#share").textContent = done ? "Link copied" : "Copy the address";
  setTimeout(() => { $("#share").textContent = "Share"; }, 2500);
};
const dark = matchMedia("(prefers-color-scheme: dark)");
function colours() {
  const now = localStorage.getItem("theme") ?? (dark.matches ? "dark" : "light");
  document.documentElement.dataset.theme = now;
  $("#theme").textContent = now === "dark" ? "Light" : "Dark";
}
$("#theme").onclick = () => { localStorage.setItem("theme", $("#theme").textContent.toLowerCase()); colours(); };
dark.addEventListener("change", colours);
colours();
for (const each of document.querySelectorAll('a[href^="#"]')) { // the part after # of the address is the view
  each.onclick = (event) => {
    event.preventDefault();
    const target = $(each.getAttribute("href"));
    if (target.id === "analysts") desk.show("settings");
    else target.focus();
  };
}

async function begin(way) {
  answer.doubt(view.part === "sure");
  await Promise.all([reply().catch(() => {}), open(way, view.hour)]);
  if (view.part && view.part !== "sure") await desk.show(view.part, view.beside);
}
addEventListener("popstate", () => { view = read(); begin(); });
await begin("replace");
document.documentElement.dataset.ready = Math.round(performance.now()); // milliseconds until all can be used
