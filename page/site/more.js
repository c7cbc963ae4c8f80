// "More": send a visitor's own question to the server piece by piece, and show the library's answer.

import { one } from "./address.js";
import { shownAnswer } from "./ask.js";
import { $, api, files, json, latest, make, save, table } from "./dom.js";
import { FIRST_TARGET, drawForm } from "./more_form.js";
import { checkFields } from "./settings.js";

const same = (a, b) => JSON.stringify(a) === JSON.stringify(b);
const count = (number) => number.toLocaleString("en");
const status = (textContent, className = "") => Object.assign($("#more-status"), { textContent, className });

export function more(view, { remember }) {
  let known;
  let turn = 0; // counts the questions, so that an older one can tell that it is outdated
  let pending = Promise.resolve();
  const own = () => view.own ?? one(shownAnswer(view).asked);

  /** Repeat a request until it is answered; return nothing if a newer question comes first. */
  async function answered(request, isCurrent, progress = () => {}) {
    while (isCurrent()) {
      // One request at a time: the server limits each visitor's pending requests.
      pending = pending.catch(() => {}).then(() => isCurrent() && api("ask", request));
      const { answer, done, of } = await pending;
      if (isCurrent() && answer) return answer;
      if (isCurrent()) progress(done, of);
    }
    return undefined;
  }

  function stop(message) {
    turn++;
    if (document.activeElement === $("#stop")) $("#simulate").focus();
    $("#stop").hidden = true;
    status(message);
  }

  async function simulate() {
    stop("Simulating …");
    const mine = turn;
    const isCurrent = () => mine === turn;
    const request = structuredClone({ ...one(own()), target: view.target });
    $("#stop").hidden = false;
    $("#more-answer").className = "outdated";
    try {
      if (latest.ask?.question !== JSON.stringify(request)) {
        const provisional = await answered({ ...request, provisional: true }, isCurrent);
        if (!provisional) return;
        showAnswer(provisional);
        $("#simulate").scrollIntoView();
      }
      const answer = await answered(request, isCurrent, (done, of) => status(`Simulating the final answer: ${Math.floor(100 * done / of)}% done …`));
      if (!answer) return;
      showAnswer(answer, request);
      stop(`This is the final answer, simulated on request with ${count(answer.runs)} runs for each case.`);
    } catch (error) {
      if (!isCurrent()) return;
      stop("");
      $("#more-answer").replaceChildren();
      status(error.message, "error");
    }
  }

  /** Show an answer. A final one comes with its `request`, and has a chart and downloads. */
  function showAnswer({ runs, question, lead, settings, heads, rows, notes, chart, title, csv, code }, request) {
    const button = (textContent, onclick, className = "") => make("button", { textContent, onclick, className });
    async function memo({ target }) {
      target.textContent = "Writing the memo …";
      try {
        const content = atob(await answered({ ...request, memo: true }, () => true));
        save("ceasefire-memo.docx", Uint8Array.from(content, (letter) => letter.charCodeAt(0)));
      } catch (error) {
        status(error.message, "error");
      }
      target.textContent = "Memo (Word)";
    }
    const final = () => [
      make("p", { className: "row" }, "Download:", files ? "" : button("Memo (Word)", memo, "main"), button("Table (CSV)", () => save("ceasefire-table.csv", csv)),
        button("Chart (SVG)", () => save("ceasefire-chart.svg", chart)), button("Python code", () => save("ceasefire_question.py", code))),
      make("div", { className: "chart", tabIndex: 0 }, make("img", { src: `data:image/svg+xml,${encodeURIComponent(chart)}`, alt: title }))];
    $("#more-answer").className = "";
    $("#more-answer").replaceChildren(
      request ? "" : make("p", { className: "caveat" }, make("b", {}, "Provisional."), ` This rests on only ${runs} runs for each case, so do not quote it. The final answer has a chart and a memo.`),
      make("h4", { className: "finding" }, question), make("p", { id: "more-lead" }, lead),
      settings.length ? make("ul", {}, ...settings.map((each) => make("li", {}, each))) : "",
      ...(request ? final() : []), table(heads, rows), make("p", { className: "note" }, notes.join(" ")));
  }

  function outdate() {
    if (view.q === "own") view.q = "plan";
    $("#more-answer").className = "outdated";
    stop($("#more-answer").childNodes.length ? "The answer below is that of your previous question." : "");
  }

  async function draw() {
    if (files || !$("#more").open) return;
    try {
      known ??= await json("data/settings.json");
    } catch (error) {
      status(error.message, "error");
      return;
    }
    const edited = own();
    drawForm(known, edited, view.target, () => {
      view.own = edited;
      outdate();
      remember("replace", "ask");
    });
  }

  $("#more").ontoggle = draw;
  $("#open-more").onclick = async () => {
    $("#more").open = true;
    await draw();
    $("#more").scrollIntoView();
    $("#more summary").focus();
  };
  $("#more-kind").onchange = ({ target }) => {
    view.target = target.value === "target" ? { ...FIRST_TARGET } : null;
    outdate();
    draw();
    remember("replace", "ask");
  };
  $("#stop").onclick = () => stop("Stopped. Press Simulate to go on.");
  $("#more-form").onsubmit = (event) => {
    event.preventDefault();
    try {
      checkFields($("#more-form"));
    } catch (error) {
      stop("");
      status(error.message, "error");
      return;
    }
    Object.assign(view, { own: own(), q: "own" });
    remember("replace", "ask");
    simulate();
  };

  return {
    /** Show the question of the view, and simulate it if it has been asked. */
    async show() {
      if (view.own || view.target) $("#more").open = true;
      await draw();
      if (view.q !== "own") return outdate();
      $("#more").scrollIntoView();
      return simulate();
    },
    /** Carry a change of the controls into the form. `before` is what they stood for until now. */
    follow(before) {
      const [old, now] = [one(before), one(shownAnswer(view).asked)];
      if (view.own) {
        if (old.framework !== now.framework) Object.assign(view.own, { framework: now.framework, text: "" });
        if (old.scenario !== now.scenario) view.own.scenario = now.scenario;
        for (const key of Object.keys({ ...old.settings, ...now.settings })) {
          if (!(key in now.settings)) delete view.own.settings[key];
          else if (!same(old.settings[key], now.settings[key])) view.own.settings[key] = now.settings[key];
        }
      }
      outdate();
      draw();
    },
  };
}
