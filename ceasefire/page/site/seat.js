// "Take a seat": choose a party, make its decisions and read the debrief. The address holds the seat, the game's version,
// every choice and every standing order.

import { isUsual, needsServer } from "./address.js";
import { assumptions } from "./assumptions.js";
import { $, Refusal, all, api, failure, files, json, link, make } from "./dom.js";
import { capital, lanes } from "./lanes.js";
import { map, sectorLabel } from "./map.js";

const stored = await json("data/seat.json");
const { game: FIRST_GAME, version: VERSION } = stored.screens[""];
const NO_SEAT = { seat: "", v: "", choices: "", orders: "" };
const FRESH = { v: String(VERSION), choices: "", orders: "" };
const PICKED = "This cease-fire is not typical. It was picked because, with the default assumptions, it reaches a crisis in which the choices of the United States change the outcome.";
const INVITATION = $("#seat-title").dataset.invitation;
const paragraph = (text, className = "") => make("p", { className }, text);
const folded = (title, lines) => (lines.length ? make("details", {}, make("summary", {}, title), ...lines.map((line) => paragraph(line))) : "");

/** Return the elements of a decision: what the seat knows, and a button for each option. */
function decisionView({ decision, briefing }, choose) {
  const { sector, timeline, facts, options, news, delegated } = decision;
  const [figure, rows] = [make("figure", { id: "seat-map" }), make("div")];
  map(figure)(sector ? [{ place: sector, colour: "ink", size: 12, ring: true, text: `Your decision concerns the ${sectorLabel(sector)} sector` }] : []);
  if (timeline) lanes(rows, timeline.rows, { ...timeline, to: Math.max(timeline.now, timeline.from + 1), most: 4 })(timeline.now);
  const told = delegated ? [...facts, ["In your name", delegated]] : facts;
  const known = make("dl", {}, ...told.flatMap(([heading, text]) => [make("dt", {}, heading), make("dd", {}, text)]));
  const buttons = options.map(({ key, name, text }) => make("button", { value: key, onclick: () => choose(key) }, make("b", {}, name), " ", make("span", {}, text)));
  return [
    make("div", { className: "seat-scene" }, make("div", {}, rows, known), make("div", {}, figure, paragraph(briefing[2], "note"))),
    make("h3", {}, "What do you do?"), make("div", { className: "seat-cards" }, ...buttons),
    folded("News", news), folded("Your briefing", briefing),
  ];
}

/** Return a block of 100 squares for each option of a decision. */
function optionsView({ options, days, runs, later, built_in: builtIn }, { option: chosen, by }, precomputed) {
  const blocks = options.map(({ option, name, lasting, margin, lines }) => {
    const tags = [option === chosen && by === "You" && "Your choice", option === builtIn && "The model’s choice"].filter(Boolean);
    return make("div", { className: option === chosen ? "seat-chosen" : "" },
      make("h4", {}, name), paragraph(tags.join(" · "), "seat-tags"),
      make("p", {}, make("strong", {}, lasting), ` ${margin} of 100 last to day ${days}`),
      make("div", { className: "seat-squares" }, ...Array.from({ length: 100 }, (_, k) => make("i", { className: k < lasting ? "seat-lasts" : "" }))),
      ...lines.map((line) => paragraph(line)));
  });
  return [make("div", { className: "seat-options" }, ...blocks), ...later.map((line) => paragraph(line, "note")),
    paragraph(`${precomputed ? "Precomputed from" : "Based on"} ${runs} runs for each option. ± is the 95% Monte Carlo margin, in percentage points. `
      + `Where no run differed, the margin is 0 but the error may be up to ${(300 / runs).toFixed(1)} points.`, "note")];
}

