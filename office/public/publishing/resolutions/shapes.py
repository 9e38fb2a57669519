"""All that is public of a resolution, or of another act of the library.

An `UNSET` field is not stored, so editions from before it existed keep their digests.
"""

from datetime import date
from itertools import pairwise

from msgspec import UNSET, Struct, UnsetType

from office.decisions.record.life.relation import Limit
from office.public.publishing.outcomes.work import PublishedTask, Tally, tally
from office.public.publishing.papers import Correction
from office.public.publishing.resolutions.comparison import Passage, passages
from office.text.official.document import Block, Official, Paragraph, Style
from office.text.official.inline_styles import display_block

RESOLUTIONS = "resolutions"
ANNEX = "annex"  # the key of the paragraph that is an annex's title


class Relation(Struct, frozen=True):
    """What one act does to another, such as amending it.

    `passive` is true if the other one acts on this one. `key` is the other's, if it is known here.
    """

    kind: str  # amends, replaces, annuls, suspends, based_on
    passive: bool
    notation: str
    since: date
    key: str = ""
    part: str | UnsetType = UNSET  # "khoản 2 Điều 3"
    until: date | UnsetType = UNSET
    area: str | UnsetType = UNSET  # if it acts only there


class Origin(Struct, frozen=True):
    """Who issued an act that is not among the council's recorded or typed resolutions."""

    kind: str
    issuer: str  # empty if unknown
    territory: str  # the former unit to which it is limited, if any


class Wording(Struct, frozen=True):
    """A resolution's whole text from a day on.

    The other fields name the amending resolution. They are empty for the text as issued.
    """

    blocks: tuple[Block, ...]
    since: date
    key: str = ""
    notation: str = ""
    session: int | None = None
    item: str = ""


class PublishedResolution(Struct, frozen=True, kw_only=True):
    """A resolution or an imported act as its edition stores it.

    One that was entered by its number has neither `session` nor `official`, the text.
    """

    key: str  # "34-2026-nq-hdnd"
    notation: str
    title: str
    day: date
    normative: bool
    effective: date
    expires: date | None
    force: str  # one of the register's `STATUSES`
    session: int | None = None
    item: str = ""
    field: str = ""
    title_en: str = ""  # the office's translation, for information
    pdf: str = ""  # the digest of the issued paper
    scanned: bool = False  # signed in ink
    official: Official | None = None
    relations: tuple[Relation, ...] = ()
    guidance: tuple[str, ...] = ()  # papers that say how it is applied
    wordings: tuple[Wording, ...] = ()  # those that the office has entered, oldest first
    tasks: tuple[PublishedTask, ...] = ()
    version: int = 0
    published_at: int = 0
    origin: Origin | UnsetType = UNSET
    text_digest: str | UnsetType = UNSET  # of its text in the library, which no edition copies
    act: str | UnsetType = UNSET  # its key in the register; added when it is read
    limits: tuple[Limit, ...] | UnsetType = UNSET  # of its force; added when it is read
    correction: Correction | UnsetType = UNSET  # its letter of correction
    # Added when it is read: its paper is blacked out or taken back, so it has no text.
    text_withheld: bool | UnsetType = UNSET
    pdf_awaited: bool | UnsetType = UNSET  # its barred copy or its right scan is not public yet

    @property
    def kind(self) -> str:
        return self.origin.kind if self.origin else "resolution"

    @property
    def issuer(self) -> str:
        return self.origin.issuer if self.origin else ""

    @property
    def label(self) -> str:
        return f"{self.notation}: {self.title}" if self.notation else self.title

    @property
    def path(self) -> str:
        return f"/resolutions/{self.key}"

    @property
    def amendments(self) -> list[Relation]:
        """The relations by which known acts amend this one, the oldest first."""
        relations = (
            relation
            for relation in self.relations
            if relation.passive and relation.kind == "amends" and relation.key
        )
        return sorted(
            relations,
            key=lambda relation: (relation.since, relation.key.partition("-")[0].zfill(6)),
        )

    @property
    def texts(self) -> tuple[Wording, ...]:
        """The text as issued, then after each amendment. Empty if the text as issued is unknown."""
        if not self.official:
            return self.wordings if self.wordings and not self.wordings[0].key else ()
        blocks = list(self.official.blocks)
        for annex in self.official.annexes:
            blocks += [Paragraph(annex.title, Style.CENTRED, key=ANNEX), *annex.blocks]
        issued = Wording(tuple(map(display_block, blocks)), self.effective)
        return issued, *(wording for wording in self.wordings if wording.key)

    def changes_by(self, key: str) -> list[Passage]:
        """Return the passages that the amending resolution with this key has changed."""
        pairs = (both for both in pairwise(self.texts) if both[1].key == key)
        return [passage for both in pairs for passage in passages(both) if passage.by]

    def tally(self, today: date) -> Tally:
        return tally(self.tasks, today)
