// Read typed numbers. The fields are text fields, because <input type="number"> silently drops characters: "0,5" can become 5.

const NUMBER = /^[+-]?(\d+[.,]?\d*|[.,]\d+)(e[+-]?\d+)?$/i;
const RANGE = /\d\s*(\.\.+|[-–—…:]|to)\s*-?[.,]?\d/;
const THOUSANDS = /^[+-]?[1-9]\d{0,2},\d{3}$/;

/** Return the number in a text, which may have a decimal comma, or throw an error that says what to type. */
function parsed(text, { min = null, max = null, isWhole = false, rangeAdvice = "" }) {
  if (THOUSANDS.test(text)) throw new Error(`“${text}” is ambiguous. Type ${text.replace(",", "")} or ${text.replace(",", ".")}.`);
  const number = NUMBER.test(text) ? Number(text.replace(",", ".")) : NaN;
  if (!Number.isFinite(number)) {
    throw new Error(RANGE.test(text) ? `“${text}” is a range. Type one number. ${rangeAdvice}`.trim() : `“${text}” is not a number. Type one without units or spaces.`);
  }
  if (isWhole && !Number.isInteger(number)) throw new Error(`“${text}” is not a whole number.`);
  if (min !== null && number < min) throw new Error(`“${text}” is below the minimum of ${min}.`);
  if (max !== null && number > max) throw new Error(`“${text}” is above the maximum of ${max}.`);
  return number;
}

/** Return the number in a field, or null if it is empty or invalid. An invalid field shows the reason. */
export function typedNumber(input, allowed) {
  const text = input.value.trim().replaceAll("−", "-");
  input.setCustomValidity("");
  try {
    return text ? parsed(text, allowed) : null;
  } catch (error) {
    input.setCustomValidity(error.message);
    input.reportValidity();
    return null;
  }
}
