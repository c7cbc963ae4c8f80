// Convert between the state of the web app (the view) and the URL fragment. Values out of range are corrected.

import { CONTROLS, DEFAULTS, PRESETS, SURVIVAL, TALKS_CONTROLS, assumptions, differing, earlierDefaults, isSpecial, plainFramework, storedAnswer } from "./assumptions.js";
import { decode, encode } from "./design.js";
import { all, files, json, knownSettings, optional, sent } from "./dom.js";
import { specs } from "./settings.js";

export const USUAL = { framework: "multi-tier", scenario: "baseline", text: "", settings: {}, version: null, fixed_parameters: false };
const [{ grid, parameter_sets: sets }, stories, { models: GAME_MODELS }] = await Promise.all(["answers", "runs", "seat"].map((name) => json(`data/${name}.json`)));
const SECTIONS = all("main > section:not(#guess)").map((each) => each.id);
const ARTICLE = all("main > section:not([data-view])").map((each) => each.id);
export const OPENING = { seed: "1", replication: stories[0].run.split("-")[1] };
/** The model version of this page, that of links that name a run but no version, and all that a server can replay. */
const [MODEL, UNVERSIONED, MODELS] = [document.documentElement.dataset.model, "9", document.documentElement.dataset.models.split(" ")];
/** The version of the game in links that name a cease-fire or choices but no version, and their default cease-fire. */
const UNVERSIONED_GAME = { v: "1", game: "1-8" };
const RANGE = /^-?[\d.e-]+\.\.-?[\d.e-]+$/;
/** The quantities that a target of release 0.6 names as its goal, and the bound that each stands for. */
const FORMER_GOALS = { survival: "at_least", contribution: "at_least", war_risk: "at_most" };
const TALKS_DEFAULTS = Object.fromEntries(TALKS_CONTROLS.map(({ name, usual }) => [name, usual]));
const PLAIN = { topic: "", ...TALKS_DEFAULTS, ...DEFAULTS, day: 365, square: null, q: "plan", quantity: SURVIVAL, part: "", design: "", talks: null, guarantee: "plan", seat: "", v: "", game: "", choices: "", orders: "", folder: "", about: "", tool_model: "" };

/** Return the framework, scenario and settings of a cease-fire, with defaults for whatever is missing. */
export const one = (choice) => ({ ...Object.fromEntries(Object.keys(USUAL).map((key) => [key, choice[key] ?? USUAL[key]])), settings: { ...choice.settings } });
const changes = (choice) => Object.fromEntries(Object.entries(one(choice)).filter(([key, value]) => JSON.stringify(value) !== JSON.stringify(USUAL[key])));
export const isUsual = (choice) => !Object.keys(changes(choice)).length;

/** Return the settings, and a sentence, for the earlier model version that the plan designer and the talks keep from a link. */
export const toolSettings = (view) => (view.tool_model ? { model_version: Number(view.tool_model) } : {});
export const toolNote = (view) => (view.tool_model ? `The runs use model version ${view.tool_model}, as the link does.` : "");
/** Return an export's message about a link that was made with another `version` of the model. */
export const needsServer = (version) => `This link was made with ${version}, which this copy of the web app cannot simulate. `
  + "Run `ceasefire app`, and add the part of the link from “#” to its address.";

/** Return the defaults of the controls that differ under the model version of a view's tools or game. A link leaves them out. */
const keptDefaults = (view) => earlierDefaults(view.tool_model || GAME_MODELS[view.v]);

/** Give the controls that a link leaves out some earlier `defaults`. */
function fillControls(view, given, defaults) {
  for (const [name, value] of Object.entries(defaults)) if (!given.has(name)) view[name] = value;
}

