// "Take a seat": choose a party, make its decisions and read the debrief. The address holds the seat and every choice.

import { isUsual } from "./address.js";
import { $, all, api, files, json, link, make } from "./dom.js";
import { capital, lanes } from "./lanes.js";
import { map, sectorLabel } from "./map.js";

const stored = await json("data/seat.json");
const FIRST_GAME = stored.screens[""].game;
const PICKED = "This cease-fire is not typical. It was picked because, with the default assumptions, it reaches a crisis in which the choices of the United States change the outcome.";
const INVITATION = $("#seat-title").textContent;
const paragraph = (text, className = "") => make("p", { className }, text);
const folded = (title, lines) => (lines.length ? make("details", {}, make("summary", {}, title), ...lines.map((line) => paragraph(line))) : "");

/** Return the elements of a decision: what the seat knows, and a button for each option. */
function decisionView({ decision, briefing }, choose) {
  const { sector, timeline, facts, options, news } = decision;
  const [figure, rows] = [make("figure", { id: "seat-map" }), make("div")];
  map(figure)(sector ? [{ place: sector, colour: "ink", size: 12, ring: true, text: `Your decision concerns the ${sectorLabel(sector)} sector` }] : []);
  if (timeline) lanes(rows, timeline.rows, { ...timeline, to: Math.max(timeline.now, timeline.from + 1), most: 4 })(timeline.now);
  const known = make("dl", {}, ...facts.flatMap(([heading, text]) => [make("dt", {}, heading), make("dd", {}, text)]));
  const buttons = options.map(({ key, name, text }) => make("button", { value: key, onclick: () => choose(key) }, make("b", {}, name), " ", make("span", {}, text)));
  return [
    make("div", { className: "seat-scene" }, make("div", {}, rows, known), make("div", {}, figure, paragraph(briefing[2], "note"))),
    make("h3", {}, "What do you do?"), make("div", { className: "seat-cards" }, ...buttons),
    folded("News", news), folded("Your briefing", briefing),
  ];
}

/** Return a block of 100 squares for each option of a decision. */
function optionsView({ options, days, runs, built_in: builtIn }, chosen, precomputed) {
  const blocks = options.map(({ option, name, survival, margin, lines }) => {
    const lasting = Math.round(100 * survival);
    const tags = [option === chosen && "Your choice", option === builtIn && "The model’s choice"].filter(Boolean);
    return make("div", { className: option === chosen ? "seat-chosen" : "" },
      make("h4", {}, name), paragraph(tags.join(" · "), "seat-tags"),
      make("p", {}, make("strong", {}, lasting), ` ${margin} of 100 last to day ${days}`),
      make("div", { className: "seat-squares" }, ...Array.from({ length: 100 }, (_, k) => make("i", { className: k < lasting ? "seat-lasts" : "" }))),
      ...lines.map((line) => paragraph(line)));
  });
  return [make("div", { className: "seat-options" }, ...blocks),
    paragraph(`${precomputed ? "Precomputed from" : "Based on"} ${runs} runs for each option. ± is the 95% Monte Carlo margin, in percentage points. `
      + `Where no run differed, the margin is 0 but the error may be up to ${(300 / runs).toFixed(1)} points.`, "note")];
}

/** Return the elements of the debrief. A decision's options are simulated when the visitor opens it. */
function debriefView({ ending, choices, briefing }, { estimate, retake, precomputed }) {
  const rows = make("div", { className: "seat-courses" });
  lanes(rows, ending.rows, { from: 0, to: ending.hours, inDays: true, title: "Days since the cease-fire began" })(Infinity);
  const decisions = ending.decisions.map(({ when, title, chosen }, k) => {
    const body = make("div", { ariaLive: "polite" });
    const item = make("details", { className: "seat-decision" }, make("summary", {}, make("b", {}, `${k + 1}. ${capital(when)}. `), `${title} You chose: `, make("b", {}, chosen)),
      body, link("Take this decision again", () => retake(choices.slice(0, k))));
    item.ontoggle = async () => {
      if (!item.open || $(":not(.error)", body)) return;
      body.replaceChildren(paragraph("Simulating each option …", "note"));
      try {
        body.replaceChildren(...optionsView(await estimate(choices.slice(0, k)), choices[k], precomputed));
      } catch (error) {
        body.replaceChildren(paragraph(`${error.message} Close and reopen this decision to try again.`, "error"));
      }
    };
    item.open = precomputed || k === 0;
    return item;
  });
  if (!decisions.length) return [paragraph("You were never asked to decide."), rows];
  return [
    paragraph(ending.comparison), rows, make("h3", {}, "Was it your decision, or chance?"),
    paragraph("One cease-fire proves little. So we return to each decision and simulate every option many times, with the model making all later decisions."),
    ...decisions,
    paragraph(`${ending.hindsight} The estimates hold for this model and its assumptions, not for the real war.`, "note"),
    folded("What followed your last decision", ending.news), folded("Your briefing", briefing),
  ];
}

