"""Export a game tree in Gambit's ``.efg`` format (version 2), with all numbers as exact fractions."""

from __future__ import annotations

from fractions import Fraction
from itertools import count

from ceasefire.solvers.games.tree import Chance, End, Game, Node, Number


def exact(number: Number) -> Fraction:
    """Convert a finite number to a fraction, using a float's shortest decimal form, so that 0.1 gives 1/10."""
    return Fraction(repr(float(number))) if isinstance(number, float) else Fraction(number)


def efg(game: Game) -> str:
    """Return a game as text in Gambit's extensive-form format.

    Parameters
    ----------
    game
        The game. The last probability of each chance node is adjusted so that the sum is exactly 1.

    Returns
    -------
    str
        The text of a file, nodes in prefix order.
    """
    players = " ".join(_quoted(name) for name in game.players)
    lines = [f"EFG 2 R {_quoted(game.title)} {{ {players} }}", '""', ""]
    numbers: list[dict[str, int]] = [{} for _ in game.players]
    labels = [_Labels() for _ in range(len(game.players) + 2)]  # of each player's sets, of draws, of endings
    draws, endings = count(1), count(1)
    todo: list[Node] = [game.root]
    while todo:
        node = todo.pop()
        if isinstance(node, End):
            payoffs = ", ".join(str(exact(x)) for x in node.payoffs)
            lines.append(f't "" {next(endings)} {labels[-1].new(node.label)} {{ {payoffs} }}')
        elif isinstance(node, Chance):
            odds = [exact(p) for _, p, _ in node.branches]
            odds[-1] = 1 - sum(odds[:-1], Fraction(0))
            named = " ".join(f"{_quoted(b[0])} {p}" for b, p in zip(node.branches, odds, strict=True))
            lines.append(f'c "" {next(draws)} {labels[-2].new(node.label)} {{ {named} }} 0')
            todo.extend(branch[2] for branch in reversed(node.branches))
        else:
            mine = numbers[node.player]
            place = mine.setdefault(node.known, len(mine) + 1)
            label = labels[node.player].label_for(node.known)
            actions = " ".join(_quoted(action) for action in node.actions)
            lines.append(f'p "" {node.player + 1} {place} {label} {{ {actions} }} 0')
            todo.extend(branch[1] for branch in reversed(node.branches))
    return "\n".join(lines) + "\n"


class _Labels:
    """Generates unique labels without extra spaces, as Gambit requires."""

    def __init__(self) -> None:
        self.given: dict[str, str] = {}
        self.used: set[str] = set()

    def label_for(self, name: str) -> str:
        """Return the label assigned to a name, creating it on first use."""
        if name not in self.given:
            self.given[name] = self.new(name)
        return self.given[name]

    def new(self, name: str) -> str:
        """Return an unused quoted label, adding a number if the name is taken; an empty name stays empty."""
        plain = " ".join(name.split())
        label = plain
        for number in count(2):
            if not label or label not in self.used:
                break
            label = f"{plain} #{number}"
        self.used.add(label)
        return _quoted(label)


def _quoted(text: str) -> str:
    """Quote and escape a string for Gambit, collapsing runs of whitespace."""
    escaped = " ".join(text.split()).replace("\\", "\\\\").replace('"', '\\"')
    return f'"{escaped}"'