/** Return the elements of the debrief. A decision's options are simulated when the visitor opens it. */
function debriefView({ ending, choices, briefing }, { estimate, retake, precomputed }) {
  const rows = make("div", { className: "seat-courses" });
  lanes(rows, ending.rows, { from: 0, to: ending.hours, inDays: true, title: "Days since the cease-fire began" })(Infinity);
  const decisions = ending.decisions.map((decision, k) => {
    const { when, title, by, chosen } = decision;
    const body = make("div", { ariaLive: "polite" });
    const item = make("details", { className: "seat-decision" }, make("summary", {}, make("b", {}, `${k + 1}. ${capital(when)}. `), `${title} ${by} chose: `, make("b", {}, chosen)),
      body, link("Take this decision again", () => retake(choices.slice(0, k))));
    item.ontoggle = async () => {
      if (!item.open || (body.firstChild && !$(".error", body))) return;
      body.replaceChildren(paragraph("Simulating each option …", "note"));
      const view = async (preview) => optionsView(await estimate(choices.slice(0, k), preview), decision, precomputed);
      try {
        if (!precomputed) body.replaceChildren(...await view(true), paragraph("These are first estimates. Simulating more runs …", "note seat-refining"));
        body.replaceChildren(...await view(false));
      } catch (error) {
        body.replaceChildren(make("p", {}, failure(error, item.ontoggle)));
      }
    };
    item.open = precomputed || k === 0;
    return item;
  });
  if (!decisions.length) return [paragraph(ending.cause), paragraph("You were never asked to decide."), paragraph(ending.delegated), rows];
  return [
    paragraph(ending.cause), paragraph(ending.comparison), paragraph(ending.delegated), rows, make("h3", {}, "Was it your decision, or chance?"),
    paragraph("One cease-fire proves little. So we return to each decision and simulate every option many times, with the model or your standing order making the later decisions."),
    ...decisions,
    paragraph(`${ending.hindsight} The estimates hold for this model and its assumptions, not for the real war.`, "note"),
    folded("What followed the last decision", ending.news), folded("Your briefing", briefing),
  ];
}

