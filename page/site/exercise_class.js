// The teacher's pages: role cards, and the results of pasted links. A link is only read as text, never opened.

import { $, files, make } from "./dom.js";
import { POINTS, box, gainsChart, note, scatter, stacked, text } from "./exercise_charts.js";
import { capital, linkTo, load, opening, part, promiseOf, read, termsOf } from "./exercise_play.js";

const MOST_LINKS = 60;
/** Whether students cannot simply open this address: it is local, or a server's, which needs its token. */
const isLocal = !files || !location.protocol.startsWith("http") || /^(localhost|127\.[\d.]+|\[::1\])$/.test(location.hostname);

function gainsTable({ rows }) {
  const [, , army, sanctions] = opening.issues;
  const head = (words, scope, colSpan = 1) => make("th", { scope, colSpan }, capital(words));
  return make("div", { className: "table", tabIndex: 0 }, make("table", {},
    make("thead", {}, make("tr", {}, make("td", { rowSpan: 2 }), ...army.options.map((each) => head(each.short, "col", sanctions.options.length))),
      make("tr", {}, ...army.options.flatMap(() => sanctions.options.map((each) => head(each.short, "col"))))),
    make("tbody", {}, ...rows.map(([label, ...cells]) => make("tr", {}, head(label, "row"),
      ...cells.map((cell) => make("td", { className: /^[+0]/.test(cell) ? "gain" : "" }, cell)))))));
}

function roleCard(card, rules, play) {
  return make("article", { className: "card" }, make("h2", {}, `Table ${play.table}: ${card.party}`), text(`${card.role} ${rules.join(" ")}`),
    card.red_lines.length ? make("p", {}, make("b", {}, "Your public red lines: "), card.red_lines.join(" ")) : "",
    text(card.text.join(" ")), gainsTable(card),
    note(`Shaded drafts are better for you than more war. ${card.note} ${isLocal ? `Under “Choose the hidden stakes”, enter seed ${play.seed} and table ${play.table}.` : `Your table plays at ${linkTo(play)}`}`));
}

export async function showCards() {
  const plays = Array.from({ length: $("#tables").value }, (_, k) => ({ seed: $(k % 2 ? "#even" : "#odd").value, table: String(k + 1) }));
  const made = [];
  for (const play of plays) {
    const { cards, rules } = await part(`cards/flexible/${play.seed}`);
    made.push(...cards.map((card) => roleCard(card, rules, play)));
  }
  $("#local").hidden = !isLocal;
  $("#table-links").replaceChildren(...plays.map((play) => make("li", {}, `Table ${play.table}: `, make("a", { href: linkTo(play) }, linkTo(play)))));
  $("#role-cards").replaceChildren(...made);
}

/** Return the game of a pasted line, with the name before its link or else the name of its table. */
async function pasted(line) {
  const words = line.trim().split(/\s+/);
  const links = words.filter((word) => /#.*=/.test(word));
  if (links.length !== 1) throw new Error(links.length ? "It has several links. Put each on a line of its own." : "It has no link to a game.");
  const game = await load(read(links[0].slice(links[0].indexOf("#") + 1).replace(/[>).,;]+$/, "")));
  const { table, doctrine } = game.play;
  const name = words.slice(0, words.indexOf(links[0])).join(" ").replace(/:$/, "") || (/^\d+$/.test(table) ? `Table ${table}` : table);
  return { ...game, name, estimates: game.treaty?.doctrines[doctrine] };
}

function conduct({ orders, doctrine }) {
  const kinds = ["did less than promised", "kept the promise", "did more than promised"];
  return capital([...orders].map((order) => kinds[1 + Math.sign(order - doctrine[1])]).join("; ") || "none");
}

function fate({ ending, day }) {
  if (!ending) return "Still playing";
  return ending.kind === "survived" ? "Lasts" : `${ending.title} on day ${day}`;
}

function summary(game) {
  const { play, last, story, estimates, replies, label, name } = game;
  const who = box("", make("b", {}, name === `Table ${label}` ? name : `${label}. ${name}`), make("small", {}, `Seed ${play.seed}${play.russia === "firm" ? ", firm Russia" : ""}`));
  const terms = game.treaty ? `${capital(termsOf(last.draft))} (round ${replies.length})` : play.at === "debrief" ? "No deal" : "Still negotiating";
  if (!story) return [who, terms, ...Array(6).fill("–")];
  return [who, terms, capital(promiseOf(game)), box("", estimates.survival.text, make("small", {}, play.guess && `Guessed ${play.guess}%`)),
    estimates.war_risk.text, estimates.cost.text, conduct(play), fate(story)];
}

function outlook(games) {
  const ranked = games.map((each) => Math.round(100 * each.estimates.survival.value)).sort((a, b) => a - b);
  const { labels, note: method } = games[0].treaty;
  const dots = games.map(({ label, name, estimates: { survival, war_risk: risk } }) => (
    { x: 100 * risk.value, y: 100 * survival.value, margins: [100 * risk.margin, 100 * survival.margin], label, title: name, style: "pa f" }));
  return make("section", {}, make("h2", {}, `These treaties and doctrines give ${[...new Set([ranked[0], ranked.at(-1)])].join("% to ")}% survival`),
    scatter(dots, { across: labels.war_risk, up: labels.survival, unit: "%", include: [0, 100], description: "Each table’s survival and risk. The table below has the numbers." }),
    note(`Lines show the margins. ${method}`));
}

function concessions(games) {
  const stakesOf = ({ play }) => `Seed ${play.seed}, ${play.russia} Russia`;
  return make("section", {}, make("h2", {}, "Who conceded?"), box("two", ...[...new Set(games.map(stakesOf))].map((title) => {
    const same = games.filter((each) => stakesOf(each) === title);
    return box("", make("h3", {}, title), gainsChart(same[0].talks, same[0].talks.zone.drafts, same.map(({ last, label }) => ({ ...last, label }))));
  })), note(`Each dot is a draft that both sides would have signed, and rings are the tables’ treaties. A dot above and to the right of a ring was better for both. ${POINTS}`));
}

export async function showResults(links) {
  const [games, unread] = [[], []];
  for (const [k, line] of links.split("\n").entries()) {
    try {
      if (!line.trim()) continue;
      if (games.length === MOST_LINKS) throw new Error(`At most ${MOST_LINKS} links are plotted.`);
      games.push(await pasted(line));
    } catch (error) {
      unread.push(make("li", {}, `Line ${k + 1} is left out. ${error.message}`));
    }
  }
  const areNumbered = new Set(games.map(({ play }) => play.table).filter((table) => /^\d{1,2}$/.test(table))).size === games.length;
  games.forEach((game, k) => { game.label = areNumbered ? game.play.table : String(k + 1); });
  games.sort((a, b) => a.label - b.label);
  const [signed, guaranteed] = [games.filter((each) => each.treaty), games.filter((each) => each.story)];
  const heads = ["Table", "Treaty", "Doctrine", "Lasts three years", "Risk of direct war", "Cost per year", "Orders in crises", "Ending"];
  $("#unread").replaceChildren(...unread);
  $("#plotted").replaceChildren(guaranteed.length ? outlook(guaranteed) : "",
    games.length ? make("section", {}, make("h2", {}, "Who kept their word, and who was lucky?"), stacked(heads, games.map(summary))) : "",
    signed.length ? concessions(signed) : "");
}
