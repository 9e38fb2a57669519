"""A track is a kind of submission. A slice declares its own as `Slice.submission_tracks`."""

from collections.abc import Callable, Sequence
from datetime import date
from functools import cache

from msgspec import Struct
from sqlalchemy import Connection

from hub.settings import Settings
from office.kit.changes import Change
from office.kit.hooks import Hook
from office.kit.registry import implementations_of
from office.public.submissions.tables import Submission

SUBMISSION_TRACKS: Hook[Sequence[Track]] = Hook()


class AnswerFile(Struct, frozen=True):
    """Evidence that came with an answer, which the code's holder may open."""

    title: str
    digest: str
    is_photo: bool  # otherwise a PDF


class Step(Struct, frozen=True):
    """One line of a submission's history, in the reader's language."""

    day: date
    title: str
    text: str = ""  # such as an answer
    path: str = ""  # a public page, whose link has `label`
    label: str = ""
    key: str = ""  # posted to `path`, which then opens for its owner
    files: Sequence[AnswerFile] = ()
    cleared: bool = False  # `text` is public, or its writer has checked it for this sender
    original: str = ""  # the answer of which `text` is the public wording; never show it unchecked


class Disputable(Struct, frozen=True):
    """An answered petition of which the code's holder may say that it is not done."""

    petition: int
    code: str
    place: int  # the `id` of the sender's `Place`


class Status(Struct, frozen=True):
    """What whoever holds the code may read, once `citizen_inbox.receipts` has checked it."""

    headline: str
    steps: Sequence[Step] = ()
    note: str = ""  # what happens next, or what the citizen must still do
    subject: str = ""  # a shared phone lists it, so never words that nobody has screened
    disputable: Sequence[Disputable] = ()
    subject_cleared: bool = False  # it is public


class Track(Struct, frozen=True, kw_only=True):
    """A kind of submission, and how its status is written and its data erased.

    `words` starts three catalogue keys: `…_title`, `…_stored` and `…_public`.
    """

    name: str
    words: str
    # Called with a row of `submissions`, a language and the time.
    status: Callable[[Connection, Settings, Submission, str, int], Status]
    # Called with a submission's id, inside the change that erases it on request. It ends the
    # track's work, and returns the catalogue keys that explain what must be kept. Columns that are
    # declared with `citizen_words` are erased without it.
    # The clerk's preview calls it too and rolls back, so it may write only to the database.
    erase: Callable[[Change, Settings, int], Sequence[str]]
    page: str = "/office/inbox/{}"  # where the office finds a submission, with `{}` for its id
    kept_days: int = 90  # after `close`; then the sealed content and files are erased
    confidential: bool = False  # a phone lists it only if its sender asks for that


@cache
def tracks() -> dict[str, Track]:
    return {
        track.name: track for listed in implementations_of(SUBMISSION_TRACKS) for track in listed
    }
