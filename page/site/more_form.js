// The form under "More", which edits a visitor's own question: its settings, and a target if there is one.

import { $, all, link, make } from "./dom.js";
import { typedNumber, typedText } from "./numbers.js";
import { field, frameworkFields, labelled, search, select, specs, title } from "./settings.js";

const HORIZON = "scenario.days";
const PLAIN = {
  reliability: { typedIn: "%", scale: 100, hint: "One value, or a range that you are 90% sure of, such as 20 to 70. The default is 41, so that range also raises the average." },
  arrival_hours: { typedIn: "hours", hint: "From a partner’s decision. One value, or a range such as 24 to 96." },
  bad_faith: { typedIn: "%", scale: 100, hint: "One value, or a range such as 10 to 40." },
  [HORIZON]: { typedIn: "years", scale: 1 / 365, ranges: false, hint: "How long a cease-fire must last, up to 10 years." },
};
/** Each kind of target: its words, the name of its field, and its first value. */
const GOALS = {
  contribution: ["the partners add enough points", "Percentage points added", 0.1],
  survival: ["enough cease-fires last", "Share that must last, in %", 0.8],
  war_risk: ["the risk of direct war is low enough", "Highest risk a year, in %", 0.005],
  matches: ["it matches another framework", "Framework to match", "multi-tier"],
};
export const FIRST_TARGET = { setting: "arrival_hours", contribution: GOALS.contribution[2] };
export const goalOf = (target) => Object.keys(GOALS).find((goal) => goal in target);

/** Draw the form for `own` and `target`, which it edits in place before it calls `changed`. */
export function drawForm(known, own, target, changed) {
  function redraw() {
    const inputs = () => all("#more-form :is(input, select)");
    const focused = inputs().indexOf(document.activeElement);
    changed();
    drawForm(known, own, target, changed);
    (inputs()[focused] ?? $("#more-absent")).focus();
  }
  const fieldOf = (spec, onchange = changed) => field(spec, own, { changed: onchange, ranges: true, ...PLAIN[spec.key] });
  const isAbsence = (key) => /^state\.[A-Z]{3}\.takes_part$/.test(key) && own.settings[key] === 0;
  const remove = (key, words) => make("p", { className: "caveat" }, make("b", {}, `${words} `),
    link("Undo", () => { delete own.settings[key]; redraw(); }, { ariaLabel: `Undo: ${words}` }));

  function absentStates() {
    const add = select([["", "Choose a state"], ...Object.entries(known.states)], "", () => {});
    // Arrow keys step through a closed list, so a keyboard confirms its choice with Enter or Tab.
    let isTyping = false;
    const confirm = () => { if (add.value) { own.settings[`state.${add.value}.takes_part`] = 0; redraw(); } };
    add.onpointerdown = () => { isTyping = false; };
    add.onkeydown = ({ key }) => { isTyping = key !== "Enter" && key !== "Tab"; if (!isTyping) confirm(); };
    add.onchange = () => isTyping || confirm();
    add.id = "more-absent";
    const absent = Object.keys(own.settings).filter(isAbsence).map((key) => remove(key, `${known.states[key.split(".")[1]]} stays out.`));
    return make("div", {}, labelled("States that stay out", add), ...absent);
  }

  function drawMain() {
    const plain = Object.keys(PLAIN).filter((key) => key !== target?.setting).map((key) => fieldOf(known.parameters.find((spec) => spec.key === key)));
    $("#more-main").replaceChildren(...plain, absentStates(), ...frameworkFields(known, own, redraw));
  }
  drawMain();
  const withoutField = Object.keys(own.settings).filter((key) => !specs(known).some((spec) => spec.key === key));
  $("#more-settings").replaceChildren(
    ...search(known, "Search all settings", (spec) => fieldOf(spec, () => { changed(); drawMain(); }), ({ key }) => key in own.settings && !(key in PLAIN) && !isAbsence(key)),
    ...withoutField.map((key) => remove(key, `${key} = ${own.settings[key]}.`)));
  $("#more-form").elements.kind.value = target ? "target" : "what-if";
  $("#more-target").hidden = !target;
  $("#more-target").replaceChildren(...(target ? targetFields(known, target, changed, redraw) : []));
}

function targetFields(known, target, changed, redraw) {
  const goal = goalOf(target);
  function numberField(key, options, properties) {
    const input = make("input", { value: typedText(target[key], options.scale), ...properties });
    input.onchange = () => {
      target[key] = typedNumber(input, options) ?? (input.required ? target[key] : undefined);
      changed();
    };
    return input;
  }
  const numeric = specs(known).filter(({ key, choices, unit }) => !choices.length && unit !== "yes/no" && key !== HORIZON);
  const settings = numeric.map((spec) => [spec.key, title(spec, PLAIN[spec.key]?.typedIn)]);
  const goals = Object.entries(GOALS).map(([key, [words]]) => [key, words]);
  const level = goal === "matches" ? select(Object.entries(known.frameworks), target.matches, (name) => { target.matches = name; changed(); })
    : numberField(goal, { min: 0.0001, max: 0.999, scale: 100 }, { required: true, inputMode: "decimal" });
  return [
    labelled("Find the", select(settings, target.setting, (setting) => { Object.assign(target, { setting, within: undefined }); redraw(); })),
    labelled("at which", select(goals, goal, (other) => { delete target[goal]; target[other] = GOALS[other][2]; redraw(); })),
    labelled(GOALS[goal][1], level),
    labelled("Range to search (optional)", numberField("within", { ranges: true, scale: PLAIN[target.setting]?.scale }), "Such as 10 to 90. If it is empty, the usual range is searched."),
  ];
}
