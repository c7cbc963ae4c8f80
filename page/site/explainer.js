// Apply the visitor's assumptions to the explainer's screens. Their numbers, titles and charts are precomputed.

import { DEFAULTS, assumptionsText, charted, differing, positionKey } from "./assumptions.js";
import { $, all } from "./dom.js";
import { downloads } from "./download.js";
import { hundred } from "./hundred.js";

/** Return download buttons for a section's chart; `assumed()` names the assumptions behind it. */
function chartDownloads(section, name, rows, assumed) {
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

/** Return sentences on the assumptions behind the charts, which are not precomputed for every combination. */
function whatIsShown(view) {
  const shown = charted(view);
  const lacking = differing(view, shown);
  const used = assumptionsText(view, differing(view, DEFAULTS).filter((control) => !lacking.includes(control)));
  if (!lacking.length) return `This chart uses your assumptions. ${used}`;
  const instead = lacking.map(({ name, question, words }) => `${question}: ${words[shown[name]]} instead of ${words[view[name]]}.`);
  return `This chart is not precomputed for all your assumptions, so it shows the following. ${instead.join(" ")} ${used}`;
}

/** `moved` is called after the time or the followed square changes. */
export function explainer(grid, headlines, view, { moved, watch }) {
  const blocks = hundred(grid, view, { changed() { show(); moved(); }, watch });
  const assumed = () => assumptionsText(charted(view));
  let drawn;

  function show() {
    const key = positionKey(view);
    const headline = headlines[key][grid.days.indexOf(view.day)];
    for (const each of all("[data-say]")) each.textContent = headline[each.dataset.say];
    blocks.show(headline.time);
    for (const section of key === drawn ? [] : all("[data-screen]")) {
      section.replaceChildren($(`template[data-for="${section.dataset.screen} ${key}"]`).content.cloneNode(true));
      addDownloads(section, assumed);
    }
    drawn = key;
    for (const each of all("[data-unaffected], [data-assumed]")) each.hidden = !differing(view, DEFAULTS).length;
    for (const each of all("[data-assumed] span")) each.textContent = whatIsShown(view);
  }

  const rowsOfDay = () => JSON.parse($("#survival [data-rows]").dataset.rows).filter(([, day], k) => !k || day === view.day);
  $("#answer").append(chartDownloads($("#answer"), "blocks", rowsOfDay, assumed));
  for (const section of all("#arrival, #frameworks")) addDownloads(section, () => "");
  return { show, stop: blocks.stop };
}
