"""Finds the agenda item, and the part of a paper, under which a new line stands."""

from collections.abc import Sequence

from msgspec.structs import replace

from hub.meeting.state.host_state import NoteKind
from office.official.document import Block
from office.official.marks import plain_text
from office.paperwork.answers import NEW_TASK, Answers
from office.paperwork.review import Review
from office.proceedings.corrections import PREFIX
from office.proceedings.review import paragraphs_of
from office.proceedings.wording import Line


def with_places(answers: Answers, review: Review, lines: Sequence[Line]) -> Answers:
    """Return the answers with the place of each task that they newly ask for."""
    requests = dict(answers.requests)
    for difference in review.questions:
        if (key := f"{NEW_TASK}{difference.id}:text") in requests:
            above = review.comparison.body[: difference.start]
            requests[key] = replace(requests[key], place=_place_below(above, lines))
    return replace(answers, requests=requests)


def _place_below(above: Sequence[Block], lines: Sequence[Line]) -> str:
    """Return `kind:item`, by the last of the record's lines that these blocks have in order."""
    kind, item, start = NoteKind.CONCLUSION, "", 0
    written = [plain_text(block) for block in above]
    for line in (line for line in lines[1:] if not line.key.startswith(PREFIX)):
        first = next(map(plain_text, paragraphs_of(line)), None)
        if first is None or first not in written[start:]:
            continue
        start, item = written.index(first, start) + 1, line.item
        if line.key.startswith("part_"):
            kind = NoteKind.PROMISE if line.key == "part_promise" else NoteKind.CONCLUSION
    return f"{kind}:{item}"
