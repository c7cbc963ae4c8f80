// The light or dark theme: the visitor's choice, or else the system's.

import { $, optional } from "./dom.js";

export function theme() {
  const dark = matchMedia("(prefers-color-scheme: dark)");
  let chosen = optional(() => localStorage.getItem("theme"));
  const isDark = () => (["light", "dark"].includes(chosen) ? chosen === "dark" : dark.matches);
  function colours() {
    document.documentElement.dataset.theme = isDark() ? "dark" : "light";
    $("#theme").textContent = isDark() ? "Light" : "Dark";
  }
  $("#theme").onclick = () => { chosen = isDark() ? "light" : "dark"; optional(() => localStorage.setItem("theme", chosen)); colours(); };
  dark.addEventListener("change", colours);
  colours();
}
