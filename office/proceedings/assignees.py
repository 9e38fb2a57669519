"""Reads which bodies a conclusion or promise binds, from what was typed for it.

The first body leads, and the others co-operate.
"""

import re
from collections.abc import Iterable

from msgspec.structs import replace

from hub.meeting.state.host_state import Note, NoteKind
from office.kit.rights.bodies import Body
from office.kit.tables.words import search_words
from office.petitions.directory import Directory
from office.proceedings.wording import say

_GAP = re.compile(r"(\s*;\s*|\s+ch[uủ] tr[iì],? ph[oố]i h[oợ]p(?: v[oớ]i)?\s+|\s*,\s*|\s+v[aà]\s+)")
_BEGINS_NAME = (
    "^(sở|ban|ubnd|ủy ban|văn phòng|công an|thanh tra|phòng|thường trực|trung tâm|chi cục|cục|các)"
)


def may_be_several(typed: str) -> bool:
    """Return whether words may name more than one body. It needs no list of bodies."""
    return bool(_GAP.search(typed))


def bodies_named(directory: Directory, typed: str) -> list[Body]:
    """Return the bodies that some words name, each once and as the office keeps it.

    A name may hold a comma or "và" itself, so the longest known one counts.
    """
    parts = _GAP.split(typed.strip(" ,;"))  # words and gaps, in turn
    names: list[str] = []
    start = 0
    while start < len(parts):
        runs = {end: "".join(parts[start:end]) for end in range(len(parts), start, -2)}
        known = next((end for end, run in runs.items() if directory.body(run)["unit"]), 0)
        end = known or start + 1
        if not names or known or ";" in parts[start - 1] or search_words(_BEGINS_NAME, runs[end]):
            names.append(runs[end])
        else:
            names[-1] += parts[start - 1] + runs[end]
        start = end + 1
    return list(dict.fromkeys(Body(**directory.body(name)) for name in names))


def with_proper_names(notes: Iterable[Note], directory: Directory) -> tuple[Note, ...]:
    """Return notes whose bodies stand as a paper prints them."""
    return tuple(
        replace(note, assignee=_printed(note, directory)) if note.assignee else note
        for note in notes
    )


def _printed(note: Note, directory: Directory) -> str:
    lead, *helping = (body.body for body in bodies_named(directory, note.assignee))
    if helping and note.kind is NoteKind.CONCLUSION:
        return say("lead_and_helpers", lead=lead, helpers=", ".join(helping))
    return ", ".join((lead, *helping))
