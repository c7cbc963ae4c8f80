// The answer as squares, the "what if" questions, and how sure all that is. Numbers and sentences come from data/answers.json.

import { $, make } from "./dom.js";

const whole = (share) => Math.round(100 * share);

export function answers(data, changed) {
  const { questions, variants } = data;
  /** The question whose button gives an answer. */
  const button = (key) => Object.keys(variants).find((first) => variants[first].some(([k]) => k === key)) ?? key;
  let shown = "plan";

  function squares(name, found, usual) {
    const box = $(`[data-arm="${name}"]`);
    const [now, before] = [found.best ?? found, usual].map((arms) => whole(arms[name].holds[0]));
    const range = found.likely?.[name];
    $("b", box).textContent = now;
    $(".likely", box).textContent = range ? `best guess; likely range ${range} (pale)` : found.best ? "best guess" : "a quick estimate at the default parameters";
    const [least, most] = range ? range.split(" to ").map(Number) : [now, now];
    const grid = $(".squares", box);
    if (!grid.children.length) grid.append(...Array.from({ length: 100 }, () => make("i")));
    [...grid.children].forEach((square, k) => {
      square.className = `${k < now ? "" : "lost"} ${k < least || k >= most ? "" : "pale"} ${k < now !== k < before ? "moved" : ""}`;
    });
    grid.setAttribute("aria-label", `${now} of 100 squares are filled${now === before ? "" : `; ${before} without this change`}`);
  }

  /** Show the answer to a question, or numbers of the visitor's own settings. */
  function show(key, own) {
    shown = own || questions[key] ? key : "plan";
    const found = own ?? questions[shown];
    const usual = own?.usual ?? questions.plan.best; // a quick estimate is never compared with a best guess
    for (const arm of ["monitors", "acts", "plan"]) squares(arm, found, usual);
    for (const each of document.querySelectorAll("[data-q]")) each.setAttribute("aria-pressed", each.dataset.q === button(shown));
    const box = make("div");
    const choices = (variants[button(shown)] ?? []).map(([key, textContent]) => {
      const one = make("button", { textContent, onclick: () => { choose(key); $('.variants [aria-pressed="true"]').focus(); } });
      one.setAttribute("aria-pressed", key === shown);
      return one;
    });
    if (choices.length) box.append(make("div", { className: "variants" }, ...choices));
    box.append(make("p", { textContent: found.text }));
    $("#reply").replaceChildren(box);
  }
  function choose(key) {
    show(key);
    changed(key);
  }

  for (const each of document.querySelectorAll("[data-q]")) {
    each.onclick = () => choose(button(shown) === each.dataset.q ? "plan" : each.dataset.q);
  }
  $("#sure").replaceChildren(make("ul", {}, ...data.doubts.map(([head, text]) => make("li", {}, make("b", { textContent: `${head}. ` }), text))));
  const doubt = (open) => { $("#sure").hidden = !open; $("#doubt").setAttribute("aria-expanded", open); };
  $("#doubt").onclick = () => doubt($("#sure").hidden);
  return { show, doubt, button };
}
