// The settings as "Ask" presents them: in the page's words and units, and with their values in the visitor's question.

import { typedText } from "./numbers.js";
import { specs } from "./settings.js";

export const HORIZON = "scenario.days";
const PLAIN = {
  reliability: { hint: "One value, or a range that you are 90% sure of, such as 20 to 70. The default is 41, so that range also raises the average." },
  arrival_hours: { hint: "From a partner’s decision. One value, or a range such as 24 to 96." },
  bad_faith: { hint: "One value, or a range such as 10 to 40." },
  [HORIZON]: { typedIn: "years", scale: 1 / 365, ranges: false, hint: "How long a cease-fire must last, up to 10 years." },
};

const tierOf = (key) => /\btier_(\d)/.exec(key)?.[1];

/** Return the value that a setting has unless the visitor changes it, or null if only the model knows. */
function inherited(known, question, { key, value, unset, calibrated, shorthand }) {
  if ("model_version" in question.settings) return null; // an earlier version has its own defaults
  const scenario = known.scenario_values[question.scenario];
  if (shorthand in question.settings) return shorthand === "reliability" ? question.settings.reliability : null;
  if (key in scenario) return scenario[key];
  if (key.startsWith("framework.")) return question.text ? null : known.clauses[question.framework][key] ?? null;
  return calibrated || value === unset ? null : value;
}

function valueWords({ unit, choice_labels: labels, scale, typedIn }, value) {
  if (unit.includes("yes")) return value ? "yes" : "no";
  return labels[value] ?? `${typedText(value, scale, 4)} ${typedIn}`.replace(" %", "%").trim();
}

/** Return the settings that apply to a question. Each has the options of its field, and its value in words (`now`). */
export function currentSettings(known, question) {
  const steps = question.text ? [] : known.steps[question.framework];
  const hasTier = (tier) => (question.text ? question.text.includes(`tier_${tier}`) : tier <= steps.length);
  const applies = ({ key }) => !tierOf(key) || hasTier(tierOf(key)) || key in question.settings;
  return specs(known).filter(applies).map((spec) => {
    const step = steps[tierOf(spec.key) - 1];
    const shown = {
      ...spec,
      label: step ? spec.label.replace(/\w+-tier response/, `$& (${step})`) : spec.label,
      typedIn: spec.display_unit,
      scale: spec.display_unit.startsWith("%") ? 100 : 1,
      ranges: true,
      hint: spec.description,
      inherited: inherited(known, question, spec),
      ...PLAIN[spec.key],
    };
    const value = question.settings[spec.key] ?? shown.inherited;
    return { ...shown, now: value === null ? "" : valueWords(shown, value) };
  });
}
