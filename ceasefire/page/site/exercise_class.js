// The teacher's pages: role cards, the answer key, and the results of pasted links.

import { $, files, make } from "./dom.js";
import { POINTS, box, comparison, gainsChart, list, note, scatter, stacked, text } from "./exercise_charts.js";
import { LONGEST_TEXT, findLinks } from "./exercise_links.js";
import { FIRM_SEED, MODEL, STORED_SEEDS, UNNAMED_MODEL, VERSION, capital, ceasefireOf, isLocal, linkTo, load, partOf, read, tableNumber, termsOf } from "./exercise_play.js";

const MOST_LINKS = 60;

function roleCard(card, { rules, heads, note: caveat }, play) {
  const where = isLocal ? `Under “Choose the hidden stakes”, enter seed ${play.seed} and table ${play.table}.` : `Your table plays at ${linkTo(play)}`;
  return make("article", { className: "card" }, make("h2", {}, `Table ${play.table}: ${card.party}`), text(rules),
    ...card.passages.flatMap((each) => [make("h3", {}, each.title), list(each.text)]),
    make("h3", {}, "How you rank the options"), stacked(heads, card.ranking), note(caveat), text(where, "caveat"));
}

/** Fill a list with values, and select its default. */
function offer(field, values, usual) {
  const isUsual = (value) => String(value) === String(usual);
  field.replaceChildren(...values.map((value) => new Option(value, value, isUsual(value), isUsual(value))));
}

/** Offer the seeds of the class's model version. */
export function offerSeeds() {
  const { flexible, tables: [odd, even] } = STORED_SEEDS[$("#model").value];
  offer($("#odd"), flexible, odd);
  offer($("#even"), flexible, even);
}

/** Offer the model versions that a class's address can name. An earlier one needs a server. */
export function offerModels() {
  const versions = Object.keys(STORED_SEEDS).filter((version) => Number(version) >= Number(UNNAMED_MODEL));
  offer($("#model"), files ? [MODEL] : versions, MODEL);
  offerSeeds();
}

/** Return the play with which each table of the chosen class begins. */
const classTables = () => Array.from({ length: $("#tables").value }, (_, k) => (
  { model: $("#model").value, v: VERSION, seed: $(k % 2 ? "#even" : "#odd").value, table: String(k + 1) }));

export async function showCards() {
  const plays = classTables();
  const made = [];
  for (const play of plays) {
    const sheet = await partOf(play, `cards/flexible/${play.seed}`);
    made.push(...sheet.cards.map((card) => roleCard(card, sheet, play)));
  }
  $("#local").hidden = !isLocal;
  $("#table-links").replaceChildren(...plays.map((play) => make("li", {}, `Table ${play.table}: `, make("a", { href: linkTo(play) }, linkTo(play)))));
  $("#role-cards").replaceChildren(...made);
}

const numbers = (plays) => new Intl.ListFormat("en-GB").format(plays.map((play) => play.table));

export async function showKey() {
  const plays = classTables();
  const made = [];
  const flexible = [...new Map(plays.map((play) => [play.seed, { ...play, russia: "flexible" }])).values()];
  for (const stakes of [...flexible, { model: MODEL, v: VERSION, seed: FIRM_SEED, russia: "firm" }]) {
    const { seed, russia } = stakes;
    const { text: consent, drafts, decisive } = await partOf(stakes, `key/${russia}/${seed}`);
    const tables = plays.filter((play) => play.seed === seed && russia === "flexible");
    const picked = tables.filter((play) => decisive.includes(ceasefireOf(play)));
    const who = tables.length ? `Tables: ${numbers(tables)}. With a cease-fire that was picked for a decisive order: ${numbers(picked) || "none"}.` : "For the homework.";
    made.push(make("section", {}, make("h2", {}, `${seedOf(stakes)}, ${russia} Russia: ${drafts.title}`), text(who),
      text(consent.join(" ")), comparison(drafts)));
    $("#key-method").textContent = `${drafts.note} The estimates are precomputed.`;
  }
  $("#seed-keys").replaceChildren(...made);
}

/** Return a game with the names before its links, or else the name of its table. */
function named({ game, names }) {
  const { table } = game.play;
  const name = [...names].join(" / ") || (/^\d+$/.test(table) ? `Table ${table}` : table) || "No table given";
  return { ...game, name };
}

/** Return the `games` of pasted text, each once however often it was sent, and `messages` on what was left out. */
async function pastedGames(pasted) {
  if (pasted.length > LONGEST_TEXT) return { games: [], messages: [`The text has more than ${LONGEST_TEXT.toLocaleString("en-GB")} characters. Paste only the links and their names.`] };
  const lines = findLinks(pasted);
  const byPlay = new Map();
  const messages = [];
  async function add({ name, address, isWhole }) {
    if (!isWhole) throw new Error("Its link is cut short, or its game has not begun. The link of a finished game ends in “at=debrief”.");
    const play = read(address);
    const key = JSON.stringify(play);
    if (!byPlay.has(key)) {
      if (byPlay.size === MOST_LINKS) throw new Error(`At most ${MOST_LINKS} links are plotted.`);
      byPlay.set(key, { game: await load(play), names: new Set() });
    }
    if (name) byPlay.get(key).names.add(name);
  }
  for (const { number, links } of lines) {
    const subject = links.length > 1 ? `Part of line ${number}` : `Line ${number}`;
    for (const link of links) await add(link).catch((error) => messages.push(`${subject} is left out. ${error.message}`));
  }
  const withoutLink = lines.filter(({ links }) => !links.length).map(({ number }) => String(number));
  if (withoutLink.length === 1) messages.push(`Line ${withoutLink[0]} is left out. It has no link to a game.`);
  if (withoutLink.length > 1) messages.push(`Lines ${new Intl.ListFormat("en-GB").format(withoutLink)} are left out. They have no link to a game.`);
  return { games: [...byPlay.values()].map(named), messages: [...new Set(messages)] };
}

