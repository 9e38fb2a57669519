"""Runs every check for `make check`; `--write` rewrites the generated files instead."""

import sys
from itertools import chain
from pathlib import Path

from scripts.conventions import (
    contents,
    flags,
    folders,
    generated,
    links,
    locks,
    manual,
    nesting,
    patience,
    raw_rows,
    words,
)
from scripts.conventions.sources import tracked

ROOT = Path(__file__).resolve().parents[2]


def main(arguments: list[str]) -> int:
    if arguments == ["--write"]:
        generated.write(ROOT)
        return 0
    sources = tracked(ROOT)
    problems = list(
        chain(
            nesting.problems(ROOT, sources),
            words.problems(ROOT, sources),
            locks.problems(ROOT),
            folders.problems(ROOT, sources),
            flags.problems(ROOT, sources),
            patience.problems(ROOT, sources),
            raw_rows.problems(ROOT, sources),
            generated.problems(ROOT),
            links.problems(ROOT, sources),
            contents.problems(ROOT),
            manual.problems(ROOT, sources),
        )
    )
    print("\n".join(problems) or f"conventions: {len(sources)} files in order")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
