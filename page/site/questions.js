// The "what if" questions. Their sentences come from data/answers.json.

import { $, all, make } from "./dom.js";

export function questions({ questions: answers, variants }, choose) {
  /** Return the key of the button that an answer belongs to. */
  const button = (key) => Object.keys(variants).find((first) => variants[first].some(([k]) => k === key)) ?? key;
  let shown = "plan";

  /** Show the answer to a question; returns its paragraph. */
  function show(key) {
    shown = key;
    $("#precomputed").hidden = key === "own";
    for (const each of all("[data-q]")) each.ariaPressed = each.dataset.q === button(key);
    const choices = (variants[button(key)] ?? []).map(([other, textContent]) => make("button", {
      textContent, ariaPressed: other === key, onclick: () => { choose(other); $('#reply [aria-pressed="true"]').focus(); } }));
    const said = make("p", { textContent: answers[key]?.text ?? "" });
    $("#reply").replaceChildren(...(choices.length ? [make("div", { className: "row" }, ...choices)] : []), said);
    return said;
  }
  for (const each of all("[data-q]")) each.onclick = () => choose(button(shown) === each.dataset.q ? "plan" : each.dataset.q);
  return { show, button };
}
