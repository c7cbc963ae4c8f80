// Start the exercise's page, and show the view that the URL fragment names: a play, or one of the teacher's pages.

import { $, all, optional, sent, waiting } from "./dom.js";
import { offerModels, offerSeeds, showCards, showKey, showResults } from "./exercise_class.js";
import { MODEL, STAKES, UNNAMED_MODEL, load, modelOfCard, newGame, opening, read, write } from "./exercise_play.js";
import { ACTS, failure, versionNote } from "./exercise_screens.js";
import { guardPresses } from "./presses.js";
import { theme } from "./theme.js";

const TEACHING = ["class", "cards", "key", "results"];
/** The fields of a class. The model version comes first, because it decides which seeds are offered. */
const CLASS = [$("#model"), ...all("#tables, #odd, #even")];
/** By view, the fields that its address holds. Every page for teachers holds the class, so that it outlasts a reload on any. */
const FIELDS = { start: all("#seed, #table"), ...Object.fromEntries(TEACHING.map((view) => [view, CLASS])) };
const usualValue = (field) => (field.options ? ($("[selected]", field) ?? field.options[0]).value : field.defaultValue);
const root = document.documentElement;
const reveal = (view) => { for (const each of all("[data-view]")) each.hidden = each.dataset.view !== view; };
let turn = 0;

const urlOf = (address) => `${location.href.split("#")[0]}#${address}`;

const viewOf = (address) => ["start", "background", ...TEACHING].find((name) => new URLSearchParams(address).has(name)) ?? (address ? "play" : "start");
const currentAddress = () => location.hash.slice(1) || (sent?.address ?? "");

/** Fill a view's fields from an address, and return a sentence on any value that they do not offer. */
function fillFields(view, given) {
  const unknown = [];
  if (TEACHING.includes(view) && !given.has("model") && CLASS.some(({ id }) => given.has(id))) given.set("model", UNNAMED_MODEL);
  for (const field of (FIELDS[view] ?? []).filter(({ id }) => given.has(id))) {
    const value = given.get(field.id);
    if (field.options && ![...field.options].some((option) => option.value === value)) unknown.push(field.id);
    else field.value = value;
    if (field.id === "model") offerSeeds();
    field.closest("details")?.setAttribute("open", "");
  }
  return unknown.length ? `This link had unknown values, which were replaced: ${unknown.join(", ")}.` : "";
}

/** Write a view's fields into the address, unless one of them is invalid. */
function rememberFields(view) {
  if (!FIELDS[view]?.every((field) => field.validity.valid)) return;
  const values = FIELDS[view].filter((field) => field.id === "model" || field.value !== usualValue(field)).map(({ id, value }) => [id, value]);
  if (TEACHING.includes(view)) optional(() => sessionStorage.setItem("class", new URLSearchParams(values)));
  const first = view === "results" && $("#links").value ? new URLSearchParams({ results: $("#links").value }) : view;
  if (values.length || location.hash) optional(() => history.replaceState(null, "", urlOf([first, String(new URLSearchParams(values))].filter(Boolean).join("&"))));
}

function visit(address) {
  optional(() => history.pushState(null, "", urlOf(address)));
  return show(address);
}

/** Return the index of a play's act, and the elements of its screen. */
async function screen(address) {
  try {
    const game = await load(read(address));
    const { play } = game;
    const act = ACTS.findIndex((each) => play.at in each);
    const go = (next) => visit(write({ ...next, chosen: "" }));
    const remember = (chosen) => optional(() => history.replaceState(null, "", urlOf(write({ ...play, chosen }))));
    return [act, [...await ACTS[act][play.at](game, go, remember), versionNote(play)]];
  } catch (error) {
    return [-1, failure(error, () => show(address))];
  }
}

function begin() {
  if (!$("#seed").checkValidity()) {
    $("#stakes").open = true;
    $("#seed").reportValidity();
    return;
  }
  const [seed, table] = [$("#seed").value.trim() || STAKES[0], $("#table").value.trim()];
  visit(write(newGame({ model: table ? modelOfCard(seed) : MODEL, seed, table })));
}

async function show(address) {
  const [own, given] = [++turn, new URLSearchParams(address)];
  const view = viewOf(address);
  let [act, elements] = [-1, []];
  delete root.dataset.ready;
  $("#screen").inert = true;
  if (own === 1 && view === "play") reveal("loading");
  if (given.get("results")) $("#links").value = given.get("results");
  const notice = fillFields(view, given);
  rememberFields(view);
  await waiting($("#status"), async () => {
    if (view === "play") [act, elements] = await screen(address);
    if (view === "cards") await showCards();
    if (view === "key") await showKey();
    if (view === "results") await showResults($("#links").value);
    return notice;
  }, "Simulating", () => show(address));
  if (own !== turn) return;
  $("#screen").replaceChildren(...elements);
  $("#screen").inert = false;
  reveal(view);
  $("#acts").hidden = act < 0;
  $("#teaching").hidden = !TEACHING.includes(view);
  all("#acts li").forEach((each, k) => { each.ariaCurrent = k === act ? "step" : null; });
  all("#teaching a").forEach((each, k) => { each.ariaCurrent = TEACHING[k] === view ? "page" : null; });
  const title = $(`[data-view=${view}] h1`);
  document.title = view === "start" ? opening.title : `${title.textContent} · ${opening.title}`;
  if (own > 1) title.focus({ preventScroll: true });
  scrollTo(0, 0);
  root.dataset.ready = "";
}

root.dataset.live = "";
guardPresses();
theme();
offerModels();
if (new URLSearchParams(location.search).has("from")) $("#home").hidden = false;
$("#begin").onclick = begin;
for (const each of all("#stakes input")) each.onkeydown = (event) => { if (event.key === "Enter" && !event.isComposing) begin(); };
$("#model").oninput = offerSeeds;
$("#class-form").onchange = () => waiting($("#status"), showCards);
for (const each of all("#stakes, #class-form, #links")) each.oninput = () => rememberFields(each.closest("[data-view]").dataset.view);
$("#plot").onclick = () => visit(String(new URLSearchParams({ results: $("#links").value })));
for (const each of all("[data-print]")) each.onclick = () => print();
addEventListener("click", (event) => {
  const target = event.target.closest('a[href^="#"]');
  if (target && !(event.ctrlKey || event.metaKey)) { event.preventDefault(); visit(target.hash.slice(1)); }
});
addEventListener("beforeprint", () => { for (const each of all("#screen details")) each.open = true; });
addEventListener("popstate", () => show(currentAddress()));
// The address of a game is for students, and holds no class. The tab therefore keeps it while a teacher plays.
if (!TEACHING.includes(viewOf(currentAddress()))) fillFields("cards", new URLSearchParams(optional(() => sessionStorage.getItem("class")) ?? ""));
await show(currentAddress());
