"""Takes changes from an uploaded Word file into any kind of paper. The file is not kept.

An upload stores nothing: it shows what the file would change. That page's form carries the file's
words, and they are compared with the paper again when it is sent.

A file's origin is the note inside it that says which paper it was downloaded from, and how that
read then. So each change has a source: the file, the office since the download (`HERE`), or both,
which is a clash.
"""

from abc import ABC, abstractmethod
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

import msgspec
from msgspec.structs import replace
from sqlalchemy import Connection
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from hub.web.typed_text import one_line, within
from office.kit.acts import is_resubmission, run_idempotent
from office.kit.changes import Change
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_list
from office.kit.rendering import render
from office.papers.paperwork.file_changes import (
    FileChange,
    Source,
    apply_changes,
    body_changes,
    with_ids,
)
from office.papers.paperwork.pairing import likeness
from office.text.official.addressees import expand_recipients, recipient_lines, split_recipients
from office.text.official.document import Block, Official, Paragraph, ReturnedBody
from office.text.official.files import read_returned
from office.text.official.marks import letters_mark, plain_text
from office.text.official.texts import letter_subject

MOST_BLOCKS = 20_000
MOST_CHANGES = 2000
MOST_FIELDS = MOST_CHANGES + 10  # of the preview's form
LONGEST_TITLE = 1000


class ChosenChanges(NamedTuple):
    changes: list[FileChange]  # of the body
    blocks: list[Block]
    title: str  # empty if it stays
    recipients: str  # one a line; likewise


class WordTarget(ABC):
    path: str  # of its page; the upload is at `path`/word
    needs_reason = False
    takes_details = True  # whether a file may change title and recipients
    least_shared = 0.0  # of their words, for a file without an origin to be this paper's

    @abstractmethod
    def load(self, connection: Connection) -> Official:
        """Read the paper as its DOCX is now, or refuse if it cannot be changed."""

    @abstractmethod
    def store(self, tx: Change, taken: ChosenChanges) -> None:
        """Change the paper that `load` has just read."""

    def prepare(self, connection: Connection, returned: ReturnedBody) -> ReturnedBody:
        """Return a file's body in the form of this paper's blocks."""
        return returned

    def refusal(self, change: FileChange) -> str:
        """Return the catalogue key of why a change cannot be taken, if it cannot."""
        return ""

    def questioned(self, taken: ChosenChanges) -> Iterable[str]:
        """Return the recorded and written lines that would need an answer after these changes."""
        return ()


def origin_name(council: str, subject: str) -> str:
    """Return the mark by which a returned DOCX is recognised as a paper's: `Official.origin`."""
    return fingerprint_of((council, subject))


def take_upload(request: PageRequest, target: WordTarget, done: str = "") -> Response:
    """Preview an uploaded file, or take the chosen changes and go to `done`.

    Raise `UserError` if the file cannot be read or is another paper's.
    """
    if "carried" not in request.form:
        return _preview(request, target, _read_upload(request))
    returned = _carried(request)

    def work(tx: Change) -> int:
        official, changes = _compare(tx.connection, target, returned)
        chosen = list(_chosen(request, target, changes))
        if not chosen:
            raise UserError("paperwork.none_ticked")
        target.store(tx, _taken(official, chosen))
        return 1

    is_repeated = is_resubmission(request.db, request)
    try:
        if not is_repeated:
            run_idempotent(request, work)
    except UserError as error:
        return _preview(request, target, returned, error)
    return request.redirect(done or target.path)


def _read_upload(request: PageRequest) -> ReturnedBody:
    if request.upload is None or not request.upload.content:
        raise UserError("paperwork.file_needed")
    returned = read_returned(request.upload.content)
    if not returned.blocks:
        raise UserError("paperwork.file_empty")
    return returned


def _carried(request: PageRequest) -> ReturnedBody:
    """Return the file's body that the preview's form has sent back."""
    try:
        return msgspec.json.decode(request.form["carried"], type=ReturnedBody)
    except msgspec.DecodeError:
        raise UserError("doors.form_expired") from None


def _preview(
    request: PageRequest,
    target: WordTarget,
    returned: ReturnedBody,
    refusal: UserError | None = None,
) -> Response:
    official, changes = _compare(request.db, target, returned)
    has_origin = target.prepare(request.db, returned).origin is not None
    from_file = [change for change in changes if change.source is not Source.HERE]
    questioned = set(target.questioned(_taken(official, from_file)))
    return render(
        request,
        "paperwork/word.html",
        refusal=refusal,
        target=target,
        official=official,
        own=from_file,
        later=[change for change in changes if change.source is Source.HERE],
        refused={change.id: why for change in changes if (why := target.refusal(change))},
        questioned={
            change.id for change in from_file if {change.old_text, change.new_text} & questioned
        },
        notices=_notices(target, official, returned, has_origin=has_origin),
        carried=msgspec.json.encode(returned).decode(),
        seen=_fingerprint(changes),
        typed=request.form if refusal else {},
        ticked=request.form_lists.get("take", []) if refusal else None,
    )


