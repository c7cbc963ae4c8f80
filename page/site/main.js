// Start the web app: connect its sections to one shared view, which is kept in the URL fragment.

import { isUsual, positionKey, read, write } from "./address.js";
import { analysts } from "./analysts.js";
import { $, all, api, files, json, link, optional, sent, waiting } from "./dom.js";
import { designer } from "./designer.js";
import { explainer } from "./explainer.js";
import { negotiation } from "./negotiation.js";
import { typedNumber } from "./numbers.js";
import { questions } from "./questions.js";
import { replay } from "./replay.js";
import { seat } from "./seat.js";
import { share } from "./share.js";
import { theme } from "./theme.js";

const [data, scenes] = await Promise.all(["answers", "scenes"].map((name) => json(`data/${name}.json`)));
document.documentElement.dataset.live = "";

const view = {};
/** Write the view into the address; `at` is the section that was used last, where a link opens. */
function remember(way, at) {
  if (at) { Object.assign(view, { at, part: "" }); $("#notice").textContent = ""; }
  if (location.hash === "#guess") return;
  optional(() => history[`${way}State`]("visited", "", `${location.href.split("#")[0]}${write(view) && "#"}${write(view)}`));
}

/** Return the visitor's assumptions as the plan's framework and settings. */
const assumptions = () => data.grid.positions[positionKey(view)].asked.plan;
const player = replay(view, { remember, assumptions, follow: (run) => tools.follow(view, run) });
const game = seat(view, { remember, assumptions });
const { watch } = player;

const design = designer(view, { remember, assumptions, watch });
const talks = negotiation(view, { remember });
const screens = explainer(data.grid, scenes, view, {
  assumed(section) {
    for (const each of [player, game, design]) each.assume();
    remember("replace", section);
  },
  moved: () => remember("replace", "answer"),
  watch,
});
const answer = questions(data, (q) => { view.q = q; remember("push", "questions"); reply(); });

async function reply() {
  const said = answer.show(view.q);
  const set = data.questions[view.q]?.asked;
  if (view.q === "own") await waiting(said, async () => (await api("answer", view.own)).text);
  else if (!files && !isUsual(set)) {
    said.append(" ", link("Watch one", () => watch({ ...set, replication: view.replication }), { ariaLabel: "Watch a cease-fire with this setting" }));
  }
}

const tools = analysts({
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

share(() => write(view), player.complete);

theme();

for (const each of all(':is(nav, #beliefs) a[href^="#"]')) { // following these links would overwrite the view in the URL
  each.onclick = (event) => {
    event.preventDefault();
    const target = $(each.getAttribute("href"));
    if (target.id === "analysts") { tools.show("settings"); return; }
    if (target.matches("details")) target.open = true;
    target.scrollIntoView();
    target.focus();
  };
}
$("#reveal").onclick = (event) => {
  const guess = typedNumber($("#guess input"), { min: 0, max: 100 });
  if (!$("#guess input").validity.valid) event.preventDefault();
  $("#guessed").textContent = guess === null ? "" : `You guessed ${guess}.`;
};
$("#guess input").onkeydown = ({ key }) => { if (key === "Enter") $("#reveal").click(); };

/** Show the view of an address. A new link scrolls to its section; for Back and Forward the browser restores the position. */
async function begin(address, isNew) {
  const { view: found, mended } = await read(address);
  Object.assign(view, found);
  screens.show();
  design.show();
  if (view.square !== found.square) mended.push("square");
  $("#notice").textContent = mended.length ? `This link had unknown or out-of-range values, which were corrected: ${mended.join(", ")}.` : "";
  if (view.part === "sure") $("#sure").open = true;
  const arrive = () => isNew && address && address !== "guess" && $(`#${found.at}`).scrollIntoView();
  arrive();
  reply();
  talks.show();
  await Promise.all([player.show(), game.show()]);
  if (found.at !== "answer") arrive(); // the sections above it may have grown
  remember("replace");
  if (view.part === "sure") $("#sure").scrollIntoView();
  else if (view.part) await tools.show(view.part, view.beside);
}
addEventListener("popstate", ({ state }) => begin(location.hash.slice(1), !state));
await begin(location.hash.slice(1) || (sent?.address ?? ""), true);
document.documentElement.dataset.ready = Math.round(performance.now()); // milliseconds until the page is interactive
