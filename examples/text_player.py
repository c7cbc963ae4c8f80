"""Let any function from prompt to reply, such as a language model, play a seat.

Every reply is checked and stored. An invalid reply gets one retry; if that fails too, the game stops unfinished.
A move is never guessed from prose. Replace `cautious` with a function that calls your model.
"""

import json
from collections.abc import Callable

import ceasefire

FORM = 'Reply with one JSON object and nothing else: {{"reason": "one sentence", "option": one of {options}}}'


def parse_reply(reply: object, options: tuple[str, ...]) -> str:
    """Return the option that a reply names, or raise ValueError with what is wrong with the reply."""
    try:
        answer = json.loads(reply) if isinstance(reply, str) else None
    except (ValueError, RecursionError):
        answer = None
    if not isinstance(answer, dict) or set(answer) != {"reason", "option"}:
        raise ValueError('it is not one JSON object with exactly the keys "reason" and "option"')
    if not isinstance(answer["reason"], str) or answer["option"] not in options:
        raise ValueError("the reason must be text, and the option must be one of those listed")
    return answer["option"]


def play(game: ceasefire.Game, ask: Callable[[str], str]) -> list[dict]:
    """Play until the end or until two replies in a row are invalid, and return every prompt, reply and error."""
    transcript = []
    while decision := game.decision:
        prompt = f"{game.briefing}\n\n{decision}\n\n{FORM.format(options=json.dumps(decision.options))}"
        for _ in range(2):
            entry = {"decision": decision.number, "prompt": prompt, "reply": ask(prompt), "error": None}
            transcript.append(entry)
            try:
                option = parse_reply(entry["reply"], decision.options)
            except ValueError as error:
                entry["error"] = str(error)
                prompt += f"\n\nYour last reply could not be used: {error}."
            else:
                game.choose(option)
                break
        else:
            break
    return transcript


def cautious(prompt: str) -> str:
    """Stand in for a language model: always support without combat."""
    return json.dumps({"reason": "Respond, but do not risk direct war.", "option": "support"})


if __name__ == "__main__":
    game = ceasefire.Game("usa", crisis=True, standing_orders=True)
    transcript = play(game, cautious)
    print(f"Stopped: {transcript[-1]['error']}" if game.decision else game.debrief(runs=100))
