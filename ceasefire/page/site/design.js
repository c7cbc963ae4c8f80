// A visitor's plan as values by dotted key: keep it valid, store it in the address, and write it as a framework file.

import { json } from "./dom.js";

export const form = await json("data/design.json");
export const TIERS = ["tier_1", "tier_2", "tier_3"];
export const PLAN = { steps: TIERS.length, ...Object.fromEntries(Object.entries(form.plan).map(([key, leaf]) => [key, leaf.value])) };
export const MEASURES = "measures.Russia";
const HOURS = ["opens_hours", "deadline_hours"];
const LONGEST_SUMMARY = 600; // characters, as in environment/frameworks/sourced.py

export const field = (key) => key.replace(/^tier_\d\./, "");
const canonical = (value) => JSON.stringify(Array.isArray(value) ? [...value].sort() : value);
export const same = (a, b) => canonical(a) === canonical(b);
/** Return the name of a key's field in the form. */
export const fieldName = (key) => (key === field(key) ? "" : `Step ${TIERS.indexOf(key.split(".")[0]) + 1}: `) + form.names[field(key)];

/** Return the plan with one value changed, and with other values moved as far as a valid framework requires. A removed step is left alone. */
export function changed(plan, key, value) {
  const next = { ...plan, [key]: same(value, PLAN[key]) ? PLAN[key] : value };
  const [step, edge] = [TIERS.indexOf(key.split(".")[0]), HOURS.indexOf(field(key))];
  let earliest = [0, 0];
  TIERS.slice(0, next.steps).forEach((tier, k) => {
    if (next[`${tier}.decision`] === "lead" && !next[`${tier}.called`].includes("usa")) next[`${tier}.decision`] = "each";
    const keys = HOURS.map((name) => `${tier}.${name}`);
    // Hours may not run backwards, within a step or from one step to the next. Earlier ones give way to a chosen hour.
    if (k <= step && step < next.steps) for (const each of keys.slice(0, edge + 1)) next[each] = Math.min(next[each], value);
    const opens = Math.max(next[keys[0]], earliest[0]);
    earliest = [opens, Math.max(next[keys[1]], earliest[1], opens)];
    keys.forEach((each, e) => { next[each] = earliest[e]; });
  });
  return next;
}

/** Return the differences from the reported plan as JSON, or "" if there are none. */
export function encode(plan) {
  const changes = Object.entries(plan).filter(([key, value]) => !same(value, PLAN[key]));
  return changes.length ? JSON.stringify(Object.fromEntries(changes)) : "";
}

/** Rebuild a plan from the result of `encode`, leaving out whatever the form does not offer. */
export function decode(text) {
  let changes;
  try {
    changes = { ...JSON.parse(text) };
  } catch {
    return PLAN;
  }
  const offered = (key, value) => form.choices[field(key)]?.some(([choice]) => same(choice, value));
  const allowed = (key, value) => (field(key) === MEASURES
    ? Array.isArray(value) && value.length && new Set(value).size === value.length && value.every((each) => offered(key, each)) : offered(key, value));
  return Object.keys(PLAN).filter((key) => allowed(key, changes[key])).reduce((plan, key) => changed(plan, key, changes[key]), PLAN);
}

/** Return the values that follow from the form: each step's name, lead state and expected hour of arrival. */
function derived(plan) {
  const values = {};
  let expected = 0;
  TIERS.forEach((tier, k) => {
    const [[from, to], [planFrom, planTo]] = [plan, PLAN].map((each) => HOURS.map((name) => each[`${tier}.${name}`]));
    const share = (PLAN[`${tier}.expected_hours`] - planFrom) / (planTo - planFrom);
    expected = Math.max(expected, from + share * (to - from));
    Object.assign(values, { [`${tier}.name`]: `Step ${k + 1}`, [`${tier}.expected_hours`]: expected, [`${tier}.lead`]: plan[`${tier}.decision`] === "lead" ? "USA" : null });
  });
  return values;
}

/** Return a sentence for each difference from the reported plan, in the words of the form. */
function differences(plan) {
  const label = (key, value) => form.choices[field(key)].find(([choice]) => same(choice, value))[1];
  const words = (key, value) => (field(key) === MEASURES ? value.map((each) => label(key, each)).join(", ") : label(key, value));
  return Object.keys(PLAN).filter((key) => !same(plan[key], PLAN[key]) && TIERS.indexOf(key.split(".")[0]) < plan.steps)
    .map((key) => `${fieldName(key)}: “${words(key, plan[key])}” instead of “${words(key, PLAN[key])}”.`);
}

/** Return a framework's summary, which names its `changes` if they fit. */
function summaryOf(changes) {
  if (!changes.length) return "The reported plan, unchanged.";
  const named = `The reported plan, as changed in the web app. ${changes.join(" ")}`;
  return named.length <= LONGEST_SUMMARY ? named : "The reported plan, with the changes that are listed at the top of its file.";
}

/** Return the text of a framework file, which begins with its changes. Unchanged values keep the sources of the reported plan. */
export function toml(plan) {
  const changes = differences(plan);
  const { steps, ...values } = { name: "my-plan", title: "Your plan", summary: summaryOf(changes), ...plan, ...derived(plan) };
  const tables = {};
  for (const [key, value] of Object.entries(values)) {
    const [, table = "", name] = /^(?:(\w+)\.)?(.*)$/.exec(key);
    if (value === null || TIERS.indexOf(table) >= steps) continue;
    const text = same(value, PLAN[key]) ? `{ ${Object.entries(form.plan[key]).filter(([, each]) => each !== "").map(([part, each]) => `${part} = ${JSON.stringify(each)}`).join(", ")} }` : JSON.stringify(value);
    tables[table] = `${tables[table] ?? (table && `[${table}]\n`)}${name} = ${text}\n`;
  }
  return changes.map((change) => `# ${change}\n`).join("") + Object.values(tables).join("\n");
}
