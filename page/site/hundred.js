// One hundred cease-fires as squares, with the beliefs and the time that change them. Numbers and sentences are stored.

import { $, all, files, link, make } from "./dom.js";

const KINDS = all("[data-words]").map((each) => each.dataset.words);
const ARMS = [["monitors", 6, "With monitoring only"], ["acts", 4, "With Ukraine alone"], ["plan", 2, "With the plan"]]; // and their place in a square
const ENDS = { collapse: "collapses", abrogation: "is renounced", direct_war: "ends in direct war" };
const YEAR = 365;

export function hundred({ positions, days, endings }, scenes, view, { changed, watch }) {
  const name = () => all("#beliefs fieldset").map((each) => view[each.name]).join(" ");
  const buttons = Array.from({ length: 100 }, (_, place) => make("button", { tabIndex: place ? -1 : 0, onclick: () => pick(place) }));
  let [shown, playing] = [[], 0];
  $("#hundred").replaceChildren(...buttons);

  function sorted() {
    return positions[name()].squares.map((square) => {
      const [monitors, acts, plan] = ARMS.map(([, at]) => square[at] >= view.day);
      const kind = plan ? (acts ? (monitors ? "anyway" : "ukraine") : "partners") : (acts ? "worse" : "ends");
      return { square, number: square[1], kind, dotted: monitors && kind !== "anyway" };
    }).sort((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind) || b.dotted - a.dotted);
  }

  function show() {
    const scene = scenes[name()][days.indexOf(view.day)];
    for (const each of all("[data-say]")) each.textContent = scene[each.dataset.say];
    for (const each of all("#beliefs input")) Object.assign(each, { checked: view[each.name] === each.value, disabled: false });
    Object.assign($("#years"), { value: days.indexOf(view.day), ariaValueText: scene.time });
    shown = sorted();
    shown.forEach(({ number, kind, dotted }, place) => {
      const words = $(`[data-words=${kind}]`).textContent;
      Object.assign(buttons[place], { ariaLabel: `Cease-fire ${number}: one of those that ${words}`, ariaPressed: number === view.square });
      buttons[place].dataset.kind = kind;
      buttons[place].toggleAttribute("data-dotted", dotted);
    });
    const chosen = shown.find(({ number }) => number === view.square);
    if (!chosen) view.square = null;
    $("#square").replaceChildren(...(chosen ? course(chosen.square) : ["Each square is one cease-fire, simulated in all three ways. Choose one to see what becomes of it."]));
  }

  /** What becomes of one cease-fire in each of the three ways. */
  function course(square) {
    const [parameterSet, replication] = square;
    const ways = ARMS.map(([arm, at, title]) => {
      const [day, ending] = [square[at], ENDS[endings[square[at + 1]]]];
      const { framework, settings } = positions[name()].asked[arm];
      const horizon = ending ? YEAR * Math.ceil((day + 1) / YEAR) : Math.max(YEAR, view.day);
      const choice = { framework, settings: { ...settings, "scenario.days": horizon }, replication: String(replication) };
      return make("li", {}, `${title} it ${ending ? `${ending} on day ${day}` : "lasts all five years"}. `,
        files ? "" : link("Watch it", () => watch(choice), { ariaLabel: `Watch it: ${title}` }));
    });
    return [make("b", { textContent: `Cease-fire ${replication}, parameter set ${parameterSet}` }), make("ul", {}, ...ways)];
  }

  function set(choice) {
    Object.assign(view, choice);
    show();
    changed();
  }
  const pick = (place) => set({ square: shown[place].number === view.square ? null : shown[place].number });

  function pass(on) {
    clearInterval(playing);
    $("#pass").textContent = on ? "❚❚ Pause" : "▶ Let five years pass";
    if (on && view.day === days.at(-1)) set({ day: days[0] });
    playing = on && setInterval(() => {
      set({ day: days.find((day) => day > view.day) ?? view.day });
      if (view.day === days.at(-1)) pass(false);
    }, 900);
  }
  $("#pass").onclick = () => pass(!playing);
  $("#years").oninput = ({ target }) => { pass(false); set({ day: days[target.value] }); };
  $("#beliefs").oninput = ({ target }) => set({ [target.name]: target.value });
  $("#reset").onclick = () => {
    pass(false);
    set({ day: YEAR, square: null, ...Object.fromEntries(all("#beliefs fieldset").map((each) => [each.name, each.dataset.usual])) });
  };
  $("#hundred").onkeydown = (event) => {
    const wide = getComputedStyle($("#hundred")).gridTemplateColumns.split(" ").length;
    const next = buttons[buttons.indexOf(event.target) + { ArrowRight: 1, ArrowLeft: -1, ArrowDown: wide, ArrowUp: -wide }[event.key]];
    if (!next) return;
    event.preventDefault();
    for (const each of buttons) each.tabIndex = each === next ? 0 : -1;
    next.focus();
  };
  return { show };
}
