// Tools for analysts: a form with every setting, a framework editor, downloads and briefings.

import { USUAL, one } from "./address.js";
import { plainFramework, plainSetting } from "./assumptions.js";
import { $, api, files, json, knownSettings, make, save, waiting } from "./dom.js";
import { checkFields, field, frameworkFields, labelled, search } from "./settings.js";

const quoted = (text) => (/^[\w./:=,+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);
const button = (textContent, onclick) => make("button", { type: "button", textContent, onclick });
const row = (...inside) => make("div", { className: "row" }, ...inside);

export function analysts({ watch, ask, place }) {
  let known, run;
  let mine = one({}); // the settings in the form
  let numbers = { seed: "1", replication: "0" }; // its seed and replication
  let isEdited = false; // whether the visitor has typed in the framework editor
  const drawn = {};
  const asked = (choice) => ({ ...one(choice), seed: run.seed, replication: run.replication });
  const calibrated = (choice) => one({ ...choice, fixed_parameters: false }); // estimates are never at fixed parameters
  const part = (name) => $(`[data-part="${name}"]`);

  const busy = (name, work, word) => waiting($("[role=status]", part(name)), work, word);

  /** Return the settings, seed and replication in the form, or throw an error if one of its fields is invalid. */
  function formValues() {
    checkFields($("#form"));
    return { ...one(mine), ...numbers };
  }

  function flags(choice) {
    const file = choice.text ? `${/^name = "([^"]+)"/m.exec(choice.text)?.[1] ?? "my-framework"}.toml` : plainFramework(choice.framework);
    const words = ["--framework", file, ...(choice.scenario === USUAL.scenario ? [] : ["--scenario", choice.scenario])];
    return [...words, ...Object.entries(choice.settings).flatMap((pair) => ["--set", plainSetting(pair).join("=")])].map(quoted).join(" ");
  }
  function commands() {
    $("#command").textContent = `ceasefire run ${flags(mine)} --seed ${numbers.seed} --replication ${numbers.replication}${mine.fixed_parameters ? " --fixed-parameters" : ""}\n`
      + `ceasefire compare ${flags(mine).replace("--framework ", "")}`;
  }
  /** The field of the seed or the replication. They stay text, as JavaScript rounds large integers. */
  function digitsField(name, usual) {
    const input = make("input", { value: numbers[name], inputMode: "numeric" });
    input.onchange = () => {
      input.value = input.value.trim() || usual;
      input.setCustomValidity(/^\d+$/.test(input.value) ? "" : `“${input.value}” is not a whole number. Type only digits.`);
      if (!input.reportValidity()) return;
      numbers[name] = input.value;
      commands();
    };
    return input;
  }
  function settings() {
    const [box, fields] = search(known, "Search settings", (spec) => field(spec, mine, { changed: commands }), (spec) => spec.main || spec.key in mine.settings);
    fields.id = "fields";
    $("#form").replaceChildren(
      make("div", { className: "fields" }, ...frameworkFields(known, mine, settings), labelled("Seed", digitsField("seed", "1")), labelled("Replication", digitsField("replication", "0"))),
      box, fields,
      row(
        button("Run this cease-fire", () => busy("settings", () => watch(formValues()))),
        button("How often does it last?", () => busy("settings", () => ask(calibrated(formValues())))),
        button("Default settings", () => { mine = one({}); settings(); })),
      make("p", { textContent: "The same on the command line:" }), make("pre", { id: "command", tabIndex: 0 }));
    commands();
    if (drawn.framework && !isEdited) fill("framework");
  }

  async function framework() {
    const start = mine.text || (await api("framework", { framework: mine.framework })).text;
    if (isEdited) return;
    const found = make("div", { ariaLive: "polite" });
    const editor = make("textarea", { value: start, rows: 18, spellcheck: false, ariaLabel: "Text of the framework (TOML)" });
    let last = 0;
    const check = async () => {
      const { faults, clauses } = await api("check", { text: editor.value });
      use.disabled = faults.length > 0;
      found.replaceChildren(make("ul", { className: faults.length ? "error" : "" }, ...(faults.length ? faults : clauses).map((textContent) => make("li", { textContent }))));
    };
    editor.oninput = () => { isEdited = true; clearTimeout(last); last = setTimeout(() => busy("framework", check, "Checking"), 400); };
    const use = button("Use it in the form", () => { mine.text = editor.value; settings(); tools.show("settings"); });
    part("framework").lastChild.replaceChildren(editor, row(use, button("Download (TOML)", () => save("my-framework.toml", editor.value))), found);
    await check();
  }

  function briefing() {
    const links = Object.entries(known.frameworks).map(([name, textContent]) => make("li", {}, "documents" in document.documentElement.dataset
      ? make("a", { href: `briefing/${name}.html`, target: "_blank", textContent }) : `${textContent}: ceasefire brief ${name}`));
    part("briefing").lastChild.replaceChildren(make("p", { textContent: "Who responds, what counts as a breach, what forces may do, what it costs, and whether it could become war:" }),
      make("ul", {}, ...links),
      make("p", { textContent: "For a framework of your own:" }), make("pre", { tabIndex: 0, textContent: "ceasefire brief FILE.toml" }));
  }
  function downloads() {
    const name = () => `ceasefire-${run.seed}-${run.replication}`;
    const log = () => busy("downloads", async () => { save(`${name()}.jsonl`, await api("log", asked(run))); });
    const data = (file) => busy("downloads", async () => { save(`${file}.json`, JSON.stringify(await json(`data/${file}.json`))); }, "Loading");
    part("downloads").lastChild.replaceChildren(
      row(run && !files ? button("Event log of the replay (JSON Lines)", log) : "", run ? button("Its replay (JSON)", () => save(`${name()}.json`, JSON.stringify(run))) : "",
        ...["answers", "settings"].map((each) => button(`All ${each} (JSON)`, () => data(each)))),
      make("p", { textContent: "Tables, figures and workbooks come from the command line:" }),
      make("pre", { tabIndex: 0, textContent: "ceasefire sweep reliability\nceasefire effects results/FOLDER\nceasefire report results/FOLDER\nceasefire --help" }),
      make("p", { textContent: "To inspect any agent at any hour, add your own panel to the Mesa dashboard:" }),
      make("pre", { tabIndex: 0, textContent: "ceasefire app --panel FILE.py:NAME" }));
  }

  const parts = { settings, framework, briefing, downloads };
  async function fill(name) {
    await busy(name, async () => {
      known = await knownSettings();
      await parts[name]();
    }, "Loading");
  }
  for (const name of Object.keys(parts)) {
    part(name).append(make("p", { role: "status" }), make("div", { id: name === "settings" ? "form" : "" }));
    part(name).addEventListener("toggle", () => {
      if (!$("#analysts").hidden) place(part(name).open ? name : $("#analysts [open]")?.dataset.part ?? "");
      if (!part(name).open) return;
      if (!drawn[name] || name === "downloads") drawn[name] = fill(name);
    });
  }
  const tools = {
    /** Fill the form with the settings of the replay, also if none was `found` for them. */
    follow(view, found) {
      run = found;
      mine = one({ ...view, version: null, fixed_parameters: view.fixed_parameters || view.version !== null, settings: { ...found?.fitted, ...view.settings } });
      numbers = { seed: view.seed, replication: view.replication };
      if (drawn.settings) fill("settings");
    },
    /** Open one of the tools. */
    show(name) {
      part(name).open = true;
      $("summary", part(name)).focus();
    },
  };
  return tools;
}
