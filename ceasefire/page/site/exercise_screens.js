// The screens of a play. Each returns elements, given the result of `load`, a function that goes to another play,
// and one that keeps the marked options in the address, where Back and a reload find them.

import { $, link, make, prose, waiting } from "./dom.js";
import { POINTS, box, comparison, gainsChart, gauge, hundredDots, list, note, text, timeline } from "./exercise_charts.js";
import { CEASEFIRES, FIRM_SEED, MODEL, STAKES, capital, ceasefireOf, hasStoredModel, isLocal, isPrecomputed, linkTo, newGame, opening, partOf, savePlay, termsOf } from "./exercise_play.js";

const COLOURS = { Russia: "ru", Ukraine: "ua", Europe: "pa" };
export const heading = (step, title) => box("", text(step, "step"), make("h1", { tabIndex: -1 }, title));
const button = (words, onclick, className = "") => make("button", { className, onclick }, words);
const row = (...inside) => make("p", { className: "row actions" }, ...inside);
const side = (name, title, ...inside) => box(`side ${COLOURS[name]}`, make("h2", {}, title), ...inside);
const verdicts = (reply) => box("sides", ...reply.sides.map((each) => side(each.side, each.title, text(each.text))));
const PRECOMPUTED = "The estimates are precomputed.";
const GAME_FILE = "ceasefire-game.html";
const source = (play) => (isPrecomputed(play) ? PRECOMPUTED : "");

/** Return a group of radio buttons, whose values are the positions of its options. */
function choice({ key, name, hint, options }, chosen, ...remarks) {
  const group = box("choice", box("", make("b", { id: `about-${key}` }, name), make("small", {}, hint), ...remarks),
    ...options.map((option, k) => make("label", {},
      make("input", { type: "radio", name: key, value: k, checked: String(k) === chosen, disabled: option.allowed === false }),
      make("span", {}, option.label, option.text ? make("small", {}, option.text) : ""))));
  group.setAttribute("role", "radiogroup");
  group.setAttribute("aria-labelledby", `about-${key}`);
  return group;
}
const digits = (groups) => groups.map((group) => $(":checked", group)?.value ?? "-").join("");

function rounds(replies) {
  return list(replies.map(({ draft, sides, outlook: odds }, k) => {
    const told = `Round ${k + 1}: ${termsOf(draft)}. ${sides.map((each) => each.title).join(". ")}.`;
    return odds ? `${told} Survival ${odds.survival.text}; risk of direct war ${odds.war_risk.text}.` : told;
  }), "note rounds");
}

function outlook(estimates) {
  const numbers = ["survival", "war_risk", "cost"].map((name) => box("", make("strong", {}, estimates[name].text), make("small", {}, estimates.labels[name])));
  return box("outlook", make("h2", {}, estimates.title), hundredDots(estimates.share), box("numbers", ...numbers));
}

function brief({ play, talks, opening: { brief: briefing } }, go) {
  const { title, sides, text: rules, guarantee, assumptions } = briefing;
  return [heading("You are the mediator", title), box("sides", ...sides.map((each) => side(each.side, each.side, list(each.red_lines)))),
    text(opening.goal, "goal"), text(rules), text(guarantee), text(`${assumptions[play.russia]} ${talks.warning}`, "caveat"),
    row(button("Write the first draft", () => go({ ...play, at: "draft" }), "main"))];
}

function draft({ play, talks, replies, last, opening: { issues } }, go, remember) {
  const groups = issues.map((issue, k) => choice(issue, (play.chosen || last?.draft)?.[k], ...(last?.sides ?? []).filter((each) => each.issue === issue.key)
    .map((each) => make("small", { className: `objection ${COLOURS[each.side]}` }, `${each.side} objected to “${issue.options[last.draft[k]].label}”`))));
  const propose = button("Propose this draft", () => go({ ...play, drafts: [...replies.map((each) => each.draft), digits(groups)].join("."), at: "reply" }), "main");
  const missing = make("small", {}, "Choose a term on each issue.");
  const check = () => { propose.disabled = digits(groups).includes("-"); missing.hidden = !propose.disabled; };
  const onchange = () => { check(); remember(digits(groups)); };
  check();
  return [heading(talks.rounds[replies.length].title, "What do you propose?"),
    box("leanings", make("span", { className: "ua" }, "← Ukraine’s position"), make("span", { className: "ru" }, "Russia’s position →")),
    make("div", { onchange }, ...groups), row(propose, missing), rounds(replies)];
}

