// Show an answer of the library, as ceasefire/page/answer.py sends it. "Ask" and the results folders share this.

import { files, make, save, table } from "./dom.js";
import { png } from "./download.js";

/** `memo()` fetches the Word file in Base64, and `failed(error)` says why it could not. */
function downloads({ chart, numbers, csv, code }, { memo, failed }) {
  const button = (textContent, onclick, className = "") => make("button", { textContent, onclick, className });
  async function saveMemo({ target }) {
    target.textContent = "Writing the memo …";
    try {
      save("ceasefire-memo.docx", Uint8Array.from(atob(await memo()), (letter) => letter.charCodeAt(0)));
    } catch (error) {
      failed(error);
    }
    target.textContent = "Memo (Word)";
  }
  return make("p", { className: "row" }, make("span", {}, "Download:"),
    files || !chart ? "" : button("Memo (Word)", saveMemo, "main memo"),
    button("This answer (CSV)", () => save("answer.csv", numbers)),
    button("Tidy data (CSV)", () => save("ceasefire-table.csv", csv)),
    chart ? button("Chart (PNG)", async () => save("ceasefire-chart.png", await png(chart))) : "",
    chart ? button("Chart (SVG)", () => save("ceasefire-chart.svg", chart)) : "",
    button("Python code", () => save("ceasefire_question.py", code)));
}

/** Return the elements of an answer. A provisional one has no `csv`, and so gets no downloads. */
export function answerView(answer, actions) {
  const { question, lead, settings, heads, rows, effects, notes, untitled, title, csv } = answer;
  return [
    make("div", { className: "words-and-chart" },
      make("div", {},
        make("h3", { className: "finding" }, question), make("p", { className: "lead" }, lead),
        settings.length ? make("ul", {}, ...settings.map((each) => make("li", {}, each))) : "",
        csv ? downloads(answer, actions) : ""),
      untitled ? make("div", { className: "chart", tabIndex: 0 }, make("img", { src: `data:image/svg+xml,${encodeURIComponent(untitled)}`, alt: title })) : ""),
    ...[[heads, ...rows], effects].filter((each) => each.length > 1).map(([first, ...rest]) => table(first, rest)),
    make("p", { className: "note" }, notes.join(" ")),
  ];
}
