// A play of the exercise: its address, and the content that it reaches (see ceasefire/game/exercise/parts.py).

import { api, embedded, fetched, files, sent } from "./dom.js";
import { isOnThisMachine, savePage } from "./sending.js";

const { opening, seeds, lone, model, packed } = embedded("exercise");
const bytes = new Blob([Uint8Array.from(atob(packed ?? ""), (letter) => letter.charCodeAt(0))]);
const stored = packed && new Response(bytes.stream().pipeThrough(new DecompressionStream("gzip"))).json();
export { opening };
/** The current model version. A play of an earlier one keeps its own, and needs a server. */
export const MODEL = String(model);
/** The model version of an address that names none. It is the last whose links and classes could leave it out. */
export const UNNAMED_MODEL = "15";
/** By model version, the precomputed seeds: the `flexible` ones, the `firm` one, and those of a class's `tables`. */
export const STORED_SEEDS = seeds;
export const STAKES = seeds[MODEL].flexible.map(String);
/** The precomputed seed under which a firm Russia can sign. */
export const FIRM_SEED = String(seeds[MODEL].firm);
/** The version of the rules. In version 1, whose links name none, the doctrine is chosen after the signing. */
export const VERSION = "2";
export const CEASEFIRES = 6;

/** Each field of an address, with its default and its allowed form. */
const FIELDS = {
  v: [VERSION, /^[1-9]\d{0,3}$/],
  model: [MODEL, /^[1-9]\d{0,3}$/],
  seed: ["", /^(0|[1-9]\d{0,19})$/],
  russia: ["flexible", /^(flexible|firm)$/],
  table: ["", /^.{0,60}$/],
  drafts: ["", new RegExp(`^([012]{4,5}(\\.[012]{4,5}){0,${opening.rounds - 1}})?$`)],
  doctrine: ["", /^([012]{2})?$/],
  guess: ["", /^(100|\d{0,2})$/],
  ceasefire: ["", /^[1-6]?$/],
  orders: ["", /^[012]{0,3}$/],
  chosen: ["", /^[012-]{0,5}$/], // the options that are marked on this screen, with "-" where there is none yet
  at: ["brief", /^(brief|draft|reply|doctrine|guess|story|debrief)$/],
};

export function write(play) {
  const changed = Object.entries(FIELDS).filter(([key, [usual]]) => key in play && play[key] !== usual).map(([key]) => [key, play[key]]);
  return String(new URLSearchParams({ model: MODEL, v: VERSION, ...Object.fromEntries(changed) })); // the stakes depend on both versions
}
export const linkTo = (play) => `${location.href.split("#")[0]}#${write(play)}`;
/** Whether others cannot simply open this page's links: it is on this machine, or on a server, which needs its token. */
export const isLocal = !files || isOnThisMachine;

/** Return the play of a URL fragment, or throw an error that says what is wrong with it. */
export function read(address) {
  const given = new URLSearchParams(address);
  if (!given.has("v") && (given.has("drafts") || given.has("model"))) given.set("v", "1");
  if (!given.has("model")) given.set("model", UNNAMED_MODEL);
  if (!given.has("at") && given.get("drafts")) given.set("at", given.get("doctrine") ? "story" : "reply"); // a link that was cut short
  return Object.fromEntries(Object.entries(FIELDS).map(([key, [usual, form]]) => {
    const value = given.get(key) ?? usual;
    if (!form.test(value)) throw new Error(key === "seed" ? "It needs a seed, which is a whole number." : `Its value for “${key}” is incomplete or not allowed.`);
    return [key, value];
  }));
}

const IMPOSSIBLE = "Its choices are not possible with these stakes.";

async function storedPart(path) {
  const { parts, values } = await stored;
  function unpacked(place) {
    const value = values[place];
    if (Array.isArray(value)) return value.map(unpacked);
    return value && typeof value === "object" ? Object.fromEntries(Object.entries(value).map(([key, item]) => [key, unpacked(item)])) : value;
  }
  if (!Object.hasOwn(parts, path)) throw new Error(IMPOSSIBLE);
  return unpacked(parts[path]);
}

const loaded = new Map(Object.entries(sent?.parts ?? {}));
async function part(path, version) {
  const [key, request] = [`${version}/${path}`, { path, model_version: Number(version) }];
  if (!loaded.has(key)) loaded.set(key, files ? await storedPart(path) : await api("exercise", request) ?? await api("exercise-estimates", request));
  return loaded.get(key);
}

document.getElementById("sent")?.remove();
/** The HTML of a self-contained page, before anything is drawn into it. */
const ownPage = files && `<!doctype html>\n${document.documentElement.outerHTML}`;

/** Download the exercise as one file that opens at a play, with the parts that it has needed. */
export async function savePlay(name, play) {
  const page = ownPage || await (await fetched("ceasefire-exercise.html")).text();
  savePage(name, page, { address: write(play), parts: Object.fromEntries(loaded) });
}

