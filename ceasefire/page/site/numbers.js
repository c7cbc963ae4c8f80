// Read typed numbers. The fields are text fields, because <input type="number"> silently drops characters: "0,5" can become 5.

import { $ } from "./dom.js";

const SMALL_SHARE = 0.05; // a setting whose usual value is below this is plausibly below 1%
const NUMBER = /^[+-]?(\d+[.,]?\d*|[.,]\d+)(e[+-]?\d+)?$/i;
const RANGE = /\d\s*(\.\.+|[-–—…:]|to)\s*-?[.,]?\d/;
const ENDS = /^(.*?[^\se.])\s*(?:\.\.+|[-–—…]|to)\s*(-?[.,]?\d.*)$/;
const THOUSANDS = /^[+-]?[1-9]\d{0,2},\d{3}$/;
const THOUSANDS_IN_LIST = /(?:^|,)([1-9]\d{0,2},0\d\d)(?!\d)|\d{3},([1-9],\d{3})(?!\d)/; // "1,000" or "730,1,825"

const ABBREVIATED = /(\d+(?:\.\d+)?)\s*(k|thousand|million|mn?)\b/gi;
const GROUPED = /\b[1-9]\d{0,2}([,\s'’]\d{3})+\b/g;

/** Return whether a unit is that of a number of soldiers, which may be typed as in experiments/settings/headcounts.py. */
export const isHeadcount = (unit) => ["troops", "soldiers"].includes(unit);

/** Remove the rounding error of a change of units. */
const tidy = (number, digits = 12) => Number(number.toPrecision(digits));

/** Return a limit with its unit. One that is not round in that unit is rounded towards the allowed values by `round`. */
function limitText(limit, { scale = 1, unit = "" }, round) {
  const exact = tidy(limit * scale);
  const step = 10 ** (Math.floor(Math.log10(Math.abs(exact))) - 1);
  const number = scale === 1 || exact === tidy(exact, 6) ? exact : tidy(round(exact / step) * step);
  return `${number} ${number === 1 ? unit.replace(/^(hour|day|year)s/, "$1") : unit}`.replace(" %", "%").trim();
}

/** Return the number in a text, which may have a decimal comma, or throw an error that says what to type. */
function parsed(text, allowed) {
  const { min = null, max = null, isWhole = false, isSize = false, scale = 1 } = allowed;
  if (THOUSANDS.test(text)) throw new Error(`“${text}” is ambiguous. Type ${text.replace(",", "")} or ${text.replace(",", ".")}.`);
  const number = NUMBER.test(text) ? Number(text.replace(",", ".")) : NaN;
  if (!Number.isFinite(number)) {
    throw new Error(RANGE.test(text) ? `“${text}” is a range. Type one number.` : `“${text}” is not a number. Type one without units or spaces.`);
  }
  const isInThousands = isSize && number > 0 && number <= max / 1000 && 1000 * number >= min;
  if (isInThousands) throw new Error(`“${text}” is too few soldiers. Did you mean ${tidy(1000 * number)}?`);
  if (isWhole && !Number.isInteger(number)) throw new Error(`“${text}” is not a whole number.`);
  if (min !== null && tidy(number / scale) < min) throw new Error(`“${text}” is below the minimum of ${limitText(min, allowed, Math.ceil)}.`);
  if (max !== null && tidy(number / scale) > max) throw new Error(`“${text}” is above the maximum of ${limitText(max, allowed, Math.floor)}.`);
  return tidy(number / scale);
}

/** Return the number in a text or, if `allowed.ranges`, its range as the library writes it: "0.2..0.7". */
function numberOrRange(text, allowed) {
  const digits = allowed.isSize ? text.replace(GROUPED, (size) => size.replace(/\D/g, "")) : text;
  const ends = allowed.ranges && ENDS.exec(digits);
  if (!ends) return parsed(digits, allowed);
  const [low, high] = ends.slice(1).map((end) => parsed(end, allowed));
  if (low >= high) throw new Error(`“${text}” is not a range. Type the smaller number first.`);
  const bound = [low, high].find((end) => end === allowed.min || end === allowed.max);
  if (bound !== undefined) throw new Error(`A range cannot end at ${limitText(bound, allowed, Math.round)}, because one value in twenty lies beyond each of its ends.`);
  return `${low}..${high}`;
}

/** Return a number or a range as a visitor would type it. A `scale` of 100 gives per cent. */
export const typedText = (value, scale = 1, digits = 12) => (value == null ? ""
  : String(value).split("..").map((end) => (scale === 1 ? end : tidy(end * scale, digits))).join(" to "));

/** Return the two ends (`within`) or the list (`values`) in a text. Beside other separators, "0,5" is one number. */
function endsOrList(text, allowed) {
  const ends = !/[,;]\s*-/.test(text) && ENDS.exec(text); // after a comma, a dash is a minus sign
  const separator = /[;\s]/.test(text) ? /\s*;\s*|\s*,\s+|\s+/ : ",";
  const joined = !ends && separator === "," && !/^0\d/.test(text) && THOUSANDS_IN_LIST.exec(text)?.slice(1).join("");
  if (joined) throw new Error(`“${joined}” is ambiguous. Type ${joined.replace(",", "")}, or put spaces between the values.`);
  const items = ends ? null : text.split(separator).filter(Boolean);
  const values = [...new Set((items ?? ends.slice(1)).map((item) => parsed(item, allowed)))].sort((a, b) => a - b);
  if (values.length < 2 || values.length > allowed.most) throw new Error(`Type two ends, or a list of 2 to ${allowed.most} different numbers.`);
  return items ? { values } : { within: values.join("..") };
}

/** Return a text with digits in place of abbreviations such as "600k". */
const inFull = (text) => text.replace(ABBREVIATED, (_, number, unit) => tidy(number * (/^m/i.test(unit) ? 1e6 : 1e3)));

/** Throw a question if percentages, which `found` holds as shares, look like shares themselves: 0.2 for 20%. */
function refuseFractions(found, { max, usual }) {
  const isRange = !found.values;
  const typed = (found.values ?? String(found.within ?? found).split("..")).map((share) => tidy(100 * share));
  const largest = Math.max(...typed.map(Math.abs));
  const isUsuallySmall = usual > 0 && usual < SMALL_SHARE;
  if (isUsuallySmall || largest === 0 || largest > Math.min(1, max ?? 1)) return;
  const inPercent = (factor) => typed.map((each) => `${tidy(factor * each)}%`).join(isRange ? " to " : ", ");
  throw new Error($("#fractions-meant").content.textContent.replace("{meant}", inPercent(100)).replace("{typed}", inPercent(1)));
}

export const typedNumber = (input, allowed) => typed(input, allowed, numberOrRange);
export const typedValues = (input, allowed) => typed(input, allowed, endsOrList);

/** Return what `read` finds in a field, or null if it is empty or invalid. An invalid field shows the reason. */
function typed(input, allowed, read) {
  const text = (allowed.scale === 100 ? input.value.replaceAll("%", "") : input.value).trim().replaceAll("−", "-");
  input.setCustomValidity("");
  try {
    const found = text ? read(allowed.isSize ? inFull(text) : text, allowed) : null;
    if (found && allowed.scale === 100 && !input.value.includes("%")) refuseFractions(found, allowed);
    return found;
  } catch (error) {
    input.setCustomValidity(error.message);
    input.reportValidity();
    return null;
  }
}
