// The replay section: which cease-fire is shown, why it ended, and its reruns.

import { OPENING, isUsual, one } from "./address.js";
import { PRESETS, assumptionsText, isSpecial, storedAnswer } from "./assumptions.js";
import { $, Refusal, api, failure, files, json, link, make } from "./dom.js";
import { downloads } from "./download.js";
import { stage } from "./stage.js";

const [data, stories] = await Promise.all(["answers", "runs"].map((name) => json(`data/${name}.json`)));
/** Each early ending as a verb in the present, the infinitive and the perfect. */
const ENDS = {
  collapse: ["collapses", "collapse", "collapsed"],
  direct_war: ["ends in direct war", "end in direct war", "ended in direct war"],
  abrogation: ["is renounced", "end", "been renounced"],
};

export function replay(view, { remember, follow }) {
  let assumed; // the assumptions that were last applied, as JSON
  const assumptions = () => storedAnswer(view).asked;
  const isAssumed = () => JSON.stringify(one(view)) === JSON.stringify(one(assumptions()));
  const usual = () => isUsual(view);
  const asked = (more) => ({ ...one(view), seed: view.seed, replication: view.replication, ...more });
  let run = null;
  const player = stage({
    moved(hour) { view.hour = hour; remember("replace", "stage"); },
    ended(over) { if (over && run && run.ending !== "survived" && !$("#why").dataset.open) why(); },
  });

  /** Return the file name of a precomputed cease-fire, or undefined if it must be simulated. */
  function stored(choice) {
    const story = isUsual({ ...choice, settings: {} }) && stories.find((each) => each.run === `${choice.seed}-${choice.replication}`);
    if (!story) return undefined;
    const [key] = Object.entries(story.reruns).find(([, settings]) => JSON.stringify(settings) === JSON.stringify(choice.settings)) ?? [];
    return isUsual(choice) ? story.run : key && `${story.run}-${key}`;
  }

  let [opened, pending] = [0, Promise.resolve()];
  async function open(way, hour = null) {
    const turn = ++opened;
    run = null;
    view.hour = hour;
    if (way) remember(way, "stage");
    try {
      // One request at a time, skipping outdated ones: the server limits each visitor's pending requests.
      if (!stored(view)) pending = pending.catch(() => {}).then(() => turn === opened && api("run", asked()));
      const found = await (stored(view) ? json(`data/run-${stored(view)}.json`) : pending);
      if (turn !== opened) return;
      $("#stage").classList.remove("failed");
      $("#why").dataset.open = "";
      $("#why").replaceChildren();
      $("#saves").replaceChildren();
      player.open(found, hour ?? undefined);
      run = found;
      if (hour > run.end) view.hour = run.end;
      which();
      if (run.ending !== "survived") {
        if (hour != null && hour >= run.end) why();
        else $("#why").replaceChildren(make("button", { className: "main", onclick: why }, `Why does it ${ENDS[run.ending][1]}?`));
      }
      follow(run);
    } catch (error) {
      if (turn !== opened) return;
      player.pause();
      $("#stage").classList.add("failed"); // hides the player, which has another cease-fire
      $("#stage-title").textContent = "This cease-fire cannot be shown";
      $("#which").replaceChildren(failure(error, () => open("", hour)));
      $("#stage-assumptions").replaceChildren(link("Watch a precomputed cease-fire instead", () => watch(OPENING)));
      follow(null);
    }
  }

  function watch(choice) {
    Object.assign(view, one(choice), { seed: choice.seed ?? "1", replication: choice.replication });
    const opening = open("push");
    $("#stage").scrollIntoView();
    $("#stage").focus();
    return opening;
  }

  /** Describe the cease-fire that is shown. */
  function which() {
    if (!run) return;
    const model = run.parameter_set === null ? "fixed parameters" : `parameter set ${run.parameter_set}`;
    const isVisitorsCase = isAssumed() && !view.own;
    const chosen = isSpecial(view) ? `This run assumes that ${PRESETS[view.q].words}.` : assumptionsText(view);
    const custom = isVisitorsCase ? "Simulated under your assumptions" : `${view.text ? `Your own framework, “${run.title}”` : run.title}${run.assumed ? `, assuming that ${run.assumed}` : ""}`;
    const rerun = isUsual({ ...view, settings: {}, fixed_parameters: false }) ? `The same cease-fire if ${run.changed}` : `The same cease-fire if ${run.changed}. ${custom}`;
    const words = run.changed ? rerun : usual() ? "With the plan" : custom;
    const whyPicked = usual() ? "It was picked to show the plan’s three tiers, and is not typical." : "Its random numbers were picked to show the three tiers of the default plan.";
    const picked = view.seed === OPENING.seed && view.replication === OPENING.replication ? whyPicked : "";
    const fate = run.ending === "survived" ? `lasts all ${run.horizon} days` : `${ENDS[run.ending][0]} on day ${Math.floor(run.end / 24)}`;
    $("#stage-title").textContent = `Hour by hour: a simulated cease-fire that ${fate}`;
    $("#which").textContent = [`${words} (seed ${run.seed}, replication ${run.replication}, ${model}).`, isVisitorsCase && !usual() ? chosen : "", picked, ...(run.caveats ?? [])].join(" ");
    $("#stage-assumptions").replaceChildren(...assumptionsNote());
  }

  /** Return the parts of a note on how far the replay follows the question in "Ask". */
  function assumptionsNote() {
    const back = (text, choice) => link(text, () => { Object.assign(view, one(choice)); open("push"); });
    if (files) return ["This replay is precomputed; your assumptions do not change it. ", usual() ? "" : back("Back to the plan", {})];
    if (!isAssumed()) return ["This replay has its own settings, not your assumptions. ", back("Use my assumptions", assumptions())];
    if (view.own) return ["This replay uses only the standard options of the six controls in Ask, and leaves out the rest of your question."];
    return ["This replay uses your assumptions."];
  }

  /** Explain why the cease-fire ended, and list its reruns. */
  async function why() {
    const [shown, box] = [run, $("#why")];
    if (!shown) return;
    box.dataset.open = "yes";
    if (box.contains(document.activeElement)) box.focus({ preventScroll: true });
    box.replaceChildren("Rerunning this cease-fire with one change at a time …");
    try {
      shown.why ??= await api("why", asked());
    } catch (error) {
      if (shown === run) box.replaceChildren(failure(error, why));
      return;
    }
    if (shown !== run) return;
    const { ending, reason, chance, reruns, pair, saved: named } = run.why;
    const { lost, saved } = data.saves;
    box.replaceChildren(make("h3", {}, `Why did it ${ENDS[run.ending][1]}?`), make("p", {}, run.ending === "collapse" ? `${ending} ${reason}` : reason));
    const held = reruns.filter((each) => each.held);
    const rows = [...(pair ? [pair] : []), ...held, ...reruns.filter((each) => !each.held)].map((each) => {
      const isSame = each.ending === run.ending && each.day === Math.floor(run.end / 24);
      const outcome = each.held ? "would have lasted" : `would ${isSame ? "still " : ""}have ${ENDS[each.ending][2]} on day ${each.day}`;
      const item = make("li", { className: each.held ? "held" : "lost" }, `If ${each.words}, `, make("b", {}, `this cease-fire ${outcome}.`), isSame ? " " : ` ${each.fate} `);
      const kept = Object.entries(view.settings).filter(([key]) => !each.framework || !key.startsWith("framework."));
      const settings = { ...Object.fromEntries(kept), ...each.settings };
      const other = each.framework ? { framework: each.framework, text: "", settings } : { settings };
      if (!files || stored({ ...view, ...other })) {
        item.append(link("Watch this rerun", () => { watch({ ...view, ...other }).then(() => run && player.play(true)); }, { ariaLabel: `Watch this rerun: if ${each.words}` }));
      }
      if (usual() && each.key in saved) item.append(make("small", {}, `Of all ${lost} simulated cease-fires that ended early, the same change would have saved ${saved[each.key] || "none"}.`));
      else if (chance && each.key === named) item.append(make("small", {}, chance));
      return item;
    });
    const found = held.length ? `It lasted with ${held.length} of the ${reruns.length} changes.` : `None of these changes was enough alone${pair ? ", but two together were" : ""}.`;
    const counted = `The ${lost} cease-fires are those of ${data.runs.toLocaleString("en")} precomputed runs of the plan that ended within a year. `
      + `As a check, we made a change too small to matter, which saved ${saved.trifle || "none"} of them.`;
    $("#saves").replaceChildren(
      make("h3", {}, "What would have saved it?"),
      make("p", {}, `We ran the same cease-fire again on the same random numbers, with one change at a time. ${found}`), make("ul", {}, ...rows),
      make("p", { className: "note" }, `A change alters later events, so it can save one cease-fire by coincidence. ${usual() ? counted : named ? "" : chance}`));
  }

  async function another(ending) {
    $("#another-status").replaceChildren();
    try {
      const number = Number(view.replication);
      const ready = stories.map((each) => ({ ...each, number: Number(each.run.split("-")[1]) }))
        .filter((each) => !ending || each.ending !== "survived").sort((a, b) => a.number - b.number);
      const next = files ? { replication: String((ready.find((each) => each.number > number) ?? ready[0]).number) } : await api("next", asked({ ending }));
      if (!next.replication) throw new Refusal("None of the next 2,000 cease-fires ends early.");
      if (files) Object.assign(view, one({}), OPENING); // changed settings are stored for the first cease-fire alone
      view.replication = next.replication;
      await open("push");
      if (run) player.play(true);
    } catch (error) {
      $("#another-status").replaceChildren(failure(error, () => another(ending)));
    }
  }
  $("#log").after(downloads("replay", () => ({
    title: $("#stage-title").textContent,
    note: `Each bar is a violation; taller bars are more severe. They are drawn up to ${$("#when").textContent.toLowerCase()} ${$("#which").textContent}`,
    charts: [$("#chart")],
    rows: [["side", "sector", "level", "from_hour", "to_hour"], ...(run?.spells ?? []).flatMap(({ side, sector, steps, to }) => (
      steps.map(([from, level], k) => [side, sector, level, from, steps[k + 1]?.[0] ?? to ?? run.end])))],
  })));
  $("#another").onclick = () => another("");
  $("#collapses").onclick = () => another("lost");
  return {
    show() {
      assumed = JSON.stringify(assumptions());
      const namesNoRun = usual() && view.hour == null && view.seed === OPENING.seed && view.replication === OPENING.replication;
      if (namesNoRun && !files) Object.assign(view, one(assumptions()));
      return open("", view.hour);
    },
    watch,
    pause: player.pause,
    describe: which,
    unsaved: () => !run && "The file has no replay of this cease-fire, because it has not been simulated.",
    assume() {
      if (files) return;
      if (assumed === JSON.stringify(assumptions())) {
        which();
        return;
      }
      assumed = JSON.stringify(assumptions());
      Object.assign(view, one(assumptions()));
      open();
    },
    async complete() { if (run && run.ending !== "survived") run.why ??= await api("why", asked()); },
  };
}
