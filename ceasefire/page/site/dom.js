// Helpers shared by the whole web app: elements, data files, and requests to the server.

export const $ = (query, root = document) => root.querySelector(query);
export const all = (query, root = document) => [...root.querySelectorAll(query)];

export function make(name, properties = {}, ...inside) {
  const made = Object.assign(document.createElement(name), properties);
  if (made.matches("pre, code, textarea")) made.translate = false; // a translated command or file would not work
  made.append(...inside);
  return made;
}

/** Create an SVG element. */
export function shape(name, attributes = {}, ...inside) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  made.append(...inside);
  return made;
}

export const table = (head, rows) => make("div", { className: "table", tabIndex: 0 }, make("table", {},
  make("thead", {}, make("tr", {}, ...head.map((textContent) => make("th", { textContent, scope: "col" })))),
  make("tbody", {}, ...rows.map(([first, ...rest]) => make("tr", {},
    make("th", { scope: "row" }, first), ...rest.map((cell) => make("td", {}, cell)))))));

export const link = (textContent, onclick, more = {}) => make("button", { className: "link", type: "button", textContent, onclick, ...more });

/** Return the parts of a text in which commands stand between backticks, with the commands as code. */
export const prose = (text) => text.split(/`([^`]+)`/).map((part, k) => (k % 2 ? make("code", {}, part) : part));

/** An error that repeating the same request would not mend. */
export class Refusal extends Error {}
/** Return an element that says what went wrong. Unless the `error` is a refusal, it has a button that calls `retry`. */
export const failure = (error, retry, opening = "") => make("span", { className: "error" }, opening, ...prose(error.message), " ",
  error instanceof Refusal ? "" : link("Try again", () => retry()));

/** Return a function that shares the result of `load` among its callers. A failure is not kept. */
export function once(load) {
  let loading;
  return () => loading ??= load().catch((error) => { loading = undefined; throw error; });
}

export function save(name, text) {
  const address = URL.createObjectURL(new Blob([text]));
  make("a", { href: address, download: name }).click();
  URL.revokeObjectURL(address);
}

/** A frame of another site may forbid history and storage; the page works without both. */
export function optional(use) {
  try {
    return use();
  } catch {
    return undefined;
  }
}

/** Whether this is a static export, which has no server to simulate. */
export const files = "files" in document.documentElement.dataset;

const NO_SERVER = "The server does not answer. If it has stopped, start `ceasefire app` again, open the address that it prints, and come back to this tab.";
const TOO_LARGE = "The server accepts at most 0.25 MB at once. Shorten your text.";
/** Return the server's response. If there is none, or it reports an error, throw one that a visitor can read. */
export async function fetched(address, options) {
  const response = await fetch(address, options).catch(() => { throw new Error(NO_SERVER); });
  if (response.ok) return response;
  if (response.status === 413) throw new Refusal(TOO_LARGE);
  const { error = `The server reports an error (${response.status} ${response.statusText}).` } = await response.json().catch(() => ({}));
  throw response.status === 400 ? new Refusal(error) : new Error(error);
}
/** Return JSON data that is embedded in the page, or null. */
export const embedded = (id) => JSON.parse(document.getElementById(id)?.textContent ?? "null");
/** Return a data file, fetching it only if it is not embedded. */
export const json = async (address) => embedded(address) ?? (await fetched(address)).json();
/** Return the description of all settings, frameworks and quantities. */
export const knownSettings = once(() => json("data/settings.json"));
/** In a downloaded page: the address of its view, and the model's answers that the view needs. */
export const sent = embedded("sent");
/** The latest request and response of the endpoints that a downloaded page needs. */
export const latest = { run: null, why: null, ask: null, design: null, talks: null, "ask-talks": null, "design-talks": null, ...sent?.answers };
const sortedKeys = (_, value) => (value?.constructor === Object ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value);
/** Return a text that is the same for equal requests, in whatever order their settings were made. */
export const keyOf = (request) => JSON.stringify(request ?? {}, sortedKeys);
/** Return whether `latest` has an endpoint's answer to a request. */
export const hasAnswer = (name, request) => latest[name]?.question === keyOf(request);
const post = async (name, data = {}, signal = null) => (await fetched(`api/${name}`, { method: "POST", body: JSON.stringify(data), signal })).json();

async function untilLoaded() {
  for (;;) {
    const { ready: done, done: count, of } = await post("status").finally(() => $("#busy").replaceChildren());
    if (done) return;
    $("#busy").textContent = `Loading the model (the first start also compiles it)${of ? `: ${count} of ${of} functions` : ""} …`;
    await new Promise((resolve) => { setTimeout(resolve, 700); });
  }
}
let prepared = once(untilLoaded);

/** Call an endpoint of the server, after waiting until the model is loaded. If `signal` aborts, the server drops the request. */
export async function api(name, data, signal) {
  if (hasAnswer(name, data)) return latest[name].answer;
  if (files) throw new Refusal("This copy of the web app cannot simulate. Run `ceasefire app` on your own computer.");
  await prepared();
  const answer = await post(name, data, signal).catch((error) => {
    if (!(error instanceof Refusal)) prepared = once(untilLoaded); // a server that is started again loads the model again
    throw error;
  });
  const isFinal = name in latest && !("done" in answer || data.provisional || data.memo);
  if (isFinal) latest[name] = { question: keyOf(data), answer };
  return answer;
}

let piece = Promise.resolve();
/** Call an endpoint after the earlier pieces, since the server limits each visitor's pending requests. Skip an outdated call. */
export function inTurn(name, request, isCurrent) {
  piece = piece.catch(() => {}).then(() => (isCurrent() ? api(name, request) : {}));
  return piece;
}

/**
 * Repeat a request to an endpoint that simulates about a second at a time, and return its answer. `progress` receives
 * the percentage that is done, and any status in words. Return nothing as soon as the request is no longer current.
 */
export async function inPieces(name, request, isCurrent, progress = () => {}) {
  while (isCurrent()) {
    const { answer, done, of, status } = await inTurn(name, request, isCurrent);
    if (isCurrent() && answer) return answer;
    if (isCurrent()) progress(Math.floor(100 * done / of), status);
  }
  return undefined;
}

const newest = new WeakMap(); // the controller of the latest work that each element reports on
/**
 * Await `work(signal)`. The element `said` shows the expected wait, and then the returned text or the `failure`.
 * Newer work aborts `signal`.
 */
export async function waiting(said, work, word = "Simulating", retry = () => waiting(said, work, word)) {
  newest.get(said)?.abort();
  const { signal } = newest.set(said, new AbortController()).get(said);
  said.textContent = `${word} …`;
  let [over, step, earlierSteps] = [false, 0, 0];
  const follow = async () => {
    const { done, of, ahead, seconds } = over || files ? {} : await post("status").catch(() => ({}));
    if (over || signal.aborted) return;
    if (done < of) said.textContent = `${word}: ${done} of ${of} done …`;
    else if (done && !of && ahead === 0) {
      if (done < step) earlierSteps += step; // each request counts from 1
      step = done;
      said.textContent = `${word}: step ${earlierSteps + step} …`;
    } else if (ahead !== undefined) {
      const queue = ahead ? `, with ${ahead} request${ahead > 1 ? "s" : ""} ahead of yours` : "";
      said.textContent = `${word}: ${seconds ? `about ${seconds} s` : "this takes longer than expected"}${queue} …`;
    }
    setTimeout(follow, 1000);
  };
  setTimeout(follow, 300);
  try {
    const text = await work(signal);
    if (!signal.aborted) said.replaceChildren(...prose(text ?? ""));
  } catch (error) {
    if (!signal.aborted) said.replaceChildren(failure(error, retry));
  }
  over = true;
}
