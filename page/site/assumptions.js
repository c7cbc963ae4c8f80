// The visitor's assumptions: the controls of "Ask", and what is precomputed for each combination of them.

import { all, json } from "./dom.js";

const [{ grid }, { fields, rows, levels }] = await Promise.all(["answers", "ask"].map((name) => json(`data/${name}.json`)));

/** Each control's `name`, `question`, `usual` value, and `words` by value. A browser may have translated the visible words. */
export const CONTROLS = all("#ask-controls fieldset").map((group) => ({
  name: group.name, ...group.dataset, words: Object.fromEntries(all("input", group).map((each) => [each.value, each.dataset.words])),
}));
export const DEFAULTS = Object.fromEntries(CONTROLS.map(({ name, usual }) => [name, usual]));
/** Each preset's `words`, and the `controls` that it moves, which are null if they cannot express it. */
export const PRESETS = Object.fromEntries(all("[data-q]").map(({ dataset }) => [dataset.q, { words: dataset.words, controls: JSON.parse(dataset.controls) }]));

export const combinationKey = (view) => CONTROLS.map(({ name }) => view[name]).join(" ");
/** Return what "Ask" shows for a preset or a combination (page/ask/screen.py). */
export const precomputed = (key) => Object.fromEntries(fields.map((field, k) => [field, rows[key][k]]));
/** Return the framework and the settings that the controls stand for. */
export const assumptions = (view) => precomputed(combinationKey(view)).asked;
export const differing = (first, second) => CONTROLS.filter(({ name }) => first[name] !== second[name]);
export const assumptionsText = (view, controls = CONTROLS) => controls.map(({ name, question, words }) => `${question}: ${words[view[name]]}.`).join(" ");

/** Return the names that visitors read for a framework, and for a setting's key and value. */
export const plainFramework = (name) => (name === "multi-tier" ? "plan" : name);
export const plainSetting = ([key, value]) => (key === "violator" ? ["incentive", levels[value]] : [key, value]);

/** Return the nearest assumptions for which the explainer's charts are precomputed. */
export function charted({ tempted, partners, us }) {
  const available = Object.keys(grid.positions).map((key) => key.split(" ")[1]);
  return { ...DEFAULTS, tempted, us, partners: available.findLast((value) => Number(value) <= Number(partners)) };
}
/** Return the key of those charts. */
export const positionKey = (view) => `${view.tempted} ${charted(view).partners} ${view.us}`;
