// The visitor's assumptions: the controls of "Ask", and what is precomputed for each combination of them.

import { all, json } from "./dom.js";

const { fields, rows, levels, overrides, earlier, presets, downloaded } = await json("data/ask.json");
export { presets as PRESETS, downloaded as DOWNLOADED };
export const SURVIVAL = "survival";

/**
 * Each control's `name`, `question`, `usual` value, `words` by value, and the `keys` and `scenarios` that set it too.
 * A browser may have translated the visible words.
 */
export const CONTROLS = all("#ask-controls fieldset").map((group) => ({
  name: group.name, ...group.dataset, ...overrides[group.name], words: Object.fromEntries(all("[data-words]", group).map((each) => [each.value, each.dataset.words])),
}));
export const DEFAULTS = Object.fromEntries(CONTROLS.map(({ name, usual }) => [name, usual]));
/** The `name`, `usual` value and `values` of each control of the question on the talks. */
export const TALKS_CONTROLS = all("#talks-controls fieldset").map((group) => ({
  name: group.name, usual: group.dataset.usual, values: all("input, option", group).map(({ value }) => value),
}));
export const talksChoices = (view) => Object.fromEntries(TALKS_CONTROLS.map(({ name }) => [name, view[name]]));
/** Return the defaults that differ under an earlier `model` version, by the name of their control. */
export const earlierDefaults = (model) => earlier[model] ?? {};

const combinationKey = (view) => CONTROLS.map(({ name }) => view[name]).join(" ");
/** Return what "Ask" shows for a preset or a combination (ceasefire/page/ask/screen.py). */
export const precomputed = (key) => Object.fromEntries(fields.map((field, k) => [field, rows[key][k]]));

/** Return the framework and the settings that the controls stand for, under the current or an earlier `model` version. */
export function assumptions(view, model) {
  const asked = structuredClone(precomputed(combinationKey(view)).asked);
  for (const [name, usual] of Object.entries(earlierDefaults(model))) {
    const [key] = overrides[name].keys;
    if (view[name] === usual) delete asked.settings[key];
    else asked.settings[key] = Number(view[name]);
  }
  return asked;
}

/** Return whether the view shows a preset that the controls cannot express. */
export const isSpecial = (view) => presets[view.q]?.controls === null;
export const storedAnswer = (view) => precomputed(isSpecial(view) ? view.q : combinationKey(view));
export const differing = (first, second) => CONTROLS.filter(({ name }) => first[name] !== second[name]);
export const assumptionsText = (view, controls = CONTROLS) => controls.map(({ name, question, words }) => `${question}: ${words[view[name]]}.`).join(" ");

/** Return the names that visitors read for a framework, and for a setting's key and value. */
export const plainFramework = (name) => (name === "multi-tier" ? "plan" : name);
export const plainSetting = ([key, value]) => (key === "violator" ? ["incentive", levels[value]] : [key, value]);
