// Rank settings as experiments/settings/search.py does. `given` has its index and vocabulary, from data/settings.json.

/** The weight of a word that only the page knows, such as a current value. It is below every weight of the index. */
const SHOWN = 1;

/** Return the words and numbers of a text between spaces, without capitals, accents and possessive endings. */
function plain(text) {
  const letters = text.normalize("NFKD").toLowerCase().replace(/[\u0300-\u036f]|['’]s\b/g, "");
  return (letters.match(/[a-z]+|[0-9]+(\.[0-9]+)?/g) ?? []).join(" ");
}

/** Return the words of a text in lower case, without fillers unless there is nothing else. A state is its code. */
function wordsOf(text, given) {
  const words = plain(text).replace(new RegExp(given.phrase_pattern, "g"), (phrase) => given.phrases[phrase]).match(/\S+/g) ?? [];
  const telling = words.filter((word) => !given.fillers.includes(word));
  return telling.length ? telling : words;
}

/** Return the best match of a typed word in a Map of weights, or 0. A number must match as a whole. */
function score(word, weights, { ending, related, whole, begun }) {
  const stem = word.replace(new RegExp(ending), "");
  const beginning = (start) => Math.max(0, ...[...weights].filter(([each]) => each.startsWith(start)).map(([, weight]) => weight));
  const terms = Object.hasOwn(related, stem) ? related[stem] : [];
  return Math.max(
    whole * (weights.get(word) ?? 0),
    /^\d/.test(word) ? 0 : begun * beginning(stem),
    ...terms.map((term) => whole * Math.min(...term.map(beginning))));
}

/** Return the topics of a query that no setting describes, each with a `text` and the `keys` of the nearest settings. */
export const omissionsIn = (query, given) => given.omissions.filter(({ pattern }) => new RegExp(pattern).test(plain(query)));

export const isAboutTalks = (query, given) => new RegExp(given.talks.pattern).test(plain(query));

/** Return the `specs` that match every word of a query or, if none does, every word that is not an amount. */
export function ranked(query, specs, given) {
  const words = wordsOf(query, given);
  const found = matches(words, specs, given);
  if (found.length || query.includes(".")) return found; // the numbers of a dotted key are no amounts
  return matches(words.filter((word) => !new RegExp(given.amount).test(word)), specs, given);
}

/** Return the `specs` that match all of some words: one that they name, and then the others by their scores. */
function matches(words, specs, given) {
  const found = specs.flatMap((spec) => {
    const entry = given.index[spec.key];
    const shown = wordsOf(`${spec.label} ${spec.now ?? ""}`, given).map((word) => [word, SHOWN]);
    const weights = new Map([...shown, ...Object.entries(entry.weights)]);
    const scores = words.map((word) => score(word, weights, given));
    if (!scores.length || scores.includes(0)) return [];
    return { spec, isNamed: entry.names.includes(words.join(" ")), total: scores.reduce((a, b) => a + b) };
  });
  return found.sort((a, b) => b.isNamed - a.isNamed || b.total - a.total).map(({ spec }) => spec);
}