function conduct({ orders, doctrine }) {
  const kinds = ["did less than promised", "kept the promise", "did more than promised"];
  return capital([...orders].map((order) => kinds[1 + Math.sign(order - doctrine[1])]).join("; ") || "none");
}

function fate({ ending, day }) {
  if (!ending) return "Still playing";
  return ending.kind === "survived" ? "Lasts" : `${ending.title} on day ${day}`;
}

/** Return what fixes a play's hidden stakes, apart from its Russia. */
function seedOf({ seed, model, v }) {
  if (model !== MODEL) return `Seed ${seed} of model version ${model}`;
  return v === VERSION ? `Seed ${seed}` : `Seed ${seed} under earlier rules`;
}

function summary(game) {
  const { play, last, story, estimates, replies, label, name } = game;
  const who = box("", make("b", {}, name === `Table ${label}` ? name : `${label}. ${name}`), make("small", {}, `${seedOf(play)}${play.russia === "firm" ? ", firm Russia" : ""}`));
  const terms = game.isSigned ? `${capital(termsOf(last.draft.slice(0, 4)))} (round ${replies.length})` : play.at === "debrief" ? "No deal" : "Still negotiating";
  if (!story) return [who, terms, ...Array(6).fill("–")];
  return [who, terms, capital(estimates.words), box("", estimates.survival.text, make("small", {}, play.guess && `Guessed ${play.guess}%`)),
    estimates.war_risk.text, estimates.cost.text, conduct(play), fate(story)];
}

function outlook(games) {
  const ranked = games.map((each) => Math.round(100 * each.estimates.survival.value)).sort((a, b) => a - b);
  const { labels, note: method } = games[0].estimates;
  const isMixed = new Set(games.map(({ play }) => play.model)).size > 1;
  const caveat = isMixed ? text("These games were played with different versions of the model, so their estimates are not comparable.", "caveat") : "";
  const dots = games.map(({ label, name, estimates: { survival, war_risk: risk } }) => (
    { x: 100 * risk.value, y: 100 * survival.value, margins: [100 * risk.margin, 100 * survival.margin], label, title: name, style: "pa f" }));
  return make("section", {}, make("h2", {}, `These treaties give ${[...new Set([ranked[0], ranked.at(-1)])].join("% to ")}% survival`), caveat,
    scatter(dots, { across: labels.war_risk, up: labels.survival, unit: "%", include: [0, 100], description: "Each table’s survival and risk. The table below has the numbers." }),
    note(`Lines show the margins. ${method}`));
}

function concessions(games) {
  const stakesOf = ({ play }) => `${seedOf(play)}, ${play.russia} Russia`;
  return make("section", {}, make("h2", {}, "Who conceded?"), box("two", ...[...new Set(games.map(stakesOf))].map((title) => {
    const same = games.filter((each) => stakesOf(each) === title);
    return box("", make("h3", {}, title), gainsChart(same[0].talks, same[0].talks.zone.drafts, same.map(({ last, label }) => ({ ...last, label }))));
  })), note(`Each dot is a draft that could have been signed, and rings are the tables’ treaties. A dot above and to the right of a ring was better for both. ${POINTS}`));
}

/** Return A to Z, then AA and so on, for a count from 0. */
const letters = (count) => (count < 26 ? "" : letters(Math.floor(count / 26) - 1)) + String.fromCharCode(65 + count % 26);

/** Return games in order, labelled with their table's number. A table's several games get 3a, 3b; those of no table A, B. */
function labelled(games) {
  const numberOf = (game) => tableNumber(game.play.table);
  const ordered = [...new Set(games.map(numberOf))].sort((a, b) => (a || Infinity) - (b || Infinity));
  return ordered.flatMap((number) => games.filter((game) => numberOf(game) === number).map((game, k, same) => {
    const suffix = same.length > 1 ? letters(k).toLowerCase() : "";
    return { ...game, label: number ? `${number}${suffix}` : letters(k) };
  }));
}

export async function showResults(pasted) {
  const { games: found, messages } = await pastedGames(pasted);
  const games = labelled(found);
  const [signed, guaranteed] = [games.filter((each) => each.isSigned), games.filter((each) => each.story)];
  const heads = ["Table", "Treaty", "Promise", "Lasts three years", "Risk of direct war", "Cost per year", "Orders in crises", "Ending"];
  $("#unread").replaceChildren(...messages.map((message) => make("li", {}, message)));
  $("#plotted").replaceChildren(guaranteed.length ? outlook(guaranteed) : "",
    games.length ? make("section", {}, make("h2", {}, "Who kept their word, and who was lucky?"), stacked(heads, games.map(summary)),
      note("The tables’ cease-fires were picked for their crises, so their endings are not a fair sample. Judge a policy by its odds.")) : "",
    signed.length ? concessions(signed) : "");
}
