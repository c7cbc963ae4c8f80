// The question on the screen "Ask". The six controls and the form under "More" edit it, and both are drawn from it.

import { isUsual, one } from "./address.js";
import { CONTROLS, DEFAULTS, PRESETS, SURVIVAL, assumptions, earlierDefaults, isSpecial, precomputed, storedAnswer } from "./assumptions.js";
import { hasAnswer } from "./dom.js";

const controlNamed = (name) => CONTROLS.find((control) => control.name === name);
const askedBy = (values, model) => assumptions({ ...DEFAULTS, ...earlierDefaults(model), ...values }, model);
const hasSettings = (question, settings) => Object.entries(settings).every(([key, value]) => String(question.settings[key]) === String(value));

export const isStored = (view) => !view.own && !view.vary && view.quantity === SURVIVAL;
/** Return a copy of the framework, scenario and settings that the view asks about. */
export const questionOf = (view) => one(view.own ?? storedAnswer(view).asked);

/** Return what the server is sent to simulate the question of a view. */
export const requestOf = (view) => structuredClone({ ...questionOf(view), vary: view.vary, quantity: view.quantity });
/** Return the parts of the view that mark its question as asked, if the page still has its simulated answer. */
export const heldQuestion = (view) => (!isStored(view) && hasAnswer("ask", requestOf(view)) ? { own: questionOf(view), q: "own" } : {});

/** Return the key of the special preset whose assumptions are all part of a question, if there is one. */
export function presetIn(question) {
  const isPart = ({ scenario = question.scenario, settings = {} }) => scenario === question.scenario && hasSettings(question, settings);
  return Object.keys(PRESETS).find((q) => isSpecial({ q }) && isPart(precomputed(q).asked));
}

/** Return the values of the two controls that together select a question's framework; none for any other framework. */
function frameworkControls(question) {
  const pairs = Object.keys(controlNamed("response").words).flatMap((response) => ["without", "agreed"].map((us) => ({ response, us })));
  const fits = ({ framework, settings }) => !question.text && framework === question.framework && hasSettings(question, settings);
  return pairs.find((pair) => fits(askedBy(pair))) ?? {};
}

/** Return the settings for a control's value. Even its usual value needs one if the scenario has another. */
function settingsFor({ name, keys, scenarios }, value, question) {
  return scenarios.includes(question.scenario) ? { [keys[0]]: Number(value) } : askedBy({ [name]: value }, question.settings.model_version).settings;
}

/** Return the value of each control that describes a question. A control is left out if none of its values does. */
export function notches(question, vary) {
  const pair = frameworkControls(question);
  const found = {};
  for (const control of CONTROLS) {
    const { name, words, keys } = control;
    const agrees = (settings) => keys.every((key) => String(settings[key]) === String(question.settings[key]));
    const value = ["response", "us"].includes(name) ? agrees(askedBy(pair).settings) && pair[name]
      : Object.keys(words).find((each) => agrees(settingsFor(control, each, question)));
    if (value && !keys.includes(vary?.setting)) found[name] = value;
  }
  return found;
}

/** Return the keys of a question's settings that the controls do not show. */
export function addedKeys(question) {
  const { settings } = askedBy({ ...frameworkControls(question), ...notches(question) }, question.settings.model_version);
  return Object.keys(question.settings).filter((key) => !(key in settings));
}

/** Return the parts of the view for the precomputed case that is nearest to a question. */
export function nearest(question) {
  const q = presetIn(question);
  return q ? { ...DEFAULTS, q } : { ...DEFAULTS, ...notches(question), q: "plan" };
}

/** Return the parts of the view that ask a question. It is the visitor's `own` unless it is precomputed. */
export function asking(question) {
  const stored = questionOf(nearest(question));
  const isSame = ["framework", "scenario"].every((part) => stored[part] === question[part])
    && hasSettings(question, stored.settings) && hasSettings(stored, question.settings)
    && isUsual({ ...question, framework: null, scenario: null, settings: {} });
  return isSame ? { ...nearest(question), own: null } : { ...DEFAULTS, ...notches(question), q: "plan", own: question };
}

/** Return the parts of the view after a control is moved. It replaces its own assumption, and keeps all others. */
export function moving(view, name, value) {
  const question = questionOf(view);
  const control = controlNamed(name);
  const pair = frameworkControls(question);
  for (const key of control.keys) delete question.settings[key];
  if (["response", "us"].includes(name)) {
    for (const key of Object.keys(askedBy(pair).settings)) delete question.settings[key];
    const { framework, settings } = askedBy({ ...pair, [name]: value });
    Object.assign(question, { framework, text: "", settings: { ...question.settings, ...settings } });
  } else {
    Object.assign(question.settings, settingsFor(control, value, question));
  }
  return { ...asking(question), vary: control.keys.includes(view.vary?.setting) ? null : view.vary };
}

/** Return the parts of the view after a control returns to its further notch, where it stood in an `earlier` view. */
export function returning(view, name, earlier) {
  const [question, before] = [questionOf(view), questionOf(earlier)];
  const keys = [...controlNamed(name).keys];
  if (["response", "us"].includes(name)) {
    keys.push(...[question, before].flatMap((each) => Object.keys(askedBy(frameworkControls(each)).settings)));
    Object.assign(question, { framework: before.framework, text: before.text });
  }
  for (const key of keys) {
    if (key in before.settings) question.settings[key] = before.settings[key];
    else delete question.settings[key];
  }
  return { ...asking(question), vary: keys.includes(earlier.vary?.setting) ? earlier.vary : view.vary };
}