export function seat(view, { remember, assumptions }) {
  let [turn, assumed, queue] = [0, "", Promise.resolve()];
  const choices = () => view.choices.split(".").filter(Boolean);
  const isStored = () => view.seat === "usa" && view.game === FIRST_GAME && (files || isUsual(assumptions()));
  const status = (textContent, className = "") => Object.assign($("#seat-status"), { textContent, className });

  function request(more) {
    const [seed, replication] = view.game.split("-");
    const { framework, settings } = assumptions();
    return { seat: view.seat, seed, replication, framework, settings, ...more };
  }

  function estimate(earlier) {
    if (isStored()) return stored.estimates[earlier.join(".")];
    const [asked, shown] = [request({ choices: earlier }), turn];
    queue = queue.catch(() => {}).then(() => { // one at a time: the server limits each visitor's pending requests
      if (shown !== turn) throw new Error("The simulation was interrupted.");
      return api("debrief", asked);
    });
    return queue;
  }

  function load(finish) {
    view.game ||= FIRST_GAME;
    if (!isStored()) return api("seat", request({ choices: choices(), finish }));
    if (!Object.hasOwn(stored.screens, view.choices)) throw new Error("These choices are not possible in this cease-fire.");
    return stored.screens[view.choices];
  }

  function render(screen) {
    const { decision, ending, party } = screen ?? {};
    $("#seat-parties").hidden = Boolean(screen);
    $("#seat-actions").hidden = !screen;
    $("#seat-finish").hidden = !decision || isStored();
    $("#seat-again").hidden = $("#seat-print").hidden = !ending;
    $("#seat-another").hidden = !ending || files;
    $("#seat-title").textContent = (decision ?? ending)?.title ?? INVITATION;
    $("#seat-step").textContent = screen ? `Simulation · You are ${party} · ${decision ? `Decision ${screen.choices.length + 1} · ${capital(decision.when)}` : "Debrief"}` : "A table-top exercise";
    const retake = (made) => go({ choices: made.join(".") });
    $("#seat-screen").replaceChildren(...(decision ? decisionView(screen, (key) => retake([...screen.choices, key]))
      : ending ? debriefView(screen, { estimate, retake, precomputed: isStored() }) : []));
    const absent = !files && assumptions().framework !== "multi-tier";
    $("[data-seat=usa]").disabled = absent;
    $("#seat-assumptions").textContent = [
      screen?.game === FIRST_GAME ? PICKED : screen?.picked,
      files ? "This exercise is precomputed with the default assumptions; yours do not change it." : "This exercise uses your assumptions. Changing them restarts it.",
      absent && "Under your assumptions the United States takes no part.",
    ].filter(Boolean).join(" ");
  }

  /** Show the screen that the view names, and return whether that succeeded. On failure, restore the view `before`. */
  async function show(finish = false, before = null) {
    const own = ++turn;
    assumed = JSON.stringify(assumptions());
    status(view.seat && "Simulating …");
    try {
      const screen = view.seat ? await load(finish) : null;
      if (own !== turn) return false;
      if (screen) Object.assign(view, { game: screen.game, choices: screen.choices.join(".") });
      render(screen);
      status("");
      return true;
    } catch (error) {
      if (own !== turn) return false;
      Object.assign(view, before ?? { seat: "", game: "", choices: "" });
      if (!before) render(null);
      status(`${before ? "That step failed." : "This exercise cannot be opened."} ${error.message}`, "error");
      return false;
    }
  }

  async function go(change, finish = false) {
    const before = { seat: view.seat, game: view.game, choices: view.choices };
    Object.assign(view, change);
    if (!await show(finish, before)) return;
    remember("push", "seat");
    $("#seat-step").scrollIntoView();
    $("#seat-title").focus({ preventScroll: true });
  }

  for (const button of all("[data-seat]")) button.onclick = () => go({ seat: button.dataset.seat, choices: "" });
  if (!files) {
    $("#seat-state").append(...stored.states.map(([code, name]) => new Option(name, code)));
    $("#seat-as-state").onclick = () => go({ seat: $("#seat-state").value, choices: "" });
  }
  $("#seat-finish").onclick = () => go({}, true);
  $("#seat-again").onclick = () => go({ choices: "" });
  $("#seat-another").onclick = () => go({ game: view.game.replace(/\d+$/, (number) => Number(number) + 1), choices: "" });
  $("#seat-leave").onclick = () => go({ seat: "", choices: "" });
  $("#seat-print").onclick = () => { document.body.classList.add("seat-only"); print(); };
  addEventListener("afterprint", () => document.body.classList.remove("seat-only"));

  return {
    show: () => show(),
    async assume() {
      if (files || assumed === JSON.stringify(assumptions())) return;
      view.choices = "";
      if (view.seat === "usa" && assumptions().framework !== "multi-tier") view.seat = "";
      await show();
      remember("replace");
    },
  };
}
