// A play of the exercise: its address, and the content that it reaches (see game/exercise/parts.py).

import { api, embedded, files } from "./dom.js";

const { opening, stakes: seeds, model, packed } = embedded("exercise");
const bytes = new Blob([Uint8Array.from(atob(packed ?? ""), (letter) => letter.charCodeAt(0))]);
const stored = packed && new Response(bytes.stream().pipeThrough(new DecompressionStream("gzip"))).json();
export { opening };
/** The current model version. A play of an earlier one keeps its own, and is simulated by the server. */
export const MODEL = String(model);
export const STAKES = seeds.map(String);

/** Each field of an address, with its default and its allowed form. */
const FIELDS = {
  model: [MODEL, /^[1-9]\d{0,3}$/],
  seed: ["", /^(0|[1-9]\d{0,19})$/],
  russia: ["flexible", /^(flexible|firm)$/],
  table: ["", /^.{0,60}$/],
  drafts: ["", new RegExp(`^([012]{4}(\\.[012]{4}){0,${opening.rounds - 1}})?$`)],
  doctrine: ["", /^([012]{2})?$/],
  guess: ["", /^(100|\d{0,2})$/],
  ceasefire: ["1", /^[12]$/],
  orders: ["", /^[012]{0,3}$/],
  at: ["brief", /^(brief|draft|reply|doctrine|guess|story|debrief)$/],
};

export function write(play) {
  const changed = Object.entries(FIELDS).filter(([key, [usual]]) => key in play && play[key] !== usual).map(([key]) => [key, play[key]]);
  const always = play.drafts ? { model: MODEL } : {}; // replies depend on the model, so their link always names it
  return String(new URLSearchParams({ ...always, ...Object.fromEntries(changed) }));
}
export const linkTo = (play) => `${location.href.split("#")[0]}#${write(play)}`;

/** Return the play of a URL fragment, or throw an error that says what is wrong with it. */
export function read(address) {
  const given = new URLSearchParams(address);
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

const fetched = new Map();
export async function part(path, version = MODEL) {
  const [key, request] = [`${version}/${path}`, { path, model_version: Number(version) }];
  if (!fetched.has(key)) fetched.set(key, files ? await storedPart(path) : await api("exercise", request) ?? await api("exercise-estimates", request));
  return fetched.get(key);
}

/** Throw an error that says how to open a play, if this page cannot. */
function checkPlayable(play) {
  const other = `It was played with another version of the model (${play.model}); this page has version ${MODEL}.`;
  if (Number(play.model) > model) throw new Error(`${other} Open it with a later release of Ceasefire.`);
  if (files && play.model !== MODEL) throw new Error(`${other} An earlier version needs a server: run \`ceasefire app\`, open the exercise, and add the part of the link from “#” to its address, or paste the link into its class results.`);
  if (files && !STAKES.includes(play.seed)) throw new Error(`This copy has only the seeds ${STAKES.join(", ")}. Run \`ceasefire app\` to play any other.`);
}

/** Return a play with the content that its choices reach: the talks and, once signed, the doctrines and the story. */
export async function load(play) {
  checkPlayable(play);
  const talks = await part(`talks/${play.russia}/${play.seed}`, play.model);
  const replies = play.drafts.split(".").filter(Boolean).map((draft, k) => ({ draft, ...talks.rounds[k].replies[draft] }));
  const last = replies.at(-1);
  const isSigned = Boolean(play.doctrine) || play.at === "doctrine";
  const isReached = { draft: replies.length < opening.rounds, reply: last, guess: play.doctrine, story: play.doctrine, debrief: last };
  if ((isSigned && !last?.agreed) || (play.at in isReached && !isReached[play.at])) throw new Error(IMPOSSIBLE);
  const path = `${play.seed}/${play.ceasefire}/${last?.draft}/${play.doctrine}/${play.orders || "-"}`;
  const story = play.doctrine ? await part(`story/${path}`, play.model) : null;
  return { play, talks, replies, last, path, story, treaty: isSigned ? await part(`doctrine/${last.draft}`, play.model) : null };
}

export const capital = (text) => text[0].toUpperCase() + text.slice(1);
export const termsOf = (draft) => opening.issues.map((issue, k) => issue.options[draft[k]].short).join(", ");
/** Return a doctrine in words. */
export const promiseOf = ({ play, treaty }) => treaty.doctrines[play.doctrine].words;