/** Put the question, plan or negotiation of a link under the earlier model version that it names. Return notes on the rest. */
function keepModel(view, given, model) {
  if ((view.at === "ask" && !view.topic) || view.own) {
    fillControls(view, given, earlierDefaults(model));
    const own = one(view.own ?? (isSpecial(view) ? storedAnswer(view).asked : assumptions(view, model)));
    own.settings.model_version ??= Number(model);
    Object.assign(view, { q: "own", own });
  }
  if (["design", "talks"].includes(view.at) || view.design || view.talks !== null || view.topic) view.tool_model ||= model;
  const isPublished = ARTICLE.includes(view.at) || view.part === "briefing";
  return isPublished ? [`This link was made with model version ${model}. The published results here are those of version ${MODEL}.`] : [];
}

/** Return an earlier model version that any part of a view uses, if there is one. */
function earlierModel({ settings, own, tool_model: ofTools }) {
  return [settings.model_version, own?.settings.model_version, ofTools].find((model) => MODELS.includes(String(model)));
}

/** Return the section at which a link opens if it has no `at`. */
function section(given) {
  const anchor = SECTIONS.find((id) => given.get(id) === "");
  if (given.has("questions")) return "ask"; // a section of release 0.5
  if (anchor || given.has("seat")) return anchor ?? "seat";
  if (given.has("folder")) return "folders";
  if (given.get("q") !== "own" && ["run", "hour", "cease-fire"].some((key) => given.has(key))) return "stage";
  return ["q", "own", "vary", "target", "quantity", "topic"].some((key) => given.has(key)) ? "ask" : ["design", "talks"].find((key) => given.has(key)) ?? "answer";
}

/** Return the URL fragment of a view. Without a server (`isForFile`), the controls of Ask do not imply the replay's settings. */
export function write(view, isForFile = files) {
  const plain = { ...PLAIN, ...keptDefaults(view) };
  const found = new URLSearchParams(Object.keys(plain).filter((key) => view[key] !== plain[key]).map((key) => [key, view[key]]));
  const isImplied = JSON.stringify(one(view)) === JSON.stringify(one(isForFile ? {} : storedAnswer(view).asked));
  if (view.seed !== OPENING.seed || view.replication !== OPENING.replication || view.hour != null || !isImplied) found.set("run", `${view.seed}-${view.replication}`);
  if (view.hour != null) found.set("hour", Math.ceil(view.hour * 100 - 1e-6) / 100);
  if (found.has("run") && !isUsual(view)) found.set("cease-fire", JSON.stringify(changes(view)));
  if (found.has("run")) found.set("model", MODEL);
  if (view.own) found.set("own", JSON.stringify(changes(view.own)));
  if (view.vary) found.set("vary", JSON.stringify(view.vary));
  if (!found.size) return view.at === "answer" ? "" : view.at;
  if (ARTICLE.includes(view.at) && differing(view, DEFAULTS).length) return `${view.at}&${found}`; // with `at`, it would open "Ask"
  if (view.at !== section(found)) found.set("at", view.at);
  return String(found);
}

/** Translate a `#view=` link of an earlier release. */
function former({ tab, a, b, hours }) {
  const text = ({ days, settings, ...rest }) => JSON.stringify({ ...rest, settings: { ...settings, ...(days == null ? {} : { "scenario.days": days }) } });
  const both = ["ask", "ensembles"].includes(tab);
  const { seed = 1, replication = 0 } = both ? b : a;
  const part = { brief: "briefing", ask: "compare", ensembles: "compare", talks: "talks", about: "sure" }[tab] ?? "";
  return new URLSearchParams({ "cease-fire": text(both ? b : a), run: `${seed}-${replication}`, model: MODEL, part, ...(hours ? { hour: hours } : {}), ...(both ? { beside: text(a) } : {}) });
}

/**
 * Return the view of a URL fragment, the names of the values that had to be corrected, and notes on what is left out.
 * In an export, a link of an earlier model version `isRefused`, and gets the opening view.
 * Throw an error if the link has settings, and their description cannot be loaded.
 */
