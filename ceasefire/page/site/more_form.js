// The form under "More", which adds to the six controls: further settings, a quantity to measure, and a setting to vary.

import { SURVIVAL } from "./assumptions.js";
import { HORIZON, currentSettings } from "./current.js";
import { $, link, make } from "./dom.js";
import { isHeadcount, typedNumber, typedText, typedValues } from "./numbers.js";
import { addedKeys, notches } from "./question.js";
import { field, frameworkFields, labelled, search, select, specs, title } from "./settings.js";

/** The settings that are offered for varying before any search, and the values that each starts with. */
const FIRST_VALUES = {
  reliability: [0, 0.2, 0.41, 0.6, 0.8, 1],
  arrival_hours: [18, 36, 72, 144],
  bad_faith: [0, 0.25, 0.5],
  "framework.tier_2.opens_hours": [24, 48, 72],
  "framework.tier_3.opens_hours": [72, 96, 120, 168, 240],
};
const GOALS = { at_least: "is at least", at_most: "is at most", matches: "matches that of another framework" };
const FIRST_LEVELS = { [SURVIVAL]: 0.8, contribution: 0.1, war_risk: 0.005 };

const group = (name, ...inside) => make("fieldset", {}, make("legend", {}, name), ...inside);
const goalOf = (vary) => Object.keys(GOALS).find((each) => each in vary);
export const varying = (setting = "reliability") => ({ setting, values: FIRST_VALUES[setting] });
/** What the visitor has switched away from, for the way back: curves and targets by quantity, and values by setting. */
const left = { vary: {}, values: {}, targets: {} };

/** Return a search whose results are radio buttons. It lists the `main` options and the `chosen()` one at first. */
function picker(known, label, { among, examples, chosen, pick }) {
  const option = (spec) => make("label", {},
    make("input", { type: "radio", name: label, value: spec.key, checked: spec.key === chosen(), onchange: () => pick(spec.key) }),
    make("span", {}, title(spec), spec.now ? make("small", {}, `Now ${spec.now}`) : ""));
  const [box, options] = search(known, label, option, ({ key, main }) => main || key === chosen(), { among, examples });
  options.className = "options";
  return [box, options];
}

/** Draw the form. It edits `own` and the view's `quantity` and `vary` in place, and then calls `changed`. */
export function drawForm(known, own, view, changed) {
  const measured = () => known.quantities.find(({ key }) => key === view.quantity);
  function drawTarget() {
    const hasTarget = Boolean(view.vary && goalOf(view.vary));
    $("#has-target").checked = hasTarget;
    $("#more-target").replaceChildren(...(hasTarget ? targetFields(known, view.vary, measured(), changed) : []));
  }
  function drawVaried() {
    $("#is-varied").checked = Boolean(view.vary);
    $("#more-vary").hidden = !view.vary;
    $("#more-varied").replaceChildren(...(view.vary ? variedFields(known, own, view.vary, changed) : []));
    drawTarget();
  }
  function measure(quantity) {
    const goal = view.vary && goalOf(view.vary);
    if (goal) {
      left.targets[view.quantity] = { [goal]: view.vary[goal] };
      delete view.vary[goal];
    }
    view.quantity = quantity;
    const firstTarget = { [measured().better === "lower" ? "at_most" : "at_least"]: FIRST_LEVELS[quantity] ?? null };
    if ($("#has-target").checked) Object.assign(view.vary, left.targets[quantity] ?? firstTarget);
    drawTarget();
    changed();
  }
  function redraw() {
    changed();
    drawForm(known, own, view, changed);
    $("#more-settings [type=search]").focus();
  }
  function settingChanged() {
    $("#more-varied [type=search]")?.oninput(); // its results state current values
    changed();
  }
  $("#has-target").onchange = () => measure(view.quantity);
  $("#is-varied").onchange = ({ target }) => {
    if (!target.checked) left.vary[view.quantity] = view.vary;
    view.vary = target.checked ? left.vary[view.quantity] ?? varying() : null;
    drawVaried();
    changed();
  };
  $("#more-quantity").replaceChildren(
    group("What to measure", ...picker(known, "Search all quantities", { among: () => known.quantities, examples: "ground, strikes", chosen: () => view.quantity, pick: measure })));
  $("#more-settings").replaceChildren(group("Further settings", ...settingFields(known, own, settingChanged, redraw)));
  drawVaried();
}

