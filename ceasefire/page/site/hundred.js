// Three blocks of the same 100 cease-fires, with a time slider. A square can be followed through all three blocks.

import { $, all, files, link, make } from "./dom.js";

/** Each arm, the index of its duration in a precomputed square (its ending follows), and its name. */
const ARMS = [["monitors", 6, "With monitoring only"], ["acts", 4, "With Ukraine alone"], ["plan", 2, "With the plan"]];
const ENDINGS = { collapse: "collapses", abrogation: "is renounced", direct_war: "ends in direct war" };
const YEAR = 365;

export function hundred({ squares, asked, days, endings }, view, { changed, watch }) {
  let playing = 0;
  const set = (choice) => { Object.assign(view, choice); changed(); };

  function show(time) {
    const followed = squares.find(([, replication]) => replication === view.square);
    if (followed) $("#follow").open = true;
    else view.square = null;
    for (const [arm, at] of ARMS) {
      const longestFirst = [...squares].sort((a, b) => b[at] - a[at]);
      all(`#hundred [data-arm=${arm}] rect`).forEach((rect, k) => {
        const square = longestFirst[k];
        rect.classList.toggle("lasts", square[at] >= view.day);
        rect.classList.toggle("followed", square === followed);
        rect.onclick = () => set({ square: square === followed ? null : square[1] });
      });
    }
    Object.assign($("#years"), { value: days.indexOf(view.day), ariaValueText: time });
    $("#follow select").replaceChildren(new Option("Choose a cease-fire", ""), ...squares.map(([, k]) => new Option(`Cease-fire ${k}`, k, false, k === view.square)));
    $("#square").replaceChildren(...(followed ? outcomes(followed) : []));
  }

  /** Return elements that say how one cease-fire ends in each arm. */
  function outcomes(square) {
    const [parameterSet, replication] = square;
    const items = ARMS.map(([arm, at, title]) => {
      const [day, ending] = [square[at], ENDINGS[endings[square[at + 1]]]];
      const { framework, settings } = asked[arm];
      const horizon = ending ? YEAR * Math.ceil((day + 1) / YEAR) : Math.max(YEAR, view.day);
      const choice = { framework, settings: { ...settings, "scenario.days": horizon }, replication: String(replication) };
      return make("li", {}, `${title} it ${ending ? `${ending} on day ${day}` : "lasts all five years"}. `,
        files ? "" : link("Watch it", () => watch(choice), { ariaLabel: `Watch it: ${title}` }));
    });
    return [make("b", { textContent: `Cease-fire ${replication}, parameter set ${parameterSet}` }), make("ul", {}, ...items)];
  }

  function play(on) {
    clearInterval(playing);
    $("#pass").textContent = on ? "Pause" : "Let five years pass";
    if (on && view.day === days.at(-1)) set({ day: days[0] });
    playing = on && setInterval(() => {
      set({ day: days.find((day) => day > view.day) ?? view.day });
      if (view.day === days.at(-1)) play(false);
    }, 900);
  }
  $("#pass").onclick = () => play(!playing);
  $("#years").oninput = ({ target }) => { play(false); set({ day: days[target.value] }); };
  $("#follow select").onchange = ({ target }) => set({ square: target.value ? Number(target.value) : null });
  return { show, stop: () => play(false) };
}