function reply({ play, talks, replies, last }, go) {
  const round = talks.rounds[replies.length - 1];
  const isLast = replies.length === opening.rounds;
  const signing = last.outlook ? { doctrine: last.outlook.doctrine, at: "story" } : { at: "doctrine" };
  const steps = [last.agreed && ["Sign this treaty", signing], !isLast && [last.agreed ? "Keep negotiating" : "Revise the draft", { at: "draft" }],
    (isLast || !last.agreed) && [isLast && !last.agreed ? "See what was possible" : "End the talks without a deal", { at: "debrief" }]].filter(Boolean);
  return [heading(round.title, last.title), text(`Your draft: ${termsOf(last.draft)}.`), verdicts(last), last.outlook ? outlook(last.outlook) : "",
    text(round.delay || (last.agreed ? "This was the last round." : "This was the last round. The war goes on.")),
    row(...steps.map(([words, next], k) => button(words, () => go({ ...play, ...next }), k ? "" : "main"))), rounds(replies.slice(0, -1)),
    note(last.outlook && `${last.outlook.note} ${hasStoredModel(play) ? PRECOMPUTED : ""}`)];
}

/** Only a play of version 1 has this screen. */
function doctrine({ play, treaty }, go, remember) {
  const groups = treaty.questions.map((question, k) => choice(question, (play.chosen || play.doctrine)[k]));
  const announce = button("Announce this doctrine", () => go({ ...play, doctrine: digits(groups), orders: "", at: "story" }), "main");
  const gauges = make("div", { className: "gauges", ariaLive: "polite" });
  function check() {
    const chosen = treaty.doctrines[digits(groups)];
    const most = (name) => Math.max(...Object.values(treaty.doctrines).map((each) => each[name].value));
    announce.disabled = !chosen;
    gauges.replaceChildren(...["war_risk", "cost"].map((name) => gauge({ value: chosen?.[name].text ?? "–", share: chosen?.[name].value / most(name), label: `${treaty.labels[name]}${name === "cost" ? ", in deliveries of military support" : ""}` })));
  }
  const onchange = () => { check(); remember(digits(groups)); };
  check();
  return [heading(`Signed: ${treaty.terms}`, treaty.title), text(treaty.text), make("div", { onchange }, ...groups), gauges,
    row(announce), note(`A full bar is the highest value of any doctrine. ${treaty.note} ${source(play)}`)];
}

const belief = ({ title, gauges, note: why }) => box("belief", make("b", {}, title), box("gauges", ...gauges.map(gauge)), note(why));
const effect = ({ label, value, change }) => make("span", { className: "effect" }, `${label}: `, make("b", {}, value), " ", make("small", {}, change));

function story({ play, story: now }, go) {
  const { crisis, ending } = now;
  const head = [timeline(now), text(now.aftermath || `The treaty is signed. ${opening.signed}`, "caveat"), now.belief ? belief(now.belief) : "",
    heading((crisis ?? ending).step, (crisis ?? ending).title)];
  if (ending) return [...head, text(ending.text), row(button("Read the debrief", () => go({ ...play, at: "debrief" }), "main"))];
  return [...head, box("report", ...crisis.text.map((each) => text(each))), crisis.gauges.length ? box("gauges", ...crisis.gauges.map(gauge)) : "",
    box("orders", ...crisis.options.map((option, k) => make("button", { onclick: () => go({ ...play, orders: play.orders + k }) },
      make("strong", {}, option.label), " ", make("span", {}, option.text, option.promised ? make("b", {}, ", as promised") : ""),
      ...(option.effects ?? []).map(effect)))), note(`${crisis.note} ${source(play)}`)];
}

const section = (step, title, ...inside) => make("details", { className: "fold" }, make("summary", {}, make("b", {}, `${step}: `), title), ...inside);

function stakes({ play, talks, replies, story: lived }) {
  const { title, text: about, notes, drafts } = talks.zone;
  return section("The hidden stakes", title, text(`${about} ${talks.rounds[replies.length - 1].lost_text}`),
    gainsChart(talks, Object.keys(talks.rounds[0].replies), replies.map((each, k) => ({ ...each, label: String(k + 1) })), "Both would sign"),
    note(["Each dot is a draft, and yours are numbered by round.", play.v === "1" ? "" : "Europe blocks any grey ones in the shaded area.", POINTS, ...notes, play.russia === "firm" ? "Such drafts are not plotted." : ""].join(" ")), rounds(replies),
    lived || !drafts.length ? "" : make("details", {}, make("summary", {}, "The drafts that could have been signed"), list(drafts.map((each) => capital(termsOf(each))))));
}

