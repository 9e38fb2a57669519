"""Changes a body's paper by a Word file, and settles where it then differs from the record.

To settle a difference is to keep it, restore the record's words, or request that the record change.
"""

import dataclasses
from collections.abc import Callable, Collection, Iterator, Sequence

from msgspec.structs import replace
from sqlalchemy import Connection

from hub.errors import UserError
from hub.meeting.state.host_state import NoteKind
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.oversight.proceedings.corrections import PREFIX
from office.oversight.proceedings.drafts import MeetingPaperDraft, save_fragment
from office.oversight.proceedings.review import paragraphs_of, require_consistent_terms
from office.oversight.proceedings.wording import Fragment
from office.papers.paperwork.answers import NEW_TASK, Answers, FieldKey
from office.papers.paperwork.review import Review
from office.papers.paperwork.store import store_text
from office.papers.paperwork.word import ChosenChanges, WordTarget
from office.papers.paperwork.word_body import encode_body, follow_record
from office.text.official.document import Block, Official, ReturnedBody
from office.text.official.marks import plain_text

Loader = Callable[[Connection], MeetingPaperDraft]


class MeetingWordTarget(WordTarget):
    def __init__(self, draft: MeetingPaperDraft, load: Loader, now: int) -> None:
        self.draft, self.path, self._load, self._now = draft, draft.path, load, now

    def load(self, connection: Connection) -> Official:
        """Reload the draft and return it as a paper, or refuse if it was submitted."""
        self.draft = _require_unlocked(self._load(connection))
        return self.draft.official({}, self.draft.recipients, self._now)

    def questioned(self, taken: ChosenChanges) -> Iterator[str]:
        """Yield the recorded and written words that would need an answer after these changes."""
        changed = dataclasses.replace(self.draft, upload=ReturnedBody(taken.blocks, []))
        for difference in changed.review.questions:
            yield from filter(None, (difference.recorded, difference.written))

    def store(self, tx: Change, taken: ChosenChanges) -> None:
        if taken.title:
            save_fragment(tx, self.draft, "title", taken.title)
        values = {"recipients": taken.recipients} if taken.recipients else {}
        upload = encode_body(taken.blocks, self.draft.proposed)
        store_text(tx.connection, self.draft.subject, upload=upload, **values)


def _require_unlocked(draft: MeetingPaperDraft) -> MeetingPaperDraft:
    if draft.locked:
        raise UserError("proceedings.locked")
    return draft


def settle(tx: Change, request: PageRequest, load: Loader) -> None:
    """Store a form's answers on the paper's differences from the record.

    Where an answer asks for it, the paper gets the record's words back.
    """
    before = _require_unlocked(load(tx.connection))
    restored, answers = before.review.read_settlement(request)
    answers = _with_places(answers, before.review, before.lines)
    comparison = before.review.comparison
    store_text(tx.connection, before.subject, answers=answers.encode())
    after = load(tx.connection)
    asked = {FieldKey.parse(key).task for key in answers.requests}
    for note in (note for note in after.duties if note.id in asked):
        require_consistent_terms(note, after.known_bodies)
    if comparison.restores_title(restored):
        save_fragment(tx, before, "title", None)
    if before.upload:
        body = follow_record(comparison.restored_body(restored), before.proposed, after.proposed)
        store_text(tx.connection, before.subject, upload=encode_body(body, after.proposed))
    else:
        _restore_lines(tx, before, restored)
    if before.typed_recipients:
        names = comparison.restored_recipients(restored, after.proposed_recipients)
        store_text(tx.connection, before.subject, recipients="\n".join(names))


def _restore_lines(tx: Change, draft: MeetingPaperDraft, ids: Collection[str]) -> None:
    """Put the record's paragraphs back into the fragments that were edited on the page."""
    differences = [
        found for found in draft.review.differences if found.id in ids and found.part == "body"
    ]
    for fragment in (fragment for fragment in draft.lines[1:] if fragment.key in draft.edits):
        paragraphs = [plain_text(block) for block in paragraphs_of(fragment)]
        original = [plain_text(block) for block in paragraphs_of(draft.originals[fragment.key])]
        restored = paragraphs
        for difference in differences:
            recorded, written = difference.recorded.splitlines(), difference.written.splitlines()
            from_record = [words for words in recorded if words in original]
            places = [at for at, words in enumerate(restored) if words in written]
            others = [words for words in restored if words not in written]
            at = places[0] if places else 0
            restored = [*others[:at], *from_record, *others[at:]]
        if restored != paragraphs:
            save_fragment(
                tx, draft, fragment.key, None if restored == original else "\n".join(restored)
            )


def _with_places(answers: Answers, review: Review, fragments: Sequence[Fragment]) -> Answers:
    """Return the answers, with each newly requested task marked with its part and agenda item."""
    requests = dict(answers.requests)
    for difference in review.questions:
        if (key := f"{NEW_TASK}{difference.id}:text") in requests:
            above = review.comparison.body[: difference.start]
            requests[key] = replace(requests[key], place=_place_below(above, fragments))
    return replace(answers, requests=requests)


def _place_below(above: Sequence[Block], fragments: Sequence[Fragment]) -> str:
    """Return the part and agenda item, as `kind:item`, of a fragment that follows these blocks.

    They are those of the last fragment of the record that the blocks still have, in order.
    """
    kind, item, start = NoteKind.CONCLUSION, "", 0
    written = [plain_text(block) for block in above]
    for fragment in (fragment for fragment in fragments[1:] if not fragment.key.startswith(PREFIX)):
        first = next(map(plain_text, paragraphs_of(fragment)), None)
        if first is None or first not in written[start:]:
            continue
        start, item = written.index(first, start) + 1, fragment.item
        if fragment.key.startswith("part_"):
            kind = NoteKind.PROMISE if fragment.key == "part_promise" else NoteKind.CONCLUSION
    return f"{kind}:{item}"
