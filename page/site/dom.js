// What all parts of the page need: elements, files, and questions to the model.

export const $ = (query, root = document) => root.querySelector(query);
export const all = (query) => [...document.querySelectorAll(query)];

export function make(name, properties = {}, ...inside) {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...inside);
  return made;
}

export const link = (textContent, onclick, more = {}) => make("button", { className: "link", type: "button", textContent, onclick, ...more });

export function save(name, text) {
  const address = URL.createObjectURL(new Blob([text]));
  make("a", { href: address, download: name }).click();
  URL.revokeObjectURL(address);
}

/** Whether the page stands on a web host, as files without the model behind it. */
export const files = "files" in document.documentElement.dataset;

async function read(answer) {
  const body = await answer.json().catch(() => ({}));
  if (!answer.ok) throw new Error(body.error ?? `${answer.status} ${answer.statusText}`);
  return body;
}
const inside = (id) => JSON.parse(document.getElementById(id)?.textContent ?? "null");
/** A file of data, from the page itself if it stands there. */
export const json = async (address) => inside(address) ?? read(await fetch(address));
/** In a downloaded page: the address of its view, and the model's answers that the view needs. */
export const sent = inside("sent");
/** The last question about the view and its answer, by kind. */
export const latest = { run: null, why: null, answer: null, ...sent?.answers };
const post = async (name, data = {}) => read(await fetch(`api/${name}`, { method: "POST", body: JSON.stringify(data) }));

let ready;
async function prepared() {
  for (;;) {
    const { ready: done, done: count, of } = await post("status");
    $("#busy").textContent = done ? "" : `The model is being compiled, once${of ? `: ${count} of ${of} functions` : ""} …`;
    if (done) return;
    await new Promise((resolve) => { setTimeout(resolve, 700); });
  }
}

/** Ask the model; waits until it is compiled. */
export async function api(name, data) {
  if (latest[name]?.question === JSON.stringify(data ?? {})) return latest[name].answer;
  if (files) throw new Error("This needs the model: run `ceasefire app` on a machine of your own.");
  ready ??= prepared().catch((error) => { ready = undefined; throw error; });
  await ready;
  const answer = await post(name, data);
  if (name in latest) latest[name] = { question: JSON.stringify(data), answer };
  return answer;
}

/** Do something that takes a moment. An element says how long it will take, then what came of it. */
export async function waiting(said, work, word = "Simulating") {
  Object.assign(said, { className: "", textContent: `${word} …` });
  let over = false;
  const follow = async () => {
    const { done, of, ahead, seconds } = over || files ? {} : await post("status").catch(() => ({}));
    if (over) return;
    if (done < of) said.textContent = `${word}: ${done} of ${of} done …`;
    else if (seconds) said.textContent = `${word}: about ${seconds} s${ahead ? `, with ${ahead} question${ahead > 1 ? "s" : ""} ahead of yours` : ""} …`;
    setTimeout(follow, 1000);
  };
  setTimeout(follow, 300);
  try {
    said.textContent = (await work()) ?? "";
  } catch (error) {
    Object.assign(said, { className: "error", textContent: error.message });
  }
  over = true;
}
