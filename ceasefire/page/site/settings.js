// Form fields for the model's settings, and a search over all of them. `known` is data/settings.json.

import { plainSetting } from "./assumptions.js";
import { $, Refusal, make } from "./dom.js";
import { isHeadcount, typedNumber, typedText } from "./numbers.js";
import { isAboutTalks, omissionsIn, ranked } from "./search.js";

const MOST_SHOWN = 60;

export const specs = (known) => [...known.parameters, ...known.optional];
const withoutClauses = (settings) => Object.fromEntries(Object.entries(settings).filter(([key]) => !key.startsWith("framework.")));
export const labelled = (name, input, hint = "") => make("label", {}, make("b", {}, name), input, make("small", {}, hint));

export function select(options, value, onchange, ariaLabel) {
  const made = make("select", { onchange: () => onchange(made.value), ariaLabel }, ...options.map(([each, text]) => new Option(text, each)));
  made.value = value;
  return made;
}

/** Throw an error that names the first invalid field of a form, if there is one. */
export function checkFields(form) {
  const invalid = $("input:invalid", form);
  if (invalid) throw new Refusal(`Correct the field “${$("b", invalid.parentElement).textContent}”. ${invalid.validationMessage}`);
}

/** Return a setting's label, with the unit in which it is typed if that is given. */
export function title({ label }, unit) {
  const name = `${label[0].toUpperCase()}${label.slice(1)}`;
  if (!unit) return name;
  return /^(in|on|per) /.test(unit) ? `${name}, ${unit}` : `${name}, in ${unit}`;
}

/**
 * Return a field that edits one of `choice.settings` and then calls `changed`.
 * With `ranges` it accepts a range. `typedIn` and `scale` give it another unit, and `hint` replaces its description.
 * `inherited` is the value that the setting has if it is left alone, where the caller knows it.
 */
export function field(spec, choice, { changed, ranges = false, typedIn, hint, scale = 1, inherited }) {
  const { key, value, unit, range, allowed, min, max, source } = spec;
  const choices = unit.includes("yes") && !spec.choices.length ? [1, 0] : spec.choices;
  // If a field starts blank, then any value in it, even the default, replaces what the model would use.
  let blank = value === null || choice.scenario !== "baseline" || "model_version" in choice.settings ? "unchanged" : "";
  if (spec.calibrated && !choice.fixed_parameters) blank = "calibrated";
  if (inherited !== undefined) blank = inherited === null ? blank || "unchanged" : "";
  const usual = blank ? null : inherited ?? value;
  const text = (setting) => (choices.length ? String(setting ?? "") : typedText(setting, scale));
  const options = [...(blank ? [["", blank]] : []), ...choices.map((each) => [each, spec.choice_labels[each] ?? (each ? "yes" : "no")])];
  const input = choices.length ? select(options) : make("input", { inputMode: ranges || (min ?? -1) < 0 ? "text" : "decimal", placeholder: blank });
  input.value = text(choice.settings[key] ?? usual);
  const [plainKey, plainValue] = plainSetting([key, value]);
  const facts = [plainKey, unit, value !== null && `default ${plainValue}`, range && `evidence ${range.join(" to ")}`, spec.meaning.replace(", or FILE.py:CLASS", "")];
  const item = labelled(title(spec, typedIn), input, hint ?? facts.filter(Boolean).join(" · "));
  item.lastChild.title = scale === 1 ? `${source}. Allowed: ${allowed}` : source;
  const shownUnit = typedIn ?? (spec.display_unit.startsWith("%") ? "" : spec.display_unit); // shares are typed as such
  const mark = () => item.classList.toggle("changed", key in choice.settings);
  input.onchange = () => {
    const typed = choices.length ? choices.find((each) => String(each) === input.value)
      : typedNumber(input, { min, max, scale, ranges, unit: shownUnit, usual: value, isWhole: allowed.startsWith("a whole"), isSize: isHeadcount(unit) });
    if (!input.validity.valid) return;
    input.value = text(typed ?? usual);
    if ((typed ?? usual) === usual) delete choice.settings[key];
    else choice.settings[key] = typed;
    if (key === "violator") delete choice.settings["ladder.expanded_attack.loss"]; // it would override the incentive
    mark();
    changed();
  };
  mark();
  return item;
}

/** Return a search box and the fields that it finds `among()` some entries. Without a search, those for which `isListed` holds are shown. */
export function search(known, label, fieldOf, isListed, { among = () => specs(known), examples = "France, drone" } = {}) {
  const box = make("input", { type: "search", ariaLabel: label, placeholder: `${label}: ${examples}, …` });
  const fields = make("div", { className: "fields" });
  box.onkeydown = ({ key }) => key !== "Enter"; // Enter would submit the form
  box.oninput = () => {
    const query = box.value.trim();
    const omissions = omissionsIn(query, known.search);
    const nearest = omissions.flatMap(({ keys }) => keys).flatMap((key) => among().filter((spec) => spec.key === key));
    const found = [...new Set([...nearest, ...(query ? ranked(query, among(), known.search) : among().filter(isListed))])];
    fields.replaceChildren(...omissions.map(({ text }) => make("p", { className: "omission", role: "status" }, text)), ...found.slice(0, MOST_SHOWN).map(fieldOf));
    const { address, words } = known.search.talks;
    if (isAboutTalks(query, known.search)) fields.prepend(make("p", { className: "to-talks" }, make("a", { href: address }, words)));
    if (query && !fields.firstChild) fields.append("Nothing matches this search.");
    if (found.length > MOST_SHOWN) fields.append(`These are the first ${MOST_SHOWN} of ${found.length} matches. Add a word to narrow the search.`);
  };
  box.oninput();
  return [box, fields];
}

/** Return the fields that choose the framework and the scenario of `choice`. */
export function frameworkFields(known, choice, changed) {
  const use = (change) => { Object.assign(choice, change); changed(); };
  const frameworks = Object.entries(known.frameworks);
  if (choice.text) frameworks.push(["", "your own framework"]);
  else if (known.renamed.includes(choice.framework)) frameworks.push([choice.framework, choice.framework]);
  return [
    labelled("Framework", select(frameworks, choice.text ? "" : choice.framework, (framework) => use({ framework, text: "", settings: withoutClauses(choice.settings) }))),
    labelled("Scenario", select(Object.entries(known.scenarios), choice.scenario, (scenario) => use({ scenario }))),
  ];
}