/** Return the search over all settings, frameworks and scenarios. It lists the period and what the controls do not show. */
function settingFields(known, own, changed, redraw) {
  const menu = (key, isChanged) => ({ key, label: key, isChanged });
  const menus = [menu("framework", () => !notches(own).response), menu("scenario", () => own.scenario !== "baseline")];
  const fieldOf = (spec) => (menus.includes(spec) ? frameworkFields(known, own, redraw)[menus.indexOf(spec)] : field(spec, own, { ...spec, changed }));
  const isListed = ({ key, isChanged }) => key === HORIZON || isChanged?.() || (key in own.settings && addedKeys(own).includes(key));
  const withoutField = addedKeys(own).filter((key) => !specs(known).some((spec) => spec.key === key));
  return [
    make("small", {}, "Find a state, another framework or any assumption. A range such as 20 to 70 means that you are unsure of the value."),
    ...search(known, "Search all settings", fieldOf, isListed, { among: () => [...menus, ...currentSettings(known, own)], examples: "France, step 3" }),
    ...withoutField.map((key) => make("p", { className: "caveat" }, `${known.other_labels[key] ?? key}: ${own.settings[key]}. `,
      link("Undo", () => { delete own.settings[key]; redraw(); }, { ariaLabel: `Undo: ${known.other_labels[key] ?? key}` })))];
}

/** Return the search for the setting to vary, and the field for its values. */
function variedFields(known, own, vary, changed) {
  const isNumeric = ({ key, choices, unit }) => !choices.length && !unit.includes("yes") && key !== HORIZON;
  const among = () => currentSettings(known, own).filter(isNumeric).map((spec) => ({ ...spec, main: spec.key in FIRST_VALUES }));
  const values = make("div", { className: "fields" });
  function drawValues() {
    const { scale, typedIn, min, max, range, unit, value: usual, description = "" } = among().find(({ key }) => key === vary.setting) ?? {};
    const hasUsualRange = range?.[0] < range?.[1] || (min === 0 && max === 1);
    const ends = Array.isArray(vary.within) ? vary.within.join("..") : vary.within;
    const input = make("input", {
      value: vary.values?.map((value) => typedText(value, scale)).join(", ") ?? typedText(ends, scale),
      required: !hasUsualRange,
      placeholder: hasUsualRange ? "the usual range" : "",
    });
    input.onchange = () => {
      const typed = typedValues(input, { scale, min, max, unit: typedIn, usual, most: known.most_values, isSize: isHeadcount(unit) });
      if (!input.validity.valid) return;
      Object.assign(vary, { within: undefined, values: undefined }, typed);
      changed();
    };
    values.replaceChildren(labelled(title({ label: "values" }, typedIn), input, `Two ends, such as 10 to 90, or a list of up to ${known.most_values}. ${description}`));
  }
  function pick(setting) {
    left.values[vary.setting] = { within: vary.within, values: vary.values };
    Object.assign(vary, { within: undefined }, varying(setting), left.values[setting]);
    drawValues();
    changed();
  }
  drawValues();
  return [group("Setting to vary", ...picker(known, "Search what to vary", { among, examples: "Europe, step 3", chosen: () => vary.setting, pick })), values];
}

function targetFields(known, vary, quantity, changed) {
  const level = make("div");
  function levelField(goal) {
    if (goal === "matches") return labelled("Framework to match", select(Object.entries(known.frameworks), vary.matches, (name) => { vary.matches = name; changed(); }));
    const input = make("input", { value: typedText(vary[goal], quantity.scale), required: true });
    input.onchange = () => {
      const typed = typedNumber(input, { ...quantity, usual: FIRST_LEVELS[quantity.key] });
      if (!input.validity.valid) return;
      vary[goal] = typed;
      changed();
    };
    return labelled(quantity.unit ? `Target (${quantity.unit})` : "Target", input);
  }
  function useGoal(goal) {
    const value = vary.at_least ?? vary.at_most ?? null;
    delete vary[goalOf(vary)];
    vary[goal] = goal === "matches" ? "multi-tier" : value;
    level.replaceChildren(levelField(goal));
    changed();
  }
  const goals = Object.entries(GOALS).filter(([key]) => key !== "matches" || quantity.key === SURVIVAL);
  level.append(levelField(goalOf(vary)));
  return [labelled(`The value at which ${quantity.label}`, select(goals, goalOf(vary), useGoal)), level];
}
