// Start the web app: connect its sections to one shared view, which is kept in the URL fragment.

import { read, write } from "./address.js";
import { analysts } from "./analysts.js";
import { ask } from "./ask.js";
import { askTalks } from "./ask_talks.js";
import { SURVIVAL, talksChoices } from "./assumptions.js";
import { $, all, failure, json, optional, prose, sent } from "./dom.js";
import { designer } from "./designer.js";
import { explainer } from "./explainer.js";
import { folders } from "./folders.js";
import { more } from "./more.js";
import { negotiation } from "./negotiation.js";
import { typedNumber } from "./numbers.js";
import { guardPresses } from "./presses.js";
import { heldQuestion } from "./question.js";
import { replay } from "./replay.js";
import { seat } from "./seat.js";
import { share } from "./share.js";
import { theme } from "./theme.js";

const [data, scenes] = await Promise.all(["answers", "scenes"].map((name) => json(`data/${name}.json`)));
document.documentElement.dataset.live = "";
guardPresses();

const view = {};
/** Show the view that contains a section, and hide the others. Sections without `data-view` form the main page. */
function reveal(at) {
  const name = $(`#${at}`).dataset.view ?? "main";
  for (const each of all("#opening, main > section")) each.hidden = (each.dataset.view ?? "main") !== name;
  for (const each of all("nav a")) each.ariaCurrent = each.hash === `#${name === "main" ? "answer" : name}` ? "page" : null;
  document.body.classList.toggle("tool", name !== "main");
  if (name !== "main") screens.stop();
  if (name !== "stage") player.pause();
}
/** Write the view into the address; `at` is the section that was used last, where a link opens. */
function remember(way, at) {
  if (at) {
    Object.assign(view, { at, part: "" }, at === "folders" ? {} : { folder: "", about: "" });
    $("#notice").textContent = "";
    reveal(at);
  }
  if (location.hash === "#guess") return;
  optional(() => history[`${way}State`]("visited", "", `${location.href.split("#")[0]}${write(view) && "#"}${write(view)}`));
}
/** Scroll to a section, or to the top of the page if the section is a view of its own. */
const scrollToSection = (at) => ($(`#${at}`).dataset.view ? scrollTo(0, 0) : $(`#${at}`).scrollIntoView());

const player = replay(view, { remember, follow: (run) => tools.follow(view, run) });
const game = seat(view, { remember });
const { watch } = player;

const design = designer(view, { remember, watch });
const talks = negotiation(view, { remember });
const screens = explainer(data.grid, scenes, view, { moved: () => remember("replace", "answer"), watch });
let restarting = Promise.resolve(); // games restart one at a time: the server limits each visitor's pending requests
/** Apply a change in "Ask" to the view, and to the tools that use its controls. */
function edit(change, way = "replace") {
  Object.assign(view, change);
  Object.assign(view, heldQuestion(view));
  question.show();
  player.assume();
  design.assume();
  restarting = restarting.then(game.assume);
  remember(way, "ask");
}
const ownQuestion = more(view, { edit });
const question = ask(view, {
  watch,
  choose(change, way) {
    edit(change, way);
    ownQuestion.show();
  },
});
/** Apply a change to the topic of "Ask" or to its question on the talks, which the plan designer uses too. */
function editTalks(change, way) {
  Object.assign(view, change);
  talksQuestion.show();
  design.assume();
  remember(way, "ask");
}
const talksQuestion = askTalks(view, { choose: editTalks });

const tools = analysts({
  watch,
  ask(own) {
    editTalks({ topic: "", q: "own", own, vary: null, quantity: SURVIVAL }, "push");
    scrollToSection("ask");
    player.describe();
    question.open();
    ownQuestion.show();
  },
  place(part) { view.part = part; remember("replace"); },
});
const ownResults = folders(view, { remember, watch });

share(view, { ask: { unsaved: () => (view.topic ? talksQuestion : ownQuestion).unsaved() }, design, seat: game, stage: player, talks });

theme();

/** Follow a link to a question on the talks, and keep the rest of the view. */
async function openTalks(address) {
  const { view: linked } = await read(address);
  editTalks({ topic: linked.topic, ...talksChoices(linked) }, "push");
  scrollToSection("ask");
  $("#ask").focus({ preventScroll: true });
}
addEventListener("click", (event) => { // following a link within the page would overwrite the view in the URL
  const anchor = event.target.closest('a[href^="#"]:not(#reveal)');
  if (!anchor || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  if (anchor.hash.startsWith("#topic=")) return void openTalks(anchor.hash.slice(1));
  const target = $(anchor.getAttribute("href"));
  if (target.id === "folders") Object.assign(view, { folder: "", about: "" }); // the menu opens the newest
  remember("push", target.closest("section").id);
  if (target.matches("details")) target.open = true;
  scrollToSection(target.id);
  target.focus({ preventScroll: true });
  if (target.id === "analysts") tools.show("settings");
  if (target.id === "folders") ownResults.show();
});
$("#reveal").onclick = (event) => {
  const guess = typedNumber($("#guess input"), { min: 0, max: 100 });
  if (!$("#guess input").validity.valid) event.preventDefault();
  $("#guessed").textContent = guess === null ? "" : `You guessed ${guess}.`;
};
$("#guess input").onkeydown = ({ key }) => { if (key === "Enter") $("#reveal").click(); };

/** Show the view of an address. A new link scrolls to its section; for Back and Forward the browser restores the position. */
async function begin(address, isNew) {
  const { view: found, mended, notes, isRefused, error } = await read(address).catch(async (each) => ({ ...await read(""), isRefused: true, error: each }));
  Object.assign(view, found);
  reveal(view.at);
  question.open();
  talksQuestion.show();
  screens.show();
  design.show();
  if (view.square !== found.square) mended.push("square");
  if (mended.length) notes.push(`This link had unknown or out-of-range values, which were corrected: ${mended.join(", ")}.`);
  $("#notice").replaceChildren(...(error ? [failure(error, () => begin(address, true), "This link could not be opened. ")] : prose(notes.join(" "))));
  if (view.part === "sure") $("#sure").open = true;
  if (isNew && address && address !== "guess") scrollToSection(view.at);
  ownQuestion.show();
  talks.show();
  if (view.at === "folders") ownResults.show();
  await Promise.all([player.show(), game.show()]);
  if (!isRefused) remember("replace"); // the visitor still needs a refused link
  if (view.part === "sure") $("#sure").scrollIntoView();
  else if (view.at === "analysts") tools.show(view.part || "settings");
}
addEventListener("popstate", ({ state }) => begin(location.hash.slice(1), !state));
await begin(location.hash.slice(1) || (sent?.address ?? ""), true);
document.documentElement.dataset.ready = Math.round(performance.now()); // milliseconds until the page is interactive
