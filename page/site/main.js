// The page: which beliefs, which question, which cease-fire, which hour. All of it stands in the address.

import { OPENING, isUsual, one, read, write } from "./address.js";
import { analysts } from "./analysts.js";
import { $, all, api, files, json, link, make, sent, waiting } from "./dom.js";
import { hundred } from "./hundred.js";
import { questions } from "./questions.js";
import { share } from "./share.js";
import { stage } from "./stage.js";

const [data, front, stories, scenes] = await Promise.all(["answers", "front", "runs", "scenes"].map((name) => json(`data/${name}.json`)));
document.documentElement.dataset.live = "";

/** A frame of another site may forbid history and storage; the page works without both. */
function optional(use) {
  try {
    return use();
  } catch {
    return undefined;
  }
}

const view = {};
const usual = () => isUsual(view);
const asked = (more) => ({ ...one(view), seed: view.seed, replication: view.replication, ...more });
/** Write the view into the address; `at` is the section that was used last, where a link opens. */
function remember(way, at) {
  if (at) { Object.assign(view, { at, part: "" }); $("#notice").textContent = ""; }
  if (location.hash === "#guess") return;
  optional(() => history[`${way}State`](null, "", `${location.href.split("#")[0]}${write(view) && "#"}${write(view)}`));
}

// ------------------------------------------------------------ the answers
const picture = hundred(data.grid, scenes, view, { changed: () => remember("replace", "answer"), watch });
const answer = questions(data, (q) => { view.q = q; remember("push", "questions"); reply(); });

async function reply() {
  const said = answer.show(view.q);
  const set = data.questions[view.q]?.asked;
  if (view.q === "own") await waiting(said, async () => (await api("answer", view.own)).text);
  else if (!files && !isUsual(set)) {
    said.append(" ", link("Watch one", () => { Object.assign(view, one(set)); $("#stage").scrollIntoView(); $("#stage").focus(); another(""); }, { ariaLabel: "Watch a cease-fire with this setting" }));
  }
}

// ------------------------------------------------------------ the stage
let run = null;
const player = stage(front, {
  moved(hour) { view.hour = hour; remember("replace", "stage"); },
  ended(over) { if (over && run && run.ending !== "survived" && !$("#why").dataset.open) why(); },
});

/** The name of the file in which a cease-fire is stored, if it is. */
function stored(choice) {
  const story = isUsual({ ...choice, settings: {} }) && stories.find((each) => each.run === `${choice.seed}-${choice.replication}`);
  if (!story) return undefined;
  const [key] = Object.entries(story.reruns).find(([, settings]) => JSON.stringify(settings) === JSON.stringify(choice.settings)) ?? [];
  return isUsual(choice) ? story.run : key && `${story.run}-${key}`;
}

let opened = 0;
async function open(way, hour = null) {
  const turn = ++opened;
  run = null;
  view.hour = hour;
  if (way) remember(way, "stage");
  try {
    const found = await (stored(view) ? json(`data/run-${stored(view)}.json`) : api("run", asked()));
    if (turn !== opened) return;
    $("#why").dataset.open = "";
    $("#why").replaceChildren();
    $("#saves").replaceChildren();
    player.open(found, hour ?? undefined);
    run = found;
    if (hour > run.end) view.hour = run.end;
    which();
    if (run.ending !== "survived") {
      if (hour != null && hour >= run.end) why();
      else $("#why").replaceChildren(link(`Why does it ${ENDS[run.ending][1]}?`, why));
    }
    desk.follow(view, run);
  } catch (error) {
    if (turn !== opened) return;
    if (!$("#log li") && stored(view) !== stories[0].run) { // a link that cannot be rebuilt here still gets a player
      Object.assign(view, one({}), OPENING);
      await open();
      error.message = `The cease-fire of this link cannot be shown; this is another one. ${error.message}`;
    }
    $("#which").replaceChildren(make("span", { className: "error", textContent: error.message }));
  }
}

function watch(choice) {
  Object.assign(view, one(choice), { seed: choice.seed ?? "1", replication: choice.replication });
  $("#stage").scrollIntoView();
  $("#stage").focus();
  return open("push");
}

const ENDS = {
  survived: ["lasts", "last"], collapse: ["collapses", "collapse"], direct_war: ["ends in direct war", "end in direct war"],
  abrogation: ["is renounced", "end"],
};

/** The question whose settings these are, or the settings themselves. */
function setting() {
  const [key] = Object.entries(data.questions).find(([, each]) => JSON.stringify(one(each.asked)) === JSON.stringify(one(view))) ?? [];
  const asks = $(`[data-q="${answer.button(key)}"]`);
  if (asks) return `, with the settings of “${asks.textContent}”`;
  const changed = Object.entries(view.settings).filter(([name]) => name !== "scenario.days");
  return changed.length ? `, with ${changed.map((pair) => pair.join(" = ")).join(", ")}` : "";
}

