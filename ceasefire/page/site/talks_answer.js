// Offer to simulate a question on the talks, follow its progress, and show its answer. "Ask" and the plan designer share this.

import { answerView } from "./answer.js";
import { $, failure, files, hasAnswer, inPieces, inTurn, latest, prose } from "./dom.js";

/** `root` is the element of the macro `answer` in talks.html.j2, which has the words. `endpoint` simulates. */
export function talksAnswer(root, endpoint) {
  const [said, start, stop, box] = ["[role=status]", "[data-start]", "[data-stop]", ".answer"].map((query) => $(query, root));
  let turn = 0; // counts the pieces of work, so that an older one can tell that it is outdated

  /** Show a `message`, and at most one of the two buttons. */
  function say(message, button) {
    const hadFocus = [start, stop].includes(document.activeElement);
    said.replaceChildren(...(typeof message === "string" ? prose(message) : [message]));
    for (const each of [start, stop]) each.hidden = each !== button;
    if (hadFocus) (button ?? root).focus({ preventScroll: true });
  }

  /** Abandon any work and remove the answer. */
  function clear(message = "", button = null) {
    turn++;
    box.replaceChildren();
    say(message, button);
  }

  /** Replace any work by `work(isCurrent)`, and report its failure. */
  async function attempt(work) {
    clear(root.dataset.waiting, stop);
    const mine = turn;
    const isCurrent = () => mine === turn;
    try {
      await work(isCurrent);
    } catch (error) {
      if (isCurrent()) say(failure(error, () => attempt(work)));
    }
  }

  function showAnswer(answer, request) {
    say(answer.origin);
    box.replaceChildren(...answerView(answer, () => inPieces(endpoint, { ...request, memo: true }, () => true)));
  }

  async function simulate(request, isCurrent) {
    const answer = await inPieces(endpoint, request, isCurrent, (_, status) => say(status, stop));
    if (answer) showAnswer(answer, request);
  }

  /** Show the answer to a request if the page has it or `precomputed()` finds it. Otherwise say how long it would take. */
  function offer(request, precomputed = () => null) {
    start.onclick = () => attempt((isCurrent) => simulate(request, isCurrent));
    return attempt(async (isCurrent) => {
      const answer = await precomputed() ?? (hasAnswer(endpoint, request) && latest[endpoint].answer.answer);
      if (!isCurrent()) return;
      if (answer) showAnswer(answer, request);
      else if (files) say(root.dataset.noServer);
      else await forecast(request, isCurrent);
    });
  }

  async function forecast(request, isCurrent) {
    const { done, of, status } = await inTurn(endpoint, { ...request, forecast: true }, isCurrent);
    if (!isCurrent()) return;
    if (done < of) say(status, start);
    else await simulate(request, isCurrent);
  }

  stop.onclick = () => clear(root.dataset.stopped, start);
  return { offer, clear, unsaved: () => !box.firstChild && root.dataset.unsaved };
}
