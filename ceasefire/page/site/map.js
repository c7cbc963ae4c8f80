// The map of Ukraine (drawn by ceasefire/page/replay/map.py), with marks for simulated events.

import { $, json, shape } from "./dom.js";

const { figure, positions, sectors } = await json("data/front.json");

export const sectorLabel = (name) => sectors.find((sector) => sector.name === name).label;

/** Draw the map into a <figure> that has an id. Return a function that shows marks: `{place, colour, size, ring, text}`. */
export function map(holder) {
  holder.innerHTML = figure.replace(/(id="|#)map-/g, `$1${holder.id}-`); // our own markup, with no visitor's text
  const svg = $("svg", holder);
  const description = svg.ariaLabel;
  let shown;
  return (marks) => {
    if (shown === JSON.stringify(marks)) return;
    shown = JSON.stringify(marks);
    $(".map-marks", svg).replaceChildren(...marks.flatMap(({ place, colour, size, ring }) => {
      const [x, cy] = positions[place];
      const at = { cx: colour === "ua" ? x - 14 : x, cy, color: `var(--${colour})` };
      return [shape("circle", { ...at, r: size }), ...(ring ? [shape("circle", { ...at, r: size + 12, class: "map-ring" })] : [])];
    }));
    for (const label of svg.querySelectorAll("[data-sector]")) label.classList.toggle("map-active", marks.some(({ place }) => place === label.dataset.sector));
    svg.ariaLabel = description + marks.map(({ text }) => `${text}.`).join(" ");
  };
}
