// The screen "Ask": its controls and presets, and the precomputed answer beside them.

import { CONTROLS, DEFAULTS, DOWNLOADED, PRESETS, SURVIVAL, assumptionsText, differing, isSpecial, precomputed, storedAnswer } from "./assumptions.js";
import { $, all, files, link, make } from "./dom.js";
import { downloads } from "./download.js";
import { isStored, moving, nearest, notches, presetIn, questionOf, returning } from "./question.js";

const NOTHING_ADDED = { own: null, vary: null, quantity: SURVIVAL };

/** Return the name of a precomputed case. */
function caseName(view) {
  if (isSpecial(view)) return `What if ${PRESETS[view.q].words}, and all else is as by default?`;
  return assumptionsText(view, differing(view, DEFAULTS)) || "The default plan.";
}

/** `choose(change, way)` applies a change to the view, and pushes or replaces its address. */
export function ask(view, { choose, watch }) {
  const framework = () => CONTROLS.find(({ name }) => name === "response").words[view.response];
  const isMoved = () => CONTROLS.some(({ name }) => name !== "response" && view[name] !== DEFAULTS[name]);
  const isWholePreset = () => view.q !== "plan" && !differing(view, { ...DEFAULTS, ...PRESETS[view.q].controls }).length;
  let restartedWith = null; // the preset that has just replaced other choices
  const further = new Map(); // by control, the latest view in which it stood at its further notch
  function condition() {
    if (isSpecial(view) || isWholePreset()) return ` if ${PRESETS[view.q].words}`;
    return isMoved() ? " in your case" : "";
  }

  /** Select each control's notch. A further notch, which has no value, appears if none describes the question, and stays for the way back. */
  function showControls() {
    const shown = notches(questionOf(view), view.vary);
    const preset = presetIn(questionOf(view));
    for (const { name, keys } of CONTROLS) {
      const inputs = all(`#ask-controls input[name=${name}]`);
      for (const input of inputs) input.checked = input.value === (shown[name] ?? "");
      const other = inputs.at(-1);
      const isPreset = preset && keys.some((key) => key in (precomputed(preset).asked.settings ?? {}));
      if (other.checked) further.set(name, structuredClone(view));
      other.parentElement.hidden = !further.has(name);
      if (!other.checked) continue;
      if (keys.includes(view.vary?.setting)) other.nextSibling.textContent = "varied";
      else other.nextSibling.textContent = isPreset ? PRESETS[preset].notch : "see More";
    }
    $("#ask-controls [name=us]").disabled = !shown.response; // any other framework has its own role for the United States
    for (const button of all("[data-q]")) button.ariaPressed = [view.q, preset].includes(button.dataset.q);
    Object.assign($("#ask-preset"), { hidden: !preset, textContent: preset ? `Your question assumes that ${PRESETS[preset].words}.` : "" });
  }

  function show() {
    showControls();
    $("#ask-restarted").hidden = view.q !== restartedWith || Boolean(view.own);
    for (const each of all("[data-stored]")) each.hidden = !isStored(view);
    for (const each of all("[data-simulated]")) each.hidden = isStored(view);
    if (!isStored(view)) {
      $("#nearest button").textContent = caseName(nearest(questionOf(view)));
      return;
    }
    const answer = storedAnswer(view);
    const { meaning } = PRESETS[view.q];
    for (const each of all("[data-ask]")) each.textContent = answer[each.dataset.ask];
    for (const each of all("[data-lines]")) each.replaceChildren(...answer[each.dataset.lines].split("\n").map((line) => make("li", {}, line)));
    for (const each of all("[data-changed]")) each.toggleAttribute("hidden", !answer.change);
    for (const each of all("[data-framework]")) each.textContent = framework()[0].toUpperCase() + framework().slice(1);
    all("#ask-picture svg").forEach((block, arm) => {
      all("rect", block).forEach((square, k) => square.classList.toggle("lasts", k < answer.squares[arm]));
    });
    $("#ask-finding").textContent = `With ${framework()}, ${answer.squares.at(-1)} of 100 simulated cease-fires last a year${condition()}`;
    const moved = differing(view, DEFAULTS);
    $("#ask-case").hidden = !moved.length;
    $("#ask-case").textContent = moved.map(({ name, question, words, usual }) => `${question}: ${words[view[name]]} (default: ${words[usual]}).`).join(" ");
    $("#ask-withheld").hidden = !answer.withheld;
    Object.assign($("#reply"), { hidden: !meaning, textContent: meaning });
    if (!files) $("#reply").append(" ", link("Watch one", () => watch({ ...answer.asked, replication: view.replication })));
  }

  function chart() {
    const assumed = isSpecial(view) ? `What if ${PRESETS[view.q].words}?` : assumptionsText(view);
    const cases = { monitors: "monitoring only", acts: "Ukraine alone", plan: framework() };
    const notes = all("#ask-risk, #ask-withheld:not([hidden]), #ask [data-source]").map((each) => each.textContent);
    const { data } = storedAnswer(view);
    return {
      title: $("#ask-finding").textContent,
      note: [...notes, assumed].join(" "),
      charts: all("#ask [data-drawn]"),
      rows: [["case", "quantity", "estimate", "p05", "p95", "assumptions"], ...DOWNLOADED.map(([arm, quantity], k) => [cases[arm], quantity, ...data[k], assumed])],
    };
  }

  function startFrom(q, quantity) {
    const dropsControl = differing(view, DEFAULTS).some(({ name }) => !(name in (PRESETS[q].controls ?? {})));
    const dropsChoices = dropsControl || view.own || view.vary || (isSpecial(view) && view.q !== q);
    restartedWith = dropsChoices && q !== "plan" ? q : null;
    further.clear();
    choose({ ...DEFAULTS, ...PRESETS[q].controls, ...NOTHING_ADDED, q, quantity }, "push");
  }
  $("#ask-controls").onchange = ({ target: { name, value } }) => {
    choose(value ? moving(view, name, value) : returning(view, name, further.get(name)), "replace");
  };
  $("#reset").onclick = () => startFrom("plan", SURVIVAL);
  $("#nearest button").onclick = () => {
    choose({ ...nearest(questionOf(view)), ...NOTHING_ADDED }, "push");
    $("#ask").focus({ preventScroll: true });
  };
  for (const button of all("[data-q]")) button.onclick = () => startFrom(button.dataset.q, files ? SURVIVAL : view.quantity);
  for (const each of all("[data-default]")) each.textContent = precomputed("plan")[each.dataset.default];
  $("#ask-details").append(downloads("your-question", chart));
  return {
    show,
    /** Show a question that does not come from editing the previous one. */
    open() {
      further.clear();
      show();
    },
  };
}
