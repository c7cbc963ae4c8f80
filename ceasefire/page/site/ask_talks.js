// The question on the talks in "Ask": the switch between the two topics, the controls, and the answer.

import { toolSettings } from "./address.js";
import { TALKS_CONTROLS, talksChoices } from "./assumptions.js";
import { $, all, json, keyOf, once } from "./dom.js";
import { talksAnswer } from "./talks_answer.js";

const stored = once(() => json("data/ask-talks.json"));

/** `choose(change, way)` applies a change to the view, and pushes or replaces its address. */
export function askTalks(view, { choose }) {
  const answer = talksAnswer($("#talks-answer"), "ask-talks");
  let shown = null; // the key of the request whose answer or progress is on the screen

  /** Bring the screen up to date. A simulation goes on while its question stays the same. */
  function show() {
    for (const each of all("#ask [data-topic]")) each.hidden = each.dataset.topic !== view.topic;
    for (const input of all("#ask-topic input, #talks-controls input")) input.checked = input.value === view[input.name];
    $("#talks-controls select").value = view.offered;
    const request = { ...talksChoices(view), settings: toolSettings(view) };
    if (!view.topic || keyOf(request) === shown) return;
    shown = keyOf(request);
    const key = TALKS_CONTROLS.map(({ name }) => view[name]).join(" ");
    answer.offer(request, async () => (view.tool_model ? null : (await stored()).answers[key]));
  }

  $("#ask-topic").onchange = ({ target }) => choose({ topic: target.value }, "push");
  $("#talks-controls").onchange = ({ target: { name, value } }) => choose({ [name]: value }, "replace");
  return { show, unsaved: answer.unsaved };
}
