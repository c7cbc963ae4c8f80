// The article's time slider and downloads. Its numbers, titles and charts are precomputed with the default assumptions.

import { $, all } from "./dom.js";
import { downloads } from "./download.js";
import { hundred } from "./hundred.js";

function chartDownloads(section, name, rows) {
  return downloads(name, () => ({
    title: $("h2", section).textContent,
    note: all("[data-source]", section).map((each) => each.textContent).join(" "),
    charts: all("[data-drawn]", section),
    rows: rows().map((row, k) => [...row, k ? "default" : "assumptions"]),
  }));
}

/** `moved` is called after the time or the followed square changes. */
export function explainer(grid, { position, headlines }, view, { moved, watch }) {
  const blocks = hundred({ ...grid, ...grid.positions[position] }, view, { changed() { show(); moved(); }, watch });

  function show() {
    const headline = headlines[grid.days.indexOf(view.day)];
    for (const each of all("[data-say]")) each.textContent = headline[each.dataset.say];
    blocks.show(headline.time);
  }

  const rowsOfDay = () => JSON.parse($("#survival [data-rows]").dataset.rows).filter(([, day], k) => !k || day === view.day);
  $("#answer").append(chartDownloads($("#answer"), "blocks", rowsOfDay));
  for (const slot of all("[data-chart]")) slot.append(chartDownloads(slot.closest("section"), slot.dataset.chart, () => JSON.parse(slot.dataset.rows)));
  return { show, stop: blocks.stop };
}
