// The replay section: which cease-fire is shown, why it ended, and its reruns.

import { OPENING, isUsual, one } from "./address.js";
import { $, api, files, json, link, make } from "./dom.js";
import { stage } from "./stage.js";

const [data, front, stories] = await Promise.all(["answers", "front", "runs"].map((name) => json(`data/${name}.json`)));

export function replay(view, { remember, follow }) {
  const usual = () => isUsual(view);
  const asked = (more) => ({ ...one(view), seed: view.seed, replication: view.replication, ...more });
  let run = null;
  const player = stage(front, {
    moved(hour) { view.hour = hour; remember("replace", "stage"); },
    ended(over) { if (over && run && run.ending !== "survived" && !$("#why").dataset.open) why(); },
  });

  /** The name of the file in which a cease-fire is stored, if it is. */
  function stored(choice) {
    const story = isUsual({ ...choice, settings: {} }) && stories.find((each) => each.run === `${choice.seed}-${choice.replication}`);
    if (!story) return undefined;
    const [key] = Object.entries(story.reruns).find(([, settings]) => JSON.stringify(settings) === JSON.stringify(choice.settings)) ?? [];
    return isUsual(choice) ? story.run : key && `${story.run}-${key}`;
  }

  let opened = 0;
  async function open(way, hour = null) {
    const turn = ++opened;
    run = null;
    view.hour = hour;
    if (way) remember(way, "stage");
    try {
      const found = await (stored(view) ? json(`data/run-${stored(view)}.json`) : api("run", asked()));
      if (turn !== opened) return;
      $("#why").dataset.open = "";
      $("#why").replaceChildren();
      $("#saves").replaceChildren();
      player.open(found, hour ?? undefined);
      run = found;
      if (hour > run.end) view.hour = run.end;
      which();
      if (run.ending !== "survived") {
        if (hour != null && hour >= run.end) why();
        else $("#why").replaceChildren(link(`Why does it ${ENDS[run.ending][1]}?`, why));
      }
      follow(run);
    } catch (error) {
      if (turn !== opened) return;
      if (!$("#log li") && stored(view) !== stories[0].run) { // a link that cannot be rebuilt here still gets a player
        Object.assign(view, one({}), OPENING);
        await open();
        error.message = `The cease-fire of this link cannot be shown; this is another one. ${error.message}`;
      }
      $("#which").replaceChildren(make("span", { className: "error", textContent: error.message }));
    }
  }

  function watch(choice) {
    Object.assign(view, one(choice), { seed: choice.seed ?? "1", replication: choice.replication });
    $("#stage").scrollIntoView();
    $("#stage").focus();
    return open("push");
  }

  const ENDS = {
    survived: ["lasts", "last"], collapse: ["collapses", "collapse"], direct_war: ["ends in direct war", "end in direct war"],
    abrogation: ["is renounced", "end"],
  };

  /** The question whose settings these are, or the settings themselves. */
  function setting() {
    const changed = Object.entries(view.settings).filter(([name]) => name !== "scenario.days");
    return changed.length ? `, with ${changed.map((pair) => pair.join(" = ")).join(", ")}` : "";
  }

  function which() {
    const model = run.parameter_set === null ? "fixed parameters" : `parameter set ${run.parameter_set}`;
    const words = run.changed ? `The same cease-fire if ${run.changed}` : `${usual() ? "With the plan" : run.title + setting()}`;
    const picked = stored(view) === stories[0].run ? " It was picked for its events; most last a year." : "";
    const back = link("Back to the plan with its usual settings", () => { Object.assign(view, one({})); open("push"); });
    $("#which").replaceChildren(`${words} (seed ${run.seed}, replication ${run.replication}, ${model}). This one ${ENDS[run.ending][0]}.${picked} `, ...(run.caveats ?? []).map((caveat) => `${caveat} `), usual() ? "" : back);
  }

  async function why() {
    const [shown, box] = [run, $("#why")];
    box.dataset.open = "yes";
    try {
      shown.why ??= await api("why", asked());
    } catch (error) {
      box.replaceChildren(error.message);
      return;
    }
    if (shown !== run) return;
    const { reason, remedy = "", chance, reruns, pair, saved: named } = run.why;
    const { lost, saved } = data.saves;
    const held = reruns.filter((each) => each.held);
    const count = held.length ? `${held.length} of ${reruns.length} single changes would have saved it.` : "See what was tried.";
    const rule = `This is one run. Of ${data.runs.toLocaleString("en")} precomputed runs of the plan, ${lost} end within a year`
      + `${named in saved ? `, and that change saves ${saved[named]} of them` : ""}.`;
    box.replaceChildren(
      make("b", { textContent: `Why did it ${ENDS[run.ending][1]}? ` }), `${reason} ${remedy} ${chance || (usual() ? rule : "")} `,
      link(count, () => $("#saves").scrollIntoView({ block: "center" })));
    const rows = [...(pair ? [pair] : []), ...held, ...reruns.filter((each) => !each.held)].map((each) => {
      const item = make("li", { className: each.held ? "held" : "lost" }, `${each.held ? "Yes" : "No"}, if ${each.words}. ${each.fate} `);
      const kept = Object.entries(view.settings).filter(([key]) => !each.framework || !key.startsWith("framework."));
      const settings = { ...Object.fromEntries(kept), ...each.settings };
      const other = each.framework ? { framework: each.framework, text: "", settings } : { settings };
      if (!files || stored({ ...view, ...other })) {
        item.append(link("Watch it", () => { watch({ ...view, ...other }).then(() => run && player.play(true)); }, { ariaLabel: `Watch it if ${each.words}` }));
      }
      if (usual() && each.key in saved) item.append(make("small", { textContent: ` Saves ${saved[each.key]} of ${lost}.` }));
      return item;
    });
    $("#saves").replaceChildren(
      make("h3", { textContent: "Would this cease-fire have lasted?" }), make("ul", {}, ...rows),
      make("small", { textContent: "The same cease-fire is run again with the same parameters and random numbers, with one thing changed at a time, and with two where one is not enough. "
        + (usual() ? `The counts are over the ${lost} of ${data.runs.toLocaleString("en")} precomputed runs of the plan that end within a year. `
          + `Luck alone can save one, since all that follows a change differs: a change too small to matter saves ${saved.trifle} of ${lost}.`
          : "Luck alone can save it, since all that follows a change differs.") }));
  }

  async function another(ending) {
    try {
      const number = Number(view.replication);
      const ready = stories.map((each) => ({ ...each, number: Number(each.run.split("-")[1]) }))
        .filter((each) => !ending || each.ending !== "survived").sort((a, b) => a.number - b.number);
      const next = files ? { replication: String((ready.find((each) => each.number > number) ?? ready[0]).number) } : await api("next", asked({ ending }));
      if (!next.replication) throw new Error("None of the next 2,000 cease-fires ends early.");
      if (files) Object.assign(view, one({}), OPENING); // changed settings are stored for the first cease-fire alone
      view.replication = next.replication;
      await open("push");
      if (run) player.play(true);
    } catch (error) {
      $("#which").replaceChildren(make("span", { className: "error", textContent: error.message }));
    }
  }
  $("#another").onclick = () => another("");
  $("#collapses").onclick = () => another("lost");
  return {
    show: () => open("", view.hour),
    watch,
    assume() {},
    async complete() { if (run && run.ending !== "survived") run.why ??= await api("why", asked()); },
  };
}
