// The visitor's results folders. The address holds the `folder` and the quantity that it is asked `about`.

import { answerView } from "./answer.js";
import { $, api, link, make, waiting } from "./dom.js";
import { labelled, select } from "./settings.js";

const NO_FOLDER = "There is no results folder yet. The command “ceasefire sweep reliability” makes one; “ceasefire app --results DIR” looks elsewhere.";
const dateOf = (time) => new Date(time).toLocaleString("en-GB", { dateStyle: "medium", timeStyle: "short" });

export function folders(view, { remember, watch }) {
  const [list, quantity, shown, said] = ["folder", "folder-quantity", "folder-answer", "folder-status"].map((id) => $(`#${id}`));
  let [turn, pending] = [0, Promise.resolve()];
  let dates = {};

  /** Send one request at a time, skipping outdated ones: the server limits each visitor's pending requests. */
  function request(name, data, isCurrent = () => true) {
    pending = pending.catch(() => {}).then(() => isCurrent() && api(name, data));
    return pending;
  }

  /** Name the folders by their questions. The server must read each one, so this follows the answer. */
  async function nameFolders(isCurrent) {
    for (const option of [...list.options].filter((each) => !each.dataset.named)) {
      const question = await request("stored-question", { folder: option.value }, () => isCurrent() && view.at === "folders");
      if (question === false) return;
      option.text = `${dateOf(dates[option.value])} · ${question || "Unfinished or damaged"} (${option.value})`;
      option.dataset.named = "yes";
    }
  }

  function watching(folder, cases) {
    const choice = select(cases.map(({ label }, k) => [k, label]), cases.findIndex((each) => each.preselected), () => {});
    const outcome = make("p", { role: "status" });
    const replay = (ending) => waiting(outcome, async () => {
      const { point, changed } = cases[choice.value];
      const run = await request("stored-run", { folder, point, changed, ending });
      return run.words ?? watch(run);
    });
    return make("div", { id: "folder-runs" }, labelled("Case to watch", choice),
      make("p", { className: "row" }, "Watch", link("a run", () => replay("")), "or", link("one that ends early", () => replay("lost"))), outcome);
  }

  function showFolder(asked, found) {
    const topics = Object.entries(found.quantities).map(([label, names]) => make("optgroup", { label }, ...Object.entries(names).map(([name, text]) => new Option(text, name))));
    quantity.replaceChildren(quantity.options[0], ...topics);
    quantity.value = asked.about;
    const memo = async () => (await request("stored", { ...asked, memo: true })).memo;
    const failed = ({ message }) => Object.assign(said, { className: "error", textContent: message });
    shown.replaceChildren(...(found.question ? answerView(found, { memo, failed }) : []),
      found.cases.length ? watching(asked.folder, found.cases) : "",
      found.report ? make("p", {}, make("a", { href: `results/${encodeURIComponent(asked.folder)}/report/report.html`, target: "_blank" }, "Open the folder’s report")) : "");
  }

  /** Show the folder of the view or, if it names none, the newest. `relists` reads the list again. */
  async function show(relists) {
    const mine = ++turn;
    const isCurrent = () => mine === turn;
    const status = make("span"); // an outdated request must not write into the page
    Object.assign(said, { className: "" }).replaceChildren(status);
    shown.replaceChildren();
    await waiting(status, async () => {
      if (relists) {
        const listed = await request("folder-list");
        dates = Object.fromEntries(listed);
        list.replaceChildren(...listed.map(([name, date]) => new Option(`${dateOf(date)} · ${name}`, name)));
        $("#folder-choice").hidden = !listed.length;
        if (!listed.length) return NO_FOLDER;
        view.folder ||= listed[0][0];
        remember("replace");
      }
      list.value = view.folder;
      const asked = { folder: view.folder, about: view.about ?? "" };
      const found = await request("stored", asked, isCurrent);
      if (isCurrent()) showFolder(asked, found);
      if (found.refusal) throw new Error(found.refusal);
      return "";
    }, "Reading");
    nameFolders(isCurrent).catch(() => {}); // the folders keep their names
  }

  function choose(change) {
    Object.assign(view, change);
    remember("push", "folders");
    show(false);
  }
  list.onchange = () => {
    quantity.replaceChildren(quantity.options[0]); // another folder may have other quantities
    choose({ folder: list.value, about: "" });
  };
  quantity.onchange = () => choose({ about: quantity.value });
  return { show: () => show(true) };
}