export function seat(view, { remember }) {
  let [turn, assumed, queue] = [0, "", Promise.resolve()];
  const interrupted = new Map(); // the games that a change in "Ask" has restarted, by their assumptions
  const played = () => Object.fromEntries([...Object.keys(NO_SEAT), "game"].map((key) => [key, view[key]]));
  const choices = () => view.choices.split(".").filter(Boolean);
  const hasCurrentModel = () => stored.models[view.v] === stored.models[VERSION];
  const isStored = () => view.seat === "usa" && view.game === FIRST_GAME && hasCurrentModel()
    && !view.orders && !choices().includes("delegate") && (files || isUsual(assumptions(view)));
  /** Return the standing orders that apply up to a decision, as pairs of the decision after which each was given and the order. */
  const orders = (last = Infinity) => view.orders.split(".").filter(Boolean).map((each) => each.split("-")).filter(([after]) => !(after > last));
  const joined = (pairs) => pairs.map((pair) => pair.join("-")).join(".");
  const lastOrder = (pairs) => pairs.at(-1)?.[1] ?? "model";
  const status = (message) => $("#seat-status").replaceChildren(message);

  function request(made, more) {
    const [seed, replication] = view.game.split("-");
    const { framework, settings } = assumptions(view, stored.models[view.v]);
    const given = Object.fromEntries(orders(made.length + 1));
    return { seat: view.seat, game_version: Number(view.v), seed, replication, framework, settings, choices: made, orders: given, ...more };
  }

  function estimate(earlier, preview) {
    if (isStored()) return stored.estimates[earlier.join(".")];
    const [asked, shown] = [request(earlier, { preview }), turn];
    queue = queue.catch(() => {}).then(() => { // one at a time: the server limits each visitor's pending requests
      if (shown !== turn) throw new Error("The simulation was interrupted.");
      return api("debrief", asked);
    });
    return queue;
  }

  function load(finish) {
    view.v ||= FRESH.v;
    view.game ||= FIRST_GAME;
    if (files && !hasCurrentModel()) throw new Refusal(needsServer("another version of the model"));
    if (!isStored()) return api("seat", request(choices(), { finish }));
    if (!Object.hasOwn(stored.screens, view.choices)) throw new Refusal("These choices are not possible in this cease-fire.");
    return stored.screens[view.choices];
  }

  function render(screen) {
    const { decision, ending, party } = screen ?? {};
    $("#seat-parties").hidden = Boolean(screen);
    $("#seat-actions").hidden = !screen;
    $("#seat-standing").hidden = !decision || files;
    $("#seat-order").replaceChildren(...(screen?.orders ?? []).map(([key, words]) => new Option(capital(words), key, false, key === screen.order)));
    $("#seat-finish").hidden = !decision || isStored();
    $("#seat-again").hidden = $("#seat-print").hidden = !ending;
    $("#seat-another").hidden = !ending || files;
    $("#seat-title").textContent = (decision ?? ending)?.title ?? INVITATION;
    $("#seat-step").textContent = screen ? `Simulation · You are ${party} · ${decision ? `Decision ${screen.choices.length + 1} · ${capital(decision.when)}` : "Debrief"}` : "A table-top game";
    const retake = (made) => go({ choices: made.join("."), orders: joined(orders(made.length + 1)) });
    $("#seat-screen").replaceChildren(...(decision ? decisionView(screen, (key) => retake([...screen.choices, key]))
      : ending ? debriefView(screen, { estimate, retake, precomputed: isStored() }) : []));
    const absent = !files && view.us === "without";
    $("[data-seat=usa]").disabled = absent;
    $("#seat-assumptions").textContent = [
      screen?.game === FIRST_GAME ? PICKED : screen?.picked,
      files ? "This game is precomputed with the default assumptions; yours do not change it." : "This game uses the six controls in Ask, and restarts if you change them, unless you change them back. “Out, not replaced” and settings under “More” do not apply.",
      screen && !hasCurrentModel() && "It continues under the earlier version of the model with which it began.",
      absent && "Under your assumptions the United States takes no part.",
    ].filter(Boolean).join(" ");
  }

  /** Show the screen that the view names, and return whether that succeeded. A failure keeps the link, or restores the view `before`. */
  async function show(finish = false, before = null, retry = reopen) {
    const own = ++turn;
    assumed = JSON.stringify(assumptions(view));
    status(view.seat && "Simulating …");
    $("#seat-screen").inert = true; // its decision has been taken
    try {
      const screen = view.seat ? await load(finish) : null;
      if (own !== turn) return false;
      if (screen) Object.assign(view, { game: screen.game, choices: screen.choices.join(".") });
      render(screen);
      status("");
      return true;
    } catch (error) {
      if (own !== turn) return false;
      if (before) Object.assign(view, before);
      else render(null);
      status(failure(error, retry, before ? "That step failed. " : "This game cannot be opened. "));
      return false;
    } finally {
      if (own === turn) $("#seat-screen").inert = false;
    }
  }

  async function reopen() {
    if (await show()) remember("replace");
  }

  function change(changes, finish, retry) {
    const before = played();
    Object.assign(view, changes);
    return show(finish, before, retry);
  }

  async function go(changes, finish = false) {
    interrupted.clear();
    if (!await change(changes, finish, () => go(changes, finish))) return;
    remember("push", "seat");
    $("#seat-step").scrollIntoView();
    $("#seat-title").focus({ preventScroll: true });
  }

  /** Start a game. If the seats are offered because a link's game cannot be opened, its cease-fire is not kept. */
  const take = (party) => go({ seat: party, game: view.seat ? "" : view.game, ...FRESH });
  for (const button of all("[data-seat]")) button.onclick = () => take(button.dataset.seat);
  if (!files) {
    $("#seat-state").append(...stored.states.map(([code, name]) => new Option(name, code)));
    $("#seat-as-state").onclick = () => take($("#seat-state").value);
  }
  $("#seat-finish").onclick = () => go({}, true);
  async function giveOrder(order) {
    const made = choices().length;
    const after = made && made + 1; // an order given at the first decision applies from the start
    const earlier = orders(after - 1);
    const given = order === lastOrder(earlier) ? earlier : [...earlier, [after, order]];
    if (await change({ orders: joined(given) }, false, () => giveOrder(order))) remember("replace", "seat");
    else $("#seat-order").value = lastOrder(orders());
  }
  $("#seat-order").onchange = ({ target }) => giveOrder(target.value);
  $("#seat-again").onclick = () => go({ choices: "", orders: joined(orders(0)) });
  $("#seat-another").onclick = () => go({ game: view.game.replace(/\d+$/, (number) => Number(number) + 1), ...FRESH, orders: joined(orders(0)) });
  $("#seat-leave").onclick = () => go(NO_SEAT);
  $("#seat-print").onclick = () => { document.body.classList.add("seat-only"); print(); };
  addEventListener("afterprint", () => document.body.classList.remove("seat-only"));

  return {
    show() {
      interrupted.clear();
      return show();
    },
    unsaved: () => view.seat && !isStored() && "The file does not have this game, which needs a server. To keep its debrief, print it.",
    async assume() {
      if (files || assumed === JSON.stringify(assumptions(view))) return;
      const isAbsent = !view.seat || (view.seat === "usa" && view.us === "without");
      const restarted = isAbsent ? NO_SEAT : { ...FRESH, orders: joined(orders(0)) };
      const resumed = interrupted.get(JSON.stringify(assumptions(view)));
      interrupted.set(assumed, view.seat && played());
      Object.assign(view, resumed || restarted);
      await show();
      remember("replace");
    },
  };
}
