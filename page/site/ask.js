// The screen "Ask": its controls and presets, and the precomputed answer beside them.

import { CONTROLS, DEFAULTS, PRESETS, assumptionsText, combinationKey, differing, precomputed } from "./assumptions.js";
import { $, all, files, link } from "./dom.js";
import { downloads } from "./download.js";

/** Whether the view shows a preset that the controls cannot express. */
const isSpecial = (view) => PRESETS[view.q]?.controls === null;
export const shownAnswer = (view) => precomputed(isSpecial(view) ? view.q : combinationKey(view));

/** `choose(change, way)` applies a change to the view, and pushes or replaces its address. */
export function ask(replies, view, { choose, watch }) {
  const framework = () => CONTROLS.find(({ name }) => name === "response").words[view.response];
  const condition = () => (isSpecial(view) ? ` if ${PRESETS[view.q].words}` : "");

  function show() {
    const answer = shownAnswer(view);
    const isDefault = !isSpecial(view) && !differing(view, DEFAULTS).length;
    const preset = isDefault ? "plan" : view.q !== "plan" && view.q;
    for (const input of all("#ask-controls input")) input.checked = input.value === view[input.name];
    for (const button of all("[data-q]")) button.ariaPressed = button.dataset.q === preset;
    for (const each of all("[data-ask]")) each.textContent = answer[each.dataset.ask];
    all("#ask-picture svg").forEach((block, arm) => {
      all("rect", block).forEach((square, k) => square.classList.toggle("lasts", k < answer.squares[arm]));
    });
    $("#ask-plan [data-name]").textContent = framework()[0].toUpperCase() + framework().slice(1);
    $("#ask-finding").textContent = `With ${framework()}, ${answer.squares.at(-1)} of 100 simulated cease-fires last a year${condition()}`;
    $("#ask-change").hidden = !answer.change;
    Object.assign($("#reply"), { hidden: !replies[preset], textContent: replies[preset]?.text ?? "" });
    if (!files) $("#reply").append(" ", link("Watch one", () => watch({ ...answer.asked, replication: view.replication })));
  }

  function chart() {
    const assumed = isSpecial(view) ? `What if ${PRESETS[view.q].words}?` : assumptionsText(view);
    const cases = [["monitoring only", "survival"], ["Ukraine alone", "survival"], [framework(), "survival"], [framework(), "war_risk"]];
    return {
      title: $("#ask-finding").textContent,
      note: `${$("#ask-risk").textContent} ${$("#ask [data-source]").textContent} ${assumed}`,
      charts: all("#ask [data-drawn]"),
      rows: [["case", "quantity", "estimate", "p05", "p95", "assumptions"], ...shownAnswer(view).data.map((numbers, k) => [...cases[k], ...numbers, assumed])],
    };
  }

  const startFrom = (q) => choose({ ...DEFAULTS, ...PRESETS[q].controls, q, own: null, target: null }, "push");
  $("#ask-controls").onchange = ({ target }) => choose({ [target.name]: target.value, q: "plan" }, "replace");
  $("#reset").onclick = () => startFrom("plan");
  for (const button of all("[data-q]")) {
    button.onclick = () => {
      startFrom(button.dataset.q);
      $("#reply").scrollIntoView({ block: "center" });
    };
  }
  $("#ask-details").append(downloads("your-question", chart));
  return { show };
}
