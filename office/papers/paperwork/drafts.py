"""Defines the `PaperDraft` that a module returns for a paper, and finds the module that words it.

A paper has facts, which come from the record, and a text that a clerk may edit.
"""

from collections.abc import Callable, Mapping
from datetime import date
from functools import partial
from typing import Literal

from msgspec import Struct

from hub.catalogue import LANGUAGES, text
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.council.workspace import for_delegation
from office.kit.hooks import Hook, Reach
from office.kit.registry import implementations_of
from office.kit.subjects import Subject
from office.papers.outgoing.series import COUNCIL, DELEGATION
from office.text.official.document import Annex, Block, Official, Signer

PATH = "/office/papers"
say = partial(text, LANGUAGES[0])  # papers are in Vietnamese, whoever makes them
FACTS_HERE = "[Phần lấy từ hồ sơ]"  # a line of a text, in whose place the facts stand
FieldType = Literal["text", "lines", "place", "body", "date", "time"]
# By the kind of subject.
DRAFT_LOADERS: Hook[Mapping[str, DraftLoader]] = Hook(Reach.ACTIVE)


class RecordField(Struct, frozen=True):
    """A value of the record that may change together with a paper."""

    key: str
    label: str  # a catalogue key
    type: FieldType
    value: str  # a date is ISO, and an hour `08:00`
    words: str  # as the paper prints it
    lines: tuple[str, ...] = ()  # if any, it is offered for them only, however they are changed
    about: str = ""  # the task that it belongs to, if any
    required: bool = True
    allowed: bool = True  # whether this user may change it in its module


class Settled(Struct, frozen=True):
    """A paper that went out without an edition: numbered elsewhere, or as another's annex."""

    words: str
    notation: str = ""
    day: date | None = None


class Entered(Struct, frozen=True):
    """A paper that names a sealed person, so that no file of it may be kept.

    It is never submitted. It waits in the register for its number, and its module prints it.
    """

    id: int  # in the register
    file: str  # the address that prints it, without the last part: `pdf` or `docx`
    correction: str  # the subject of the paper that replaces it, if there is one
    # Gets the edits, with `signer` and `capacity`. Returns what may be stored of them.
    on_edit: Callable[[Change, dict[str, str]], dict[str, str]]
    correct: Callable[[Change], str]  # enters its correction, and returns that paper's subject
    printed: Callable[[Official], Official] | None = None  # fills in what its files show this user


class PaperDraft(Struct, frozen=True, kw_only=True):
    """A paper as the record words it now. Its texts are in the format of `official/prose.py`."""

    type: str  # of `TYPE_CODES`; any other is an annex that is written on a page of its own
    title: str
    issuer: str = "standing"  # a key of `issuing_units`, or "council"
    facts: str | tuple[Block, ...] = ""  # what the record says; the editor does not offer it
    same_facts: str = ""  # another wording of them, which does not outdate a submitted paper
    snapshot: bool = False  # facts and annexes are those of a day; later ones do not outdate it
    text: str = ""  # proposed, and open to editing; it follows the facts, or holds `FACTS_HERE`
    # Lines of facts and text: those with counts, verdicts or people voted on, which nobody may
    # change, and other wording that was voted, whose change needs a reason.
    counts: str = ""
    voted: str = ""
    quoted: tuple[str, ...] = ()  # the record's values in a text that is not from the catalogue
    fields: tuple[RecordField, ...] = ()  # the values that may change with it
    # Words the draft as it would be with other values of `fields`, by key. It may refuse them.
    reword: Callable[[Mapping[str, str]], PaperDraft] | None = None
    text_gives_tasks: bool = False  # tasks are made from the issued words, so none can be missed
    annexes: tuple[Annex, ...] = ()
    recipients: tuple[str, ...] = ()
    also_to: tuple[str, ...] = ()  # those of them who got the paper that this one corrects
    signers: tuple[Signer, ...] = ()  # to choose from, in place of the issuer's heads
    signed_for: tuple[str, ...] = ()  # bodies whose heads may sign, in place of the issuer's
    heads: tuple[Signer, ...] = ()  # those heads, where the office's templates name or order them
    cosigners: tuple[Signer, ...] = ()  # they all sign before the chosen one
    session: int | None = None
    parent: tuple[str, str]  # the title and path of the page that it belongs to
    may_edit: bool  # whether this user may edit, submit and take it back
    lacks: str = ""  # a catalogue key: what must be done before it can be submitted
    obsolete: str = ""  # a catalogue key: why its submitted edition can no longer be issued
    settled: Settled | None = None  # shown in place of facts and text
    entered: Entered | None = None
    notes: tuple[str, ...] = ()  # sentences for its page and its editor, in the user's language
    links: tuple[tuple[str, str], ...] = ()  # further buttons: a catalogue key and a path
    check: Callable[[Official], None] | None = None  # may refuse a text before it is typeset
    # Called with the id of the new edition, inside the change that submits it. It may refuse.
    on_submit: Callable[[Change, int], None] | None = None


# Gets the subject without its prefix. Returns None if the user may not read such a paper.
DraftLoader = Callable[[PageRequest, str], PaperDraft | None]


def load_draft(request: PageRequest, subject: str) -> PaperDraft | None:
    """Ask the module that owns a subject for its draft.

    Return None if no active module words such papers, or the user may not read this one.
    """
    kind, key = Subject.parse(subject)
    for loaders in implementations_of(DRAFT_LOADERS):
        if kind in loaders:
            return loaders[kind](request, key)
    return None


def own_issuer() -> str:
    return DELEGATION if for_delegation() else COUNCIL


def own_leaders() -> str:
    """Return the body whose heads sign for `own_issuer`."""
    return DELEGATION if for_delegation() else "standing"


def paper_path(subject: str) -> str:
    """Return the address of a paper's page: `bill:12` gives `/office/papers/bill/12`."""
    return f"{PATH}/{subject.replace(':', '/', 1)}"
