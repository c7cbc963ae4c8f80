// The visitor's results folders. The address holds the `folder` and the quantity that it is asked `about`.

import { answerView } from "./answer.js";
import { $, Refusal, api, files, link, make, waiting } from "./dom.js";
import { labelled, select } from "./settings.js";

const NO_FOLDER = "There is no results folder yet. The command `ceasefire sweep reliability` makes one; `ceasefire app --results DIR` looks elsewhere.";
const CHANGED = "This folder has changed since you opened it, so it was read again. Earlier downloads may have other numbers.";
const dateOf = (time) => new Date(time).toLocaleString("en-GB", { dateStyle: "medium", timeStyle: "short" });

export function folders(view, { remember, watch }) {
  const [list, quantity, shown, said] = ["folder", "folder-quantity", "folder-answer", "folder-status"].map((id) => $(`#${id}`));
  let [turn, pending] = [0, Promise.resolve()];
  let opened = null; // the folder on the screen, and the state in which it was read
  const questions = new Map(); // of the folders that could be opened
  const label = (folder, date, words = questions.get(folder)) => `${dateOf(date)} · ${words ? `${words} (${folder})` : folder}`;

  /** Send one request at a time, skipping outdated ones: the server limits each visitor's pending requests. */
  function request(name, data, isCurrent = () => true) {
    pending = pending.catch(() => {}).then(() => isCurrent() && api(name, data));
    return pending.catch((error) => { throw files ? error : new Error(error.message); }); // a folder can change, so no refusal is final
  }

  /** Return the reply to a request about a folder as it was opened. If it has changed since, read it again and return nothing. */
  async function askAbout(mine, name, data) {
    const reply = await request(name, { ...data, folder: mine.folder });
    if (reply.state === mine.state) return reply;
    if (mine === opened) {
      questions.delete(mine.folder);
      show(CHANGED);
      scrollTo(0, 0);
    }
    return undefined;
  }
  /** Return whether a folder is as it was opened. If the server does not answer, the screen can still be downloaded. */
  const isUnchanged = (mine) => askAbout(mine, "folder-state").then(Boolean, () => true);

  /** Add to each of the `listed` folders its question, or why it has none. The server must read each one, so this follows the answer. */
  async function nameFolders(listed, isCurrent) {
    for (const [k, [folder, date]] of listed.entries()) {
      if (questions.has(folder)) continue;
      const found = await request("stored-question", { folder }, () => isCurrent() && view.at === "folders");
      if (!found || !isCurrent()) return;
      if (found.question) questions.set(folder, found.question);
      list.options[k].text = label(folder, date, found.question ?? found.obstacle);
      list.options[k].dataset.named = "yes";
    }
  }

  function watching(mine, cases) {
    const choice = select(cases.map(({ label }, k) => [k, label]), cases.findIndex((each) => each.preselected), () => {});
    const outcome = make("p", { role: "status" });
    const replay = (ending) => waiting(outcome, async () => {
      const { point, changed } = cases[choice.value];
      const run = await askAbout(mine, "stored-run", { point, changed, ending });
      return run && (run.words ?? watch(run));
    });
    return make("div", { id: "folder-runs" }, labelled("Case to watch", choice),
      make("p", { className: "row" }, "Watch", link("a run", () => replay("")), "or", link("one that ends early", () => replay("lost"))), outcome);
  }

  function showFolder(asked, found) {
    const topics = Object.entries(found.quantities).map(([label, names]) => make("optgroup", { label }, ...Object.entries(names).map(([name, text]) => new Option(text, name))));
    quantity.replaceChildren(quantity.options[0], ...topics);
    quantity.value = asked.about;
    const mine = opened = { folder: asked.folder, state: found.state };
    const memo = async () => (await askAbout(mine, "stored", { ...asked, memo: true }))?.memo;
    shown.replaceChildren(...(found.question ? answerView(found, memo, () => isUnchanged(mine)) : []),
      found.cases.length ? watching(mine, found.cases) : "",
      found.report ? make("p", {}, make("a", { href: `results/${encodeURIComponent(asked.folder)}/report/report.html`, target: "_blank", onclick: () => isUnchanged(mine) }, "Open the folder’s report")) : "");
  }

  /** List the folders as they are now, and show that of the view or, if it names none, the newest, below a `notice`. */
  async function show(notice = "") {
    const mine = ++turn;
    opened = null;
    $("#folder-notice").textContent = notice;
    const isCurrent = () => mine === turn;
    let listed = [];
    shown.replaceChildren();
    await waiting(said, async () => {
      listed = await request("folder-list", {}, isCurrent);
      if (!isCurrent()) return "";
      $("#folder-choice").hidden = !listed.length;
      if (!listed.length && !view.folder) return NO_FOLDER;
      view.folder ||= listed[0][0];
      remember("replace");
      list.replaceChildren(...listed.map(([name, date]) => new Option(label(name, date), name)));
      if (!listed.some(([name]) => name === view.folder)) list.append(new Option(view.folder));
      list.value = view.folder;
      const asked = { folder: view.folder, about: view.about };
      const found = await request("stored", asked, isCurrent);
      if (isCurrent()) showFolder(asked, found);
      if (found.refusal) throw new Refusal(found.refusal);
      return "";
    }, "Reading", () => show());
    if (isCurrent()) nameFolders(listed, isCurrent).catch(() => {}); // the folders keep their names
  }

  function choose(change) {
    Object.assign(view, change);
    remember("push", "folders");
    show();
  }
  list.onchange = () => {
    quantity.replaceChildren(quantity.options[0]); // another folder may have other quantities
    choose({ folder: list.value, about: "" });
  };
  quantity.onchange = () => choose({ about: quantity.value });
  addEventListener("focus", () => { if (opened && view.at === "folders") isUnchanged(opened); }); // such as back from a terminal
  return {
    show() {
      questions.clear();
      show();
    },
  };
}