/** Return a part under a play's own rules and model. */
export const partOf = (play, path) => part(play.v === "1" ? path : `${play.v}/${path}`, play.model);

/** Return the number in a table's name, or 0 if it has none. */
export const tableNumber = (table) => Number(table.match(/[1-9]\d{0,2}/)?.[0] ?? 0);

/** Return the number of a play's cease-fire. Tables 1 to 6 get different ones, as do six odd or even tables. */
export function ceasefireOf({ v, ceasefire, table }) {
  if (ceasefire || v === "1") return Number(ceasefire || 1);
  const index = (tableNumber(table) || 1) - 1;
  return (index + Math.floor(index / CEASEFIRES)) % CEASEFIRES + 1;
}

/** Return a new play. Without a table, its link names a cease-fire that was picked for a decisive order. */
export function newGame(play) {
  if (play.table || play.v === "1") return play;
  return { ...play, ceasefire: String(lone[play.seed] ?? lone[play.seed.at(-1) % 2 ? "odd" : "even"]) };
}

export const hasStoredModel = (play) => play.model in STORED_SEEDS;

function hasStoredSeed({ model: version, seed, russia }) {
  const { flexible, firm } = STORED_SEEDS[version];
  return flexible.map(String).includes(seed) || (seed === String(firm) && russia === "firm");
}

/** Return the model version of a role card that names a seed: the latest that offers the seed to a class. */
export const modelOfCard = (seed) => Object.keys(STORED_SEEDS).findLast((version) => hasStoredSeed({ model: version, seed })) ?? MODEL;

export const isPrecomputed = (play) => play.v === VERSION && hasStoredModel(play) && hasStoredSeed(play);

/** Throw an error that says how to open a play, if this page cannot. */
function checkPlayable(play) {
  if (write(play) === sent?.address) return; // a downloaded game brings its parts
  const other = play.model === MODEL ? "It was played with another version of the exercise’s rules."
    : `It was played with another version of the model (${play.model}); this page has version ${MODEL}.`;
  if (Number(play.model) > model || Number(play.v) > Number(VERSION)) throw new Error(`${other} Open it with a later release of Ceasefire.`);
  if (files && (play.model !== MODEL || play.v !== VERSION)) throw new Error(`${other} An earlier version needs a server: run “ceasefire app”, open the exercise, and add the part of the link from “#” to its address, or paste the link into its class results.`);
  if (files && !hasStoredSeed(play)) throw new Error(`This copy has only the seeds ${STAKES.join(", ")}. Run “ceasefire app” to play any other.`);
}

/** Return a play with the content that its choices reach: the talks, the last draft's estimates and, once signed, the story. */
export async function load(play) {
  checkPlayable(play);
  const talks = await partOf(play, `talks/${play.russia}/${play.seed}`);
  const replies = play.drafts.split(".").filter(Boolean).map((draft, k) => ({ draft, ...talks.rounds[k].replies[draft] }));
  if (replies.some((each) => !each.sides)) throw new Error("Its value for “drafts” is incomplete or not allowed.");
  const last = replies.at(-1);
  const isSigned = Boolean(play.doctrine) || play.at === "doctrine";
  const isReached = { draft: replies.length < opening.rounds, reply: last, doctrine: play.v === "1", guess: play.doctrine, story: play.doctrine, debrief: last };
  if ((isSigned && !last?.agreed) || (play.at in isReached && !isReached[play.at])) throw new Error(IMPOSSIBLE);
  const game = { play, talks, replies, last, isSigned, opening };
  if (play.v === "1") {
    game.opening = await partOf(play, "opening");
    if (isSigned) game.treaty = await partOf(play, `doctrine/${last.draft}`);
    if (play.doctrine) game.estimates = { ...game.treaty, ...game.treaty.doctrines[play.doctrine] };
  } else {
    for (const reply of replies) reply.outlook = await partOf(play, `draft/${reply.draft}`);
    game.estimates = last?.outlook;
    if (isSigned && play.doctrine !== last.outlook.doctrine) throw new Error(IMPOSSIBLE);
  }
  if (play.doctrine) {
    for (let count = 0; count <= play.orders.length; count += 1) {
      if (game.story?.ending) throw new Error("It has more orders than its cease-fire has crises.");
      game.path = `${play.seed}/${ceasefireOf(play)}/${last.draft.slice(0, 4)}/${play.doctrine}/${play.orders.slice(0, count) || "-"}`;
      game.story = await partOf(play, `story/${game.path}`);
    }
    if (game.story.crisis && play.at === "debrief") game.play = { ...play, at: "story" }; // an order is still due
  }
  return game;
}

export const capital = (text) => text[0].toUpperCase() + text.slice(1);
export const termsOf = (draft) => [...draft].map((digit, k) => opening.issues[k].options[digit].short).join(", ");
