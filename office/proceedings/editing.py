"""Changes a body's paper by a Word file, and settles where it then differs from the record."""

from collections.abc import Callable, Collection, Iterator
from dataclasses import replace

from sqlalchemy import Connection

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.official.document import Official, ReturnedBody
from office.official.marks import plain_text
from office.paperwork.store import store_text
from office.paperwork.word import Taken, WordTarget
from office.paperwork.word_body import encode_body, follow_record
from office.proceedings.drafts import Draft, save_line
from office.proceedings.placing import with_places
from office.proceedings.review import paragraphs_of, require_one_reading

Loader = Callable[[Connection], Draft]


class MeetingPaper(WordTarget):
    """A body's paper, for the upload of its Word file."""

    def __init__(self, draft: Draft, load: Loader, now: int) -> None:
        self.draft, self.path, self._load, self._now = draft, draft.path, load, now

    def load(self, connection: Connection) -> Official:
        self.draft = _unlocked(self._load(connection))
        return self.draft.official({}, self.draft.recipients, self._now)

    def questioned(self, taken: Taken) -> Iterator[str]:
        changed = replace(self.draft, upload=ReturnedBody(taken.blocks, []))
        for difference in changed.review.questions:
            yield from filter(None, (difference.recorded, difference.written))

    def store(self, tx: Change, taken: Taken) -> None:
        if taken.title:
            save_line(tx, self.draft, "title", taken.title)
        values = {"recipients": taken.recipients} if taken.recipients else {}
        upload = encode_body(taken.blocks, self.draft.proposed)
        store_text(tx.connection, self.draft.subject, upload=upload, **values)


def _unlocked(draft: Draft) -> Draft:
    if draft.locked:
        raise UserError("proceedings.locked")
    return draft


def settle(tx: Change, request: PageRequest, load: Loader) -> None:
    """Store the form's answers, and give the paper the record's words where it asks for them."""
    before = _unlocked(load(tx.connection))
    restored, answers = before.review.read_settlement(request)
    answers = with_places(answers, before.review, before.lines)
    comparison = before.review.comparison
    store_text(tx.connection, before.subject, answers=answers.encode())
    after = load(tx.connection)
    asked = {key.rpartition(":")[0] for key in answers.requests}
    for note in (note for note in after.duties if note.id in asked):
        require_one_reading(note, after.known_bodies)
    if comparison.restores_title(restored):
        save_line(tx, before, "title", None)
    if before.upload:
        body = follow_record(comparison.restored_body(restored), before.proposed, after.proposed)
        store_text(tx.connection, before.subject, upload=encode_body(body, after.proposed))
    else:
        _restore_lines(tx, before, restored)
    if before.typed_recipients:
        names = comparison.restored_recipients(restored, after.proposed_recipients)
        store_text(tx.connection, before.subject, recipients="\n".join(names))


def _restore_lines(tx: Change, draft: Draft, ids: Collection[str]) -> None:
    """Put the record's paragraphs back into the lines that were edited on the page."""
    differences = [one for one in draft.review.differences if one.id in ids and one.part == "body"]
    for line in (line for line in draft.lines[1:] if line.key in draft.edits):
        paragraphs = [plain_text(block) for block in paragraphs_of(line)]
        original = [plain_text(block) for block in paragraphs_of(draft.originals[line.key])]
        restored = paragraphs
        for difference in differences:
            recorded, written = difference.recorded.splitlines(), difference.written.splitlines()
            own = [words for words in recorded if words in original]
            places = [at for at, words in enumerate(restored) if words in written]
            others = [words for words in restored if words not in written]
            at = places[0] if places else 0
            restored = [*others[:at], *own, *others[at:]]
        if restored != paragraphs:
            save_line(tx, draft, line.key, None if restored == original else "\n".join(restored))
