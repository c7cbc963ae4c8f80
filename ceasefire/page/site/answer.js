// Show an answer of the library, as ceasefire/page/answer.py sends it. "Ask" and the results folders share this.

import { failure, files, make, save, table } from "./dom.js";
import { png } from "./download.js";

/** `memo()` fetches the Word file in Base64, or nothing if the answer is outdated. For the other files, `isCurrent()` tells. */
function downloads({ chart, numbers, csv, code }, memo, isCurrent) {
  const said = make("span", { role: "status" });
  async function download(name, content) {
    if (await isCurrent()) save(name, content);
  }
  const button = (textContent, onclick, className = "") => make("button", { textContent, onclick, className });
  async function saveMemo({ target }) {
    target.textContent = "Writing the memo …";
    said.replaceChildren();
    try {
      const file = await memo();
      if (file) save("ceasefire-memo.docx", Uint8Array.from(atob(file), (letter) => letter.charCodeAt(0)));
    } catch (error) {
      said.replaceChildren(failure(error, () => target.click(), "The memo could not be written. "));
    }
    target.textContent = "Memo (Word)";
  }
  return make("p", { className: "row" }, make("span", {}, "Download:"),
    files || !chart ? "" : button("Memo (Word)", saveMemo, "main memo"),
    button("This answer (CSV)", () => download("answer.csv", numbers)),
    button("Tidy data (CSV)", () => download("ceasefire-table.csv", csv)),
    chart ? button("Chart (PNG)", async () => download("ceasefire-chart.png", await png(chart))) : "",
    chart ? button("Chart (SVG)", () => download("ceasefire-chart.svg", chart)) : "",
    button("Python code", () => download("ceasefire_question.py", code)),
    said);
}

function partView({ label, lines }) {
  return make("div", { className: "part" }, make("b", {}, label), make("div", {}, ...lines.map((line) => make("p", {}, line))));
}

function adviceView({ words, command }) {
  const pieces = command.split(/( )/).map((piece) => (piece === " " ? piece : make("span", {}, piece)));
  return make("div", { className: "advice" }, make("p", {}, words), make("pre", {}, make("code", {}, ...pieces)));
}

/** Return an answer in its box. */
export function exhibitView({ question, above, tables, below }) {
  return make("div", { className: "exhibit" },
    make("h3", { className: "finding" }, question),
    make("div", { className: "lead" }, ...above.map(partView)),
    ...tables.map(([heads, ...rows]) => table(heads, rows)),
    make("div", { className: "below" }, ...below.map(partView)));
}

/** Return the elements of an answer. A provisional one has no `csv`, and so gets no downloads. */
export function answerView(answer, memo, isCurrent = () => true) {
  const { advice, untitled, title, csv } = answer;
  return [
    exhibitView(answer),
    ...advice.map(adviceView),
    csv ? downloads(answer, memo, isCurrent) : "",
    untitled ? make("div", { className: "chart", tabIndex: 0 }, make("img", { src: `data:image/svg+xml,${encodeURIComponent(untitled)}`, alt: title })) : "",
  ];
}
