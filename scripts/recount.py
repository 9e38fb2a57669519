"""Count the centre's figures again from its CSV files, with nothing but Python's own library.

    python3 recount.py 2026-11-01 2026-11-30 feedback-received-2025.csv feedback-received-2026.csv

It reads only the raw days and flags, never the column `class`, and prints one JSON object.
"""

import csv
import json
import sys
from collections.abc import Iterator
from pathlib import Path

FIGURES = ("received", "due", "on_time", "unproven", "late", "extended", "missed", "waiting")


def figures_of(case: dict[str, str], first: str, last: str) -> Iterator[str]:
    """Days are ISO texts, which compare as days do."""
    due = case["first_due"]
    if first <= case["received_on"] <= last:
        yield "received"
    if not first <= due <= last:
        return
    if case["open"] == "1":
        late = (case["stopped_on"] or case["taken_on"]) > due
        yield from ("due", "missed") if late else ("waiting",)
    elif case["proven"] == "0":
        yield from ("due", "unproven")
    elif case["done_on"] <= due:
        yield from ("due", "on_time")
    else:
        yield from ("due", "late", "extended") if case["extended"] == "1" else ("due", "late")


def main(first: str, last: str, *files: str) -> None:
    counts = dict.fromkeys(FIGURES, 0)
    for file in files:
        with Path(file).open(encoding="utf-8-sig", newline="") as lines:
            for name in (
                figure for row in csv.DictReader(lines) for figure in figures_of(row, first, last)
            ):
                counts[name] += 1
    print(json.dumps(counts))


if __name__ == "__main__":
    main(*sys.argv[1:])