export async function read(address) {
  let given = new URLSearchParams(address);
  const mended = new Set();
  const notes = [];
  const kept = (name, value, used) => { if (value != null && String(value) !== String(used)) mended.add(name); return used; };
  const within = (name, value, low, high, usual) => kept(name, value, Number.isNaN(parseFloat(value)) ? usual : Math.min(high ?? 1e300, Math.max(low ?? -1e300, parseFloat(value))));
  const among = (name, value, options, usual) => {
    const off = (option) => Math.abs(option - parseFloat(value));
    const nearest = options.filter((option) => !Number.isNaN(off(option))).sort((a, b) => off(a) - off(b))[0];
    return kept(name, value, options.find((option) => String(option) === value) ?? nearest ?? usual);
  };
  const whole = (name, text, bits) => kept(name, text, /^-?\d+$/.test(text) ? String([0n, BigInt(text), 2n ** bits - 1n].sort((a, b) => (a < b ? -1 : 1))[1]) : OPENING[name]);

  async function choice(name) {
    if (!given.has(name)) return null;
    const known = await knownSettings();
    try {
      const found = one(JSON.parse(given.get(name)));
      const { frameworks, renamed, scenarios } = known;
      const settings = Object.entries(found.settings).map(([key, value]) => {
        const spec = specs(known).find((each) => each.key === key);
        if (/^(framework|state|schedule)\.|^model_version$/.test(key)) return [key, value]; // the server checks these
        if (!spec) return [key, kept(key, value, undefined)];
        if (name === "own" && RANGE.test(value)) return [key, value];
        if (spec.choices.length) return [key, among(key, value, spec.choices, undefined)];
        if (value === spec.value || typeof spec.value === "string") return [key, value];
        const number = within(key, value, spec.min, spec.max, spec.value);
        return [key, spec.allowed.startsWith("a whole") ? kept(key, number, Math.round(number)) : number];
      });
      return {
        framework: among("framework", found.framework, [...Object.keys(frameworks), ...renamed], USUAL.framework),
        scenario: among("scenario", found.scenario, Object.keys(scenarios), USUAL.scenario),
        text: String(found.text),
        settings: Object.fromEntries(settings.filter(([, value]) => value !== undefined)),
        version: found.version === null ? null : Math.round(within("version", found.version, 0, sets - 1, 0)),
        fixed_parameters: kept("fixed_parameters", found.fixed_parameters, found.fixed_parameters === true),
      };
    } catch {
      mended.add(name);
      return null;
    }
  }

  async function quantityAndVaried() {
    const known = given.has("quantity") ? (await knownSettings()).quantities : [];
    const named = known.find(({ name }) => name === given.get("quantity"));
    const quantity = among("quantity", named?.key ?? given.get("quantity"), known.map(({ key }) => key), SURVIVAL);
    const name = given.has("vary") ? "vary" : "target"; // its name up to release 0.7
    const found = optional(() => JSON.parse(given.get(name)));
    if (typeof found?.setting !== "string" || !Array.isArray(found.values ?? [])) return { quantity, vary: kept(name, given.get(name), null) };
    const goal = Object.keys(FORMER_GOALS).find((key) => key in found);
    if (goal) return { quantity: goal, vary: { setting: found.setting, within: found.within, [FORMER_GOALS[goal]]: found[goal] } };
    return { quantity: "matches" in found ? kept("quantity", quantity, SURVIVAL) : quantity, vary: found };
  }

  try {
    if (given.has("view")) given = former(JSON.parse(given.get("view")));
  } catch {
    mended.add("view");
  }
  const [, seed, replication] = /^(-?[^-]*)-?(.*)$/s.exec(given.get("run") ?? `${OPENING.seed}-${OPENING.replication}`);
  const watched = await choice("cease-fire") ?? one({});
  const view = {
    ...watched, seed: whole("seed", seed, 64n), replication: whole("replication", replication, 32n),
    ...Object.fromEntries(CONTROLS.map(({ name, words }) => [name, among(name, given.get(name), Object.keys(words), PLAIN[name])])),
    topic: among("topic", given.get("topic"), ["", "talks"], PLAIN.topic),
    ...Object.fromEntries(TALKS_CONTROLS.map(({ name, values, usual }) => [name, among(name, plainFramework(given.get(name)), values, usual)])),
    day: among("day", given.get("day"), grid.days, PLAIN.day),
    square: within("square", given.get("square"), 0, null, null),
    hour: within("hour", given.get("hour"), 0, null, null),
    q: among("q", given.get("q"), [...Object.keys(PRESETS), "own"], PLAIN.q),
    part: among("part", given.get("part"), ["", "sure", "talks", "compare", "results", ...all("[data-part]").map((each) => each.dataset.part)], ""),
    ...Object.fromEntries(["seat", "v", "game", "choices", "orders"].map((key) => [key, given.get(key) ?? ""])), // seat.js checks them
    folder: given.get("folder") ?? "",
    about: given.get("about") ?? "",
    tool_model: among("tool_model", given.get("tool_model"), MODELS, ""),
    design: kept("design", given.get("design"), encode(decode(given.get("design")))),
    talks: given.get("talks") ? Math.floor(within("talks", given.get("talks"), 0, 2 ** 32 - 1, 0)) : null,
    guarantee: among("guarantee", given.has("guarantee") ? plainFramework(given.get("guarantee")) : null, all("#guarantee option").map(({ value }) => value), PLAIN.guarantee),
    own: await choice("own"),
    ...await quantityAndVaried(),
    at: among("at", given.get("at")?.replace("questions", "ask"), SECTIONS, section(given)),
  };
  const model = among("model", given.get("model"), [MODEL, ...MODELS], UNVERSIONED);
  if (given.has("run") && model !== MODEL) view.settings = { model_version: Number(model), ...view.settings };
  if (view.part === "talks") Object.assign(view, { part: "", at: "talks", talks: given.has("run") ? Number(view.replication) : 0 }); // links of release 0.3
  if (view.part === "compare") Object.assign(view, { part: "", at: "ask", own: one(watched) }); // links of release 0.5
  if (view.part === "results") Object.assign(view, { part: "", at: "folders" });
  if (given.has("beside")) mended.add("settings A, for which the defaults now stand");
  if (view.part) view.at = view.part === "sure" ? "know" : "analysts";
  if (view.q === "own") view.own ??= one(watched);
  else if (view.q !== "plan") {
    const preset = { ...DEFAULTS, ...PRESETS[view.q].controls };
    const replaced = differing(view, preset).filter(({ name }) => given.has(name)).map(({ question }) => `“${question}”`);
    if (view.at === "ask") {
      Object.assign(view, preset);
      if (replaced.length) notes.push(`The question in this link has its own assumptions, which replace the link’s ${replaced.join(", ")}.`);
    } else if (differing(view, preset).length) view.q = "plan";
  }
  // The article shows only the defaults, so assumptions open "Ask" unless the address has a section as its anchor.
  if (ARTICLE.includes(view.at) && !given.has(view.at) && differing(view, DEFAULTS).length) {
    if (view.day !== PLAIN.day) notes.push("This link asks about another period than one year. On a server, “More” can simulate it.");
    if (view.square !== null) notes.push("Single squares can be followed only with the default assumptions.");
    Object.assign(view, { at: "ask", part: "", day: PLAIN.day, square: null });
  }
  if (given.get("model") === model && model !== MODEL) notes.push(...keepModel(view, given, model));
  if (view.seat && !view.v && (view.game || view.choices)) Object.assign(view, UNVERSIONED_GAME, view.game && { game: view.game });
  fillControls(view, given, keptDefaults(view));
  if (files && earlierModel(view) && address !== sent?.address) { // a downloaded page has the answers for its own view
    return { ...await read(""), notes: [`${needsServer(`model version ${earlierModel(view)}`)} This is the main page instead.`], isRefused: true };
  }
  return { view, mended: [...mended], notes };
}
