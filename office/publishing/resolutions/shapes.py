"""All that is public of a resolution."""

from datetime import date

from msgspec import Struct

from office.official.document import Official
from office.publishing.outcomes.work import Tally, Task, tally

RESOLUTIONS = "resolutions"


class Relation(Struct, frozen=True):
    """`passive` if the other one acts on this one. `key` is the other's, if it is known here."""

    kind: str  # amends, replaces, annuls, based_on
    passive: bool
    notation: str
    since: date
    key: str = ""


class Resolution(Struct, frozen=True, kw_only=True):
    """One that was entered by its number has neither `session` nor `official`, the text."""

    key: str  # "34-2026-nq-hdnd"
    notation: str
    title: str
    day: date
    normative: bool
    effective: date
    expires: date | None
    force: str  # in_force, amended, not_yet, expired, replaced, annulled
    session: int | None = None
    item: str = ""
    field: str = ""
    pdf: str = ""  # the digest of the issued paper
    scanned: bool = False  # signed in ink
    official: Official | None = None
    relations: tuple[Relation, ...] = ()
    tasks: tuple[Task, ...] = ()
    version: int = 0
    published_at: int = 0

    @property
    def path(self) -> str:
        return f"/resolutions/{self.key}"

    def tally(self, today: date) -> Tally:
        return tally(self.tasks, today)
