// Apply the visitor's assumptions to the explainer's screens. Their numbers, titles and charts are precomputed.

import { CONTROLS, positionKey } from "./address.js";
import { $, all } from "./dom.js";
import { downloads } from "./download.js";
import { hundred } from "./hundred.js";

/** Return the assumptions in words, for a downloaded chart and its data. A browser may have translated the visible words. */
export const assumptionsText = () => CONTROLS.map((each) => `${each.dataset.question}: ${each.selectedOptions[0].dataset.words}.`).join(" ");

/** Return download buttons for a section's chart; `assumed()` names the assumptions behind it. */
function chartDownloads(section, name, rows, assumed = assumptionsText) {
  return downloads(name, () => ({
    title: $("h2", section).textContent,
    note: `${$("[data-source]", section).textContent} ${assumed()}`,
    charts: all("[data-drawn]", section),
    rows: rows().map((row, k) => [...row, k ? assumed() || "default" : "assumptions"]),
  }));
}

function addDownloads(section, assumed) {
  const slot = $("[data-chart]", section);
  slot?.append(chartDownloads(section, slot.dataset.chart, () => JSON.parse(slot.dataset.rows), assumed));
}

/** `assumed` is called after the assumptions change, and `moved` after the time or the followed square changes. */
export function explainer(grid, headlines, view, { assumed, moved, watch }) {
  const blocks = hundred(grid, view, { changed() { show(); moved(); }, watch });
  let drawn;

  function show() {
    const key = positionKey(view);
    const headline = headlines[key][grid.days.indexOf(view.day)];
    for (const each of all("[data-say]")) each.textContent = headline[each.dataset.say];
    for (const each of CONTROLS) Object.assign(each, { value: view[each.name], disabled: false, className: view[each.name] === each.dataset.usual ? "" : "changed" });
    for (const each of all("[data-unaffected]")) each.hidden = !$("#beliefs .changed");
    blocks.show(headline.time);
    if (key === drawn) return;
    drawn = key;
    for (const section of all("[data-screen]")) {
      section.replaceChildren($(`template[data-for="${section.dataset.screen} ${key}"]`).content.cloneNode(true));
      addDownloads(section);
    }
  }

  /** Apply a change while the section that the visitor is reading stays where it is. */
  function assume(change) {
    const reading = all("main > section").find((each) => each.getBoundingClientRect().bottom > innerHeight / 2) ?? $("#answer");
    const before = reading.getBoundingClientRect().top;
    Object.assign(view, change);
    show();
    scrollBy(0, reading.getBoundingClientRect().top - before);
    assumed(reading.id);
  }
  $("#beliefs").onchange = ({ target }) => assume({ [target.name]: target.value });
  $("#reset").onclick = () => {
    blocks.stop();
    assume({ day: 365, square: null, ...Object.fromEntries(CONTROLS.map((each) => [each.name, each.dataset.usual])) });
  };
  const rowsOfDay = () => JSON.parse($("#survival [data-rows]").dataset.rows).filter(([, day], k) => !k || day === view.day);
  $("#answer").append(chartDownloads($("#answer"), "blocks", rowsOfDay));
  for (const section of all("#arrival, #frameworks")) addDownloads(section, () => "");
  return { show };
}
