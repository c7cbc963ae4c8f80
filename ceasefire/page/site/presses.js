// One press is one decision. A button often puts another in its place, which a double click or a held key would press unseen.

const PRESSED_ONCE = "button:not([data-repeats]), a";

/** Ignore what follows the first click of a double click on a button or link, and the repeats of a held Enter key. */
export function guardPresses() {
  let isSpent = false; // whether the current series of clicks has pressed something
  function ignore(event) {
    event.preventDefault();
    event.stopImmediatePropagation();
  }
  function guard(event) {
    if (event.detail === 1) isSpent = Boolean(event.target.closest(PRESSED_ONCE));
    else if (event.detail > 1 && isSpent) ignore(event);
  }
  for (const type of ["mousedown", "click"]) addEventListener(type, guard, true); // a drop-down opens on "mousedown"
  addEventListener("keydown", (event) => {
    if (event.repeat && event.key === "Enter" && event.target.closest(PRESSED_ONCE)) ignore(event);
  }, true);
}
