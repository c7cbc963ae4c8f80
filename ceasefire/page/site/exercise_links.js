// Find the links to games in text pasted from mail, chat or a table. A link is only read as text, never opened.

import { ACTS } from "./exercise_screens.js";

/** The screen that a game has reached is the last field of its link, so a link without it is incomplete. */
const LAST_FIELD = `at(?:=|%(?:25)*3D)(?:${ACTS.flatMap(Object.keys).join("|")})`;
const WHOLE_LINK = new RegExp(`://(?:(?!://)\\S)*?${LAST_FIELD}`, "gi");
/** A link scanner puts the link into its own address, with "#" encoded once or more often. */
const ENCODED_FRAGMENT = /%(?:25)*23[a-z]+%(?:25)*3D[^\s&<>"]*/gi;
/** Some scanners write "*" for "#". */
const FRAGMENT = /(?:#|\*(?=model=|seed=|v=))([a-z]+=[^\s#<>"|,;()[\]]*)/g;
const ADDRESS_BEFORE_FRAGMENT = /(?:(?:https?|file):\S*|[^\s,;:"<([]*)$/i;
/** The limits in characters of the pasted text and of a name with the address after it, and in levels of escapes. */
export const [LONGEST_TEXT, LONGEST_NAME, MOST_ESCAPES] = [200_000, 2_000, 50];

/** Return the lines of a text with their numbers. Lines are joined where a mail program has wrapped a link. */
function unwrappedLines(text) {
  const pieces = text.split("\n").map((line) => line.replace(/^[>\s]+/, "").trimEnd());
  const links = [...pieces.join("").matchAll(WHOLE_LINK)];
  const lines = [];
  let offset = 0;
  for (const [k, piece] of pieces.entries()) {
    const isWithinLink = links.some((link) => link.index < offset && offset < link.index + link[0].length);
    if (isWithinLink) lines.at(-1).text += piece;
    else lines.push({ number: k + 1, text: piece });
    offset += piece.length;
  }
  return lines.filter((line) => line.text);
}

/** Undo the escapes of HTML and of link scanners, but not those within the link's own values. */
function decoded(text, level = 1) {
  const once = text.replaceAll("&amp;", "&").replace(ENCODED_FRAGMENT, (fragment) => new URLSearchParams(`link=${fragment}`).get("link"));
  return once === text || level === MOST_ESCAPES ? once : decoded(once, level + 1);
}

/** Return the name before a link, without the quotes, brackets and separators of mail, Markdown and CSV. */
function nameIn(text) {
  const cells = text.slice(-LONGEST_NAME).replace(ADDRESS_BEFORE_FRAGMENT, "").replace(/"[,;\t]"/g, ", ");
  return cells.replace(/^[\s,;"[\])>|]+|[\s,;:"<([\]|]+$/g, "");
}

function linksIn(line) {
  const links = [];
  let end = 0;
  for (const found of line.matchAll(FRAGMENT)) {
    const address = found[1].replace(new RegExp(`(${LAST_FIELD})[^&]*$`), "$1"); // without the punctuation that follows it
    const name = nameIn(line.slice(end, found.index)) || (links.at(-1)?.name ?? "");
    links.push({ name, address, isWhole: new RegExp(LAST_FIELD).test(address) });
    end = found.index + found[0].length;
  }
  return links;
}

/** Return each line's `number` and `links`. A link has a `name`, an `address` (its URL fragment) and `isWhole`. */
export const findLinks = (text) => unwrappedLines(text).map((line) => ({ number: line.number, links: linksIn(decoded(line.text)) }));
