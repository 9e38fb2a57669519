"""All that is public of a session. Editions store these: a new field needs a default.

A moment is a `datetime` in the hall's zone. A planned time is an ISO text as the office wrote it,
with or without an hour, or empty. A percentage is in hundredths. `delegate` is a delegate's key.
"""

from datetime import date, datetime
from functools import cached_property

from msgspec import UNSET, Struct, UnsetType

from hub.meeting.kinds import Form, ItemKind, ItemStage, RequestKind, Stage
from hub.meeting.sitting.terms import name_with_term
from hub.meeting.votes.descriptions import Description
from office.public.publishing.papers import Correction

SESSIONS = "sessions"
CHOICES = ("for", "against", "abstain", "not_voted", "absent")  # in the legal order


class ConveningNotice(Struct, frozen=True, kw_only=True):
    number: str
    day: date
    signer_post: str
    signer: str


class Sitting(Struct, frozen=True, kw_only=True):
    id: str
    title: str  # empty if `closed`
    starts: str
    ends: str
    stage: Stage
    closed: bool = False  # to the public
    opened_at: datetime | None = None
    closed_at: datetime | None = None
    present: int = 0
    total: int = 0


class Item(Struct, frozen=True, kw_only=True):
    session: int
    id: str
    place: int  # in the programme, from 1; closed and secret items leave gaps
    title: str
    kind: ItemKind
    sitting: str
    stage: ItemStage
    presenter: str = ""
    parent: str = ""
    minutes: int = 0
    started_at: datetime | None = None
    vote: str = ""  # the last that decided its draft
    state: str = ""  # an `ItemState`; older editions have only the stage

    @property
    def path(self) -> str:
        return f"/sessions/{self.session}#item-{self.id}"


class PublishedDocument(Struct, frozen=True, kw_only=True):
    session: int
    id: int  # of the document's version
    item: str  # empty for the session as a whole
    kind: str
    number: str
    day: date | None
    title: str
    body: str  # that wrote it
    pages: int
    size: int
    file: str  # the digest of a kept PDF
    replaces: tuple[int, ...] = ()  # its public predecessors, which earlier editions keep
    correction: Correction | UnsetType = UNSET  # set on reading
    disclosed: bool | UnsetType = UNSET  # a clerk has confirmed it as closed business

    @property
    def path(self) -> str:
        return f"/sessions/{self.session}/documents/{self.id}"


class Speech(Struct, frozen=True, kw_only=True):
    session: int
    id: str
    sitting: str
    item: str
    kind: RequestKind
    speaker: str
    title: str  # the speaker's
    group: str
    delegate: str  # empty for a guest
    at: datetime
    seconds: int
    text: str = ""
    confirmed: bool = False  # a person has checked the text
    clip: str = ""  # the digest of a kept MP3
    clip_size: int = 0
    unrecorded: int = 0  # seconds of the clip
    corrected: bool | UnsetType = UNSET  # since it was published; set on reading

    @property
    def path(self) -> str:
        return f"/sessions/{self.session}/speeches/{self.id}"


class Candidate(Struct, frozen=True, kw_only=True):
    """One line of an election or a vote of confidence."""

    name: str
    posts: str
    counts: dict[str, int]  # by `SheetMark`
    outcome: str


class Replaced(Struct, frozen=True, kw_only=True):
    """An earlier result on the matter of a vote. `passed` is None for a ballot on persons."""

    at: datetime
    passed: bool | None
    in_favour: int
    base: int


class Vote(Struct, frozen=True, kw_only=True):
    """A result that stands. One with `candidates` has no `counts`, and `passed` is None."""

    session: int
    id: str
    sitting: str
    item: str
    title: str
    form: Form
    at: datetime  # when it was declared
    rule: str
    rule_id: str = ""  # a rule of the law has no name: the catalogue calls it by this
    citation: str
    papers: dict[str, int] = {}  # with candidates: how many were issued, returned, valid, invalid
    percent_of: int | None = None  # the base of the candidates' shares, which is a setting
    total: int
    present: int
    needed: int
    base: int
    digest: str
    passed: bool | None = None
    counts: dict[str, int] = {}  # by `CHOICES`, with "unissued" and "invalid" if there were any
    percent_total: int = 0
    percent_present: int = 0
    names: dict[str, str] | None = None  # each delegate's choice, by given name; None: not public
    candidates: tuple[Candidate, ...] = ()
    box_code: str = ""  # of a verifiable vote, in groups
    unissued: int = 0  # were present at it and got no ballot
    replaces: tuple[Replaced, ...] = ()
    repeat_reason: str = ""
    partly_replaced: bool = False  # some of its drafts or persons were voted on again
    unreached: dict[str, int] = {}  # by `Unreached`; `counts` has them in "not_voted"
    unreached_names: dict[str, str] = {}  # why, for those of `names` who were not reached
    description: Description | None = None  # older editions have none

    @property
    def counts_apart(self) -> dict[str, int]:
        """The counts as pages show them: those not reached are taken out of "not_voted"."""
        rows: dict[str, int] = {}
        for choice, count in self.counts.items():
            apart = self.unreached if choice == "not_voted" else {}
            rows |= {choice: count - sum(apart.values()), **apart}
        return rows

    @property
    def names_apart(self) -> dict[str, str]:
        """Each delegate's key in `counts_apart`; empty if the names are not public."""
        names = (self.names or {}).items()
        return {key: self.unreached_names.get(key, choice) for key, choice in names}

    @property
    def path(self) -> str:
        return f"/sessions/{self.session}/votes/{self.id}"

    @property
    def place_in_list(self) -> str:
        """Where it stays on record once it is annulled or replaced, and has lost its own page."""
        return f"/sessions/{self.session}/votes#vote-{self.id}"