def _notices(
    target: WordTarget, official: Official, returned: ReturnedBody, *, has_origin: bool
) -> list[str]:
    """Return the catalogue key suffixes of the preview's warnings, such as lost content."""
    notices = [*returned.lost, *([] if has_origin else ["no_origin"])]
    if _has_other_kind(official, returned):
        notices.append("kind")
    details = _detail_changes(official, returned, returned.blocks)
    if not target.takes_details and any(change.source is not Source.HERE for change in details):
        notices.append("details")
    return notices


def _has_other_kind(official: Official, returned: ReturnedBody) -> bool:
    return bool(returned.kind) and letters_mark([returned.kind]) != letters_mark([official.kind])


def _compare(
    connection: Connection, target: WordTarget, returned: ReturnedBody
) -> tuple[Official, list[FileChange]]:
    """Load the paper, and return it with the file's changes. Refuse a foreign or huge file."""
    if len(returned.blocks) > MOST_BLOCKS:
        raise UserError("official.too_long")
    official = target.load(connection)
    returned = target.prepare(connection, returned)
    if _is_foreign(target, official, returned):
        raise UserError("paperwork.file_foreign")
    changes = body_changes(official.blocks, returned)
    if len(changes) > MOST_CHANGES:
        raise UserError("paperwork.file_long")
    if target.takes_details:
        from_file = (change for change in changes if change.source is not Source.HERE)
        details = _detail_changes(official, returned, apply_changes(official.blocks, from_file))
        changes += with_ids(details)
    return official, changes


def _is_foreign(target: WordTarget, official: Official, returned: ReturnedBody) -> bool:
    """Return whether a file belongs to another paper: by its origin, or else its type and words."""
    if returned.origin:
        return returned.origin.paper != official.origin
    paper_words, file_words = (
        {word for block in blocks for word in plain_text(block).split()}
        for blocks in (official.blocks, returned.blocks)
    )
    return (
        _has_other_kind(official, returned)
        or likeness(paper_words, file_words) < target.least_shared
    )


def _detail_changes(
    official: Official, returned: ReturnedBody, body: list[Block]
) -> Iterator[FileChange]:
    """Yield the title and the recipients if a file has others. `body` says who is `Như trên`."""
    title = letter_subject(official) or official.title
    if returned.title and returned.title != " ".join(title.split()):
        source = _source(returned, "title", [title], [returned.title])
        yield FileChange(0, Paragraph(title), Paragraph(returned.title), source, "title")
    old = parse_list(split_recipients("\n".join(official.recipients)))
    new = parse_list(expand_recipients(replace(returned, blocks=body), official))
    if new and set(new) != set(old):
        source = _source(returned, "recipients", recipient_lines(official), returned.recipients)
        was, now = (Paragraph("\n".join(f"{name};" for name in names)) for names in (old, new))
        yield FileChange(0, was, now, source, "recipients")


def _source(returned: ReturnedBody, part: str, here: Sequence[str], file: Sequence[str]) -> Source:
    """Return where the title or the recipients were changed since the download."""
    given = returned.origin.parts.get(part) if returned.origin else None
    if given is None:
        return Source.UNKNOWN
    if letters_mark(here) == given:
        return Source.FILE
    return Source.HERE if letters_mark(file) == given else Source.BOTH


def _fingerprint(changes: Iterable[FileChange]) -> str:
    """Return a fingerprint of the file's changes, to detect an outdated preview.

    It ignores lines that were added here meanwhile, as happens during a sitting.
    """
    return fingerprint_of([change.id for change in changes if change.source is not Source.HERE])


def _chosen(
    request: PageRequest, target: WordTarget, changes: Sequence[FileChange]
) -> Iterator[FileChange]:
    """Yield the changes that the form accepts. Refuse an outdated preview or an open clash."""
    if request.form.get("seen") != _fingerprint(changes):
        raise UserError("paperwork.changed_since_preview")
    ticked = set(request.form_lists.get("take", ()))
    for change in changes:
        if change.source is Source.BOTH:
            choice = request.form.get(f"clash:{change.id}", "")
        else:
            takes_all = "all" in request.form and change.source is Source.UNKNOWN
            choice = "file" if takes_all or change.id in ticked else "here"
        if choice == "here" or target.refusal(change):
            continue
        if choice == "file":
            yield change
        elif choice == "both" and change.old and change.new and change.part == "body":
            yield replace(change, at=change.at + 1, old=None)
        else:
            raise UserError("paperwork.clash_open")


def _taken(official: Official, changes: Sequence[FileChange]) -> ChosenChanges:
    body = [change for change in changes if change.part == "body"]
    details = {
        change.part: change.new.text for change in changes if isinstance(change.new, Paragraph)
    }
    title = within(one_line(details.get("title", "")), LONGEST_TITLE)
    names = parse_list(details.get("recipients", "").splitlines())
    return ChosenChanges(body, apply_changes(official.blocks, body), title, "\n".join(names))
