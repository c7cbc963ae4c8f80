"""Regenerate the transcripts of answers: ``python -m tests.transcripts [NAME ...]``."""

import click

from tests.transcripts.cases import TRANSCRIPTS
from tests.transcripts.recording import path_of, transcript


@click.command()
@click.argument("names", nargs=-1, type=click.Choice([*TRANSCRIPTS]))
def main(names: tuple[str, ...]) -> None:
    """Regenerate the named transcripts, or all of them. Read the diff before you commit it."""
    for name in names or TRANSCRIPTS:
        path, text = path_of(name), transcript(TRANSCRIPTS[name]())
        is_unchanged = path.exists() and path.read_text("utf-8") == text
        path.write_text(text, "utf-8", newline="\n")
        click.echo(f"{path.name}: {'unchanged' if is_unchanged else 'changed'}")


if __name__ == "__main__":
    main()