class Topic(Struct, frozen=True, kw_only=True):
    """A group of issues for questioning."""

    id: str
    title: str
    item: str
    respondents: tuple[str, ...]  # their offices


class Question(Struct, frozen=True, kw_only=True):
    """A question that was asked aloud. Its words are those of its speeches."""

    session: int
    id: str
    topic: str  # the id of a `Topic`, or empty
    item: str
    subject: str
    asker: str
    group: str
    delegate: str
    office: str  # that answers
    body: str
    asked: tuple[str, ...]  # speeches: the question, then those that press it
    answered: tuple[str, ...]
    answered_in_private: bool = False
    partly_private: bool = False  # the doors closed while it could have been answered
    in_writing: bool = False
    due: str = ""  # these two: ISO days of the written answer
    received: str = ""

    @property
    def answered_aloud(self) -> bool:
        """Whether it was answered in the sitting, in public or not."""
        return bool(self.answered) or self.answered_in_private

    @property
    def path(self) -> str:
        return f"/sessions/{self.session}/questioning#question-{self.id}"


class SpokenPromise(Struct, frozen=True, kw_only=True):
    """A promise as it was made in the hall."""

    id: str
    question: str
    speech: str
    body: str
    text: str
    due: str
    at: datetime
    reworded: bool | UnsetType = UNSET  # since it was published; set on reading


class Delegate(Struct, frozen=True, kw_only=True):
    key: str  # the same in every session
    name: str
    title: str
    group: str
    constituency: tuple[str, ...] = ()  # the communes that the group meets, else the roster's entry
    attended: int = 0
    sittings: int = 0  # held in public so far
    in_office: bool = True

    @property
    def path(self) -> str:
        return f"/delegates/{self.key}"


class Minutes(Struct, frozen=True):
    """The text of the minutes, without annexes."""

    lines: tuple[str, ...]
    signed: bool
    questions: tuple[str, ...] = ()  # the ids of those that it quotes
    screened: bool = False  # for personal data; see `earlier_minutes.py`


class Session(Struct, frozen=True, kw_only=True, dict=True):
    id: int
    name: str
    council: str
    term: str
    number: str
    kind: str
    venue: str
    starts: str
    ends: str
    stage: Stage
    mark: str = ""  # says that it is a demonstration
    body: str = ""  # that held it, unless it is the council's
    notice: ConveningNotice | None = None
    sittings: tuple[Sitting, ...] = ()
    agenda: tuple[Item, ...] = ()
    documents: tuple[PublishedDocument, ...] = ()
    speeches: tuple[Speech, ...] = ()
    votes: tuple[Vote, ...] = ()
    topics: tuple[Topic, ...] = ()
    questions: tuple[Question, ...] = ()
    promises: tuple[SpokenPromise, ...] = ()
    delegates: tuple[Delegate, ...] = ()  # by group, then given name
    minutes: Minutes | None = None
    version: int = 0  # this and the rest are set on reading
    published: datetime | None = None
    annulled: tuple[str, ...] = ()  # the ids of votes that it held, and that count no longer
    outdated: bool = False  # a result, or something in its minutes, was taken back since
    abridged: bool = False  # a later version has taken something off
    # Not among `documents`: their barred copy or their right scan is not public yet.
    awaited: tuple[PublishedDocument, ...] = ()

    @property
    def path(self) -> str:
        return f"/sessions/{self.id}"

    @property
    def cited_name(self) -> str:
        """The name with the term, for wherever it is read away from the session's own pages."""
        return self.name if self.body else name_with_term(self.name, self.term)

    @property
    def is_behind(self) -> bool:
        """Whether a new version would show a correction that this one can only mark."""
        reworded = any(promise.reworded for promise in self.promises)
        corrected = any(speech.corrected for speech in self.speeches)
        return self.outdated or reworded or corrected or bool(self.awaited)

    @cached_property
    def item_by_id(self) -> dict[str, Item]:
        return {item.id: item for item in self.agenda}

    @cached_property
    def document_ids(self) -> set[int]:
        """The ids of its documents, and of the earlier versions that they replace."""
        return {id for document in self.documents for id in (document.id, *document.replaces)}

    @cached_property
    def speech_by_id(self) -> dict[str, Speech]:
        return {speech.id: speech for speech in self.speeches}

    @cached_property
    def vote_by_id(self) -> dict[str, Vote]:
        return {vote.id: vote for vote in self.votes}

    @cached_property
    def delegate_by_key(self) -> dict[str, Delegate]:
        return {delegate.key: delegate for delegate in self.delegates}