function sharing(play) {
  const field = make("input", { readOnly: true, value: linkTo(play), onfocus: () => field.select() });
  const said = make("small", { role: "status" });
  async function copy() {
    field.select();
    try {
      await navigator.clipboard.writeText(field.value);
      said.textContent = "The link is copied.";
    } catch {
      said.textContent = "Copy the selected link.";
    }
  }
  const download = () => waiting(said, async () => {
    await savePlay(GAME_FILE, play);
    return `The file ${GAME_FILE} opens at this debrief, without a server.`;
  }, "Making the file");
  const label = isLocal ? "This game’s link. Your teacher can paste it into Class results, but cannot open it." : "This game’s link, to keep or to send to your teacher";
  return box("row handover unprinted", make("label", {}, label, field), button("Copy", copy), button("Print", () => print()),
    isLocal ? button("Download this game to send it", download) : "", said);
}

function again(play, go) {
  const { v, model, seed, russia, table } = play;
  const next = newGame({ seed: STAKES[(STAKES.indexOf(seed) + 1) % STAKES.length], table });
  const plays = { talks: newGame({ v, model, seed, russia, table, at: "draft" }) };
  if (play.doctrine) plays.ceasefire = { ...play, ceasefire: String(ceasefireOf(play) % (v === "1" ? 2 : CEASEFIRES) + 1), orders: "", at: "story" };
  if (play.doctrine && v === "1") plays.doctrine = { ...play, doctrine: "", guess: "", orders: "", at: "doctrine" };
  if (russia !== "firm") plays.firm = newGame({ seed: FIRM_SEED, table, russia: "firm" });
  return box("row again unprinted", button("Play again with new stakes", () => go(next), "main"), ...Object.entries(plays).map(([key, other]) => link(opening.again[key], () => go(other))));
}

async function debrief(game, go) {
  const { play, talks, last } = game;
  if (!game.story) {
    const found = game.replies.some((each) => each.agreed) ? talks.unsigned : talks.no_deal;
    return [heading("The talks end without agreement", found.title), ...found.text.map((each) => text(each)), again(play, go),
      Object.assign(stakes(game), { open: true }), sharing(play)];
  }
  const { lessons, sections, note: limits } = await partOf(play, `debrief/${play.russia}/${game.path}`);
  const guessed = play.guess && game.opening.guess?.reply.replace("{guess}", play.guess);
  const { ending, aftermath } = game.story;
  const orders = sections.find((each) => each.key === "orders"); // a game of version 1 may have had no crisis
  const [deeds, caveat, ...further] = orders?.text ?? [aftermath];
  const promise = game.treaty ? ` Your doctrine: ${game.estimates.words}.` : "";
  return [heading("Debrief", (orders ?? ending).title), text(`${deeds} ${ending.step}: ${ending.title}. ${ending.kind === "survived" ? "" : ending.text}`), again(play, go),
    orders ? box("two replayed", box("", comparison(orders), note(orders.note)),
      box("", text(caveat), make("details", {}, make("summary", {}, "More about this replay"), text(further.join(" "))))) : "",
    Object.assign(section("Lessons", "What this game shows", box("lessons", ...lessons.map((each) => box("", make("h2", {}, each.title), text(each.text))))), { open: true }),
    ...sections.filter((each) => each !== orders).map((each) => section(each.step, each.title, ...each.text.map((words) => text(words)), text("share" in each && guessed),
      "share" in each ? hundredDots(each.share) : comparison(each), note(each.note))), stakes(game), sharing(play),
    note(`Your treaty: ${termsOf(last.draft)}.${promise}`), note(`${limits} ${source(play)}`)];
}

/** Return a note for a play of an earlier model version, or nothing. */
export const versionNote = ({ model }) => (model === MODEL ? "" : note(opening.earlier_model.replace("{model}", model)));

export function failure(error, retry) {
  return [heading("", "This game cannot be shown"), make("p", { className: "error" }, ...prose(error.message)), row(make("a", { href: "#start" }, "Start a new game"), link("Try again", retry))];
}

/** The screens of each act, by the names that an address uses. An old link may name the former screen `guess`. */
export const ACTS = [{ brief, draft, reply, doctrine }, { story, guess: story }, { debrief }];
