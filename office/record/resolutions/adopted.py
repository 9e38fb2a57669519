"""The adopted resolutions of a session, for the archive."""

from typing import Any

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Connection, Engine, Row

from hub.catalogue import text
from hub.settings import Settings
from office.official.document import Official
from office.outgoing.flow import State, standing
from office.record.account import Account, Part
from office.record.resolutions.records import subject_of
from office.record.resolutions.resolution import Resolution, resolutions_of


class Adopted(Struct, frozen=True):
    """`official` is None without a text; `paper` is the edition on its way or issued."""

    item: str
    vote: str
    title: str
    official: Official | None
    paper: Row[Any] | None


def adopted_in(settings: Settings, office: Engine, account: Account) -> list[Adopted]:
    """Return them in the order of the programme. It only reads what the office has stored."""
    with office.connect() as connection:
        found = resolutions_of(connection, account)
        return [_adopted(connection, one) for one in found if one.decided.passed]


def _adopted(connection: Connection, one: Resolution) -> Adopted:
    paper = standing(connection, subject_of(one.account.session, one.item))
    official = previewed(one) if one.draft else None
    public = paper and paper.state == State.ISSUED and not one.withheld
    if one.closed and one.account.part is Part.OPEN and not public:
        return Adopted(one.item, one.decided.vote, one.decided.title, None, None)
    if official and paper and paper.state == State.ISSUED:
        official = replace(one.official(), number=paper.notation, day=paper.day.isoformat())
    return Adopted(one.item, one.decided.vote, one.title, official, paper)


def previewed(one: Resolution, now: int = 0) -> Official:
    """Return the paper, marked so that nobody takes it for the certified one."""
    official = one.official(now)
    marks = official.mark, text("vi", "resolutions.uncertified")
    return replace(official, mark=" · ".join(filter(None, marks)))