function which() {
  const model = run.parameter_set === null ? "fixed parameters" : `parameter set ${run.parameter_set}`;
  const words = run.changed ? `The same cease-fire if ${run.changed}` : `${usual() ? "With the plan" : run.title + setting()}`;
  const picked = stored(view) === stories[0].run ? " It was picked for its events; most last a year." : "";
  const back = link("Back to the plan with its usual settings", () => { Object.assign(view, one({})); open("push"); });
  $("#which").replaceChildren(`${words} (seed ${run.seed}, replication ${run.replication}, ${model}). This one ${ENDS[run.ending][0]}.${picked} `, ...(run.caveats ?? []).map((caveat) => `${caveat} `), usual() ? "" : back);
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
  const rule = `This is one run. Of ${data.runs.toLocaleString("en")} precomputed runs of the plan, ${lost} end within a year`
    + `${named in saved ? `, and that change saves ${saved[named]} of them` : ""}.`;
  box.replaceChildren(
    make("b", { textContent: `Why did it ${ENDS[run.ending][1]}? ` }), `${reason} ${remedy} ${chance || (usual() ? rule : "")} `,
    link(count, () => $("#saves").scrollIntoView({ block: "center" })));
  const rows = [...(pair ? [pair] : []), ...held, ...reruns.filter((each) => !each.held)].map((each) => {
    const item = make("li", { className: each.held ? "held" : "lost" }, `${each.held ? "Yes" : "No"}, if ${each.words}. ${each.fate} `);
    const kept = Object.entries(view.settings).filter(([key]) => !each.framework || !key.startsWith("framework."));
    const settings = { ...Object.fromEntries(kept), ...each.settings };
    const other = each.framework ? { framework: each.framework, text: "", settings } : { settings };
    if (!files || stored({ ...view, ...other })) {
      item.append(link("Watch it", () => { watch({ ...view, ...other }).then(() => run && player.play(true)); }, { ariaLabel: `Watch it if ${each.words}` }));
    }
    if (usual() && each.key in saved) item.append(make("small", { textContent: ` Saves ${saved[each.key]} of ${lost}.` }));
    return item;
  });
  $("#saves").replaceChildren(
    make("h3", { textContent: "Would this cease-fire have lasted?" }), make("ul", {}, ...rows),
    make("small", { textContent: "The same cease-fire is run again with the same parameters and random numbers, with one thing changed at a time, and with two where one is not enough. "
      + (usual() ? `The counts are over the ${lost} of ${data.runs.toLocaleString("en")} precomputed runs of the plan that end within a year. `
        + `Luck alone can save one, since all that follows a change differs: a change too small to matter saves ${saved.trifle} of ${lost}.`
        : "Luck alone can save it, since all that follows a change differs.") }));
}

// ------------------------------------------------------------ another one
async function another(ending) {
  try {
    const number = Number(view.replication);
    const ready = stories.map((each) => ({ ...each, number: Number(each.run.split("-")[1]) }))
      .filter((each) => !ending || each.ending !== "survived").sort((a, b) => a.number - b.number);
    const next = files ? { replication: String((ready.find((each) => each.number > number) ?? ready[0]).number) } : await api("next", asked({ ending }));
    if (!next.replication) throw new Error("None of the next 2,000 cease-fires ends early.");
    if (files) Object.assign(view, one({}), OPENING); // changed settings are stored for the first cease-fire alone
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
  watch,
  async ask(own) {
    await api("answer", own);
    Object.assign(view, { q: "own", own });
    remember("push", "questions");
    await reply();
    $("#questions").scrollIntoView();
  },
  place(part, beside) { Object.assign(view, { part, beside }); remember("replace"); },
});

// ------------------------------------------------------------ share, colours, history
share(() => write(view), async () => { if (run && run.ending !== "survived") run.why ??= await api("why", asked()); });

const dark = matchMedia("(prefers-color-scheme: dark)");
let theme = optional(() => localStorage.getItem("theme"));
function colours() {
  const now = theme ?? (dark.matches ? "dark" : "light");
  document.documentElement.dataset.theme = now;
  $("#theme").textContent = now === "dark" ? "Light" : "Dark";
}
$("#theme").onclick = () => { theme = $("#theme").textContent.toLowerCase(); optional(() => localStorage.setItem("theme", theme)); colours(); };
dark.addEventListener("change", colours);
colours();

for (const each of all('nav a[href^="#"]')) { // the part after # of the address is the view
  each.onclick = (event) => {
    event.preventDefault();
    const target = $(each.getAttribute("href"));
    if (target.id === "analysts") { desk.show("settings"); return; }
    target.scrollIntoView();
    target.focus();
  };
}
$("#reveal").onclick = () => { $("#guessed").textContent = $("#guess input").value && `You guessed ${$("#guess input").value}.`; };
$("#guess input").onkeydown = ({ key }) => { if (key === "Enter") $("#reveal").click(); };

async function begin(address, first = false) {
  const { view: found, mended } = await read(address);
  Object.assign(view, found);
  picture.show();
  if (view.square !== found.square) mended.push("square");
  $("#notice").textContent = mended.length ? `Changed to what is allowed, since this link had them out of range or unknown: ${mended.join(", ")}.` : "";
  if (view.part === "sure") $("#sure").open = true;
  if (first && view.at !== "answer") $(`#${view.at}`).scrollIntoView();
  reply();
  await open("", view.hour);
  remember("replace");
  if (view.part === "sure") $("#sure").scrollIntoView();
  else if (view.part) await desk.show(view.part, view.beside);
}
addEventListener("popstate", () => begin(location.hash.slice(1)));
await begin(location.hash.slice(1) || (sent?.address ?? ""), true);
document.documentElement.dataset.ready = Math.round(performance.now()); // milliseconds until all can be used
