"""The adopted resolutions of a session, for the archive."""

from typing import Any

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Connection, Engine, Row

from hub.catalogue import text
from hub.settings import Settings
from office.official.document import Official
from office.outgoing.operations import State, active_edition
from office.record.account import Account, Part
from office.record.resolutions.resolution import Resolution, resolutions_of
from office.record.resolutions.store import subject_of


class AdoptedResolution(Struct, frozen=True):
    """`official` is None without a text; `paper` is the edition on its way or issued."""

    item: str
    vote: str
    title: str
    official: Official | None
    paper: Row[Any] | None


def adopted_in(settings: Settings, office: Engine, account: Account) -> list[AdoptedResolution]:
    """Return them in the order of the programme. It only reads what the office has stored."""
    with office.connect() as connection:
        resolutions = resolutions_of(connection, account)
        return [
            _adopted(connection, resolution)
            for resolution in resolutions
            if resolution.decided.passed
        ]


def _adopted(connection: Connection, resolution: Resolution) -> AdoptedResolution:
    paper = active_edition(connection, subject_of(resolution.account.session, resolution.item))
    official = build_preview(resolution) if resolution.draft else None
    public = paper and paper.state == State.ISSUED and not resolution.withheld
    if resolution.closed and resolution.account.part is Part.OPEN and not public:
        return AdoptedResolution(
            resolution.item, resolution.decided.vote, resolution.decided.title, None, None
        )
    if official and paper and paper.state == State.ISSUED:
        official = replace(resolution.official(), number=paper.notation, day=paper.day.isoformat())
    return AdoptedResolution(
        resolution.item, resolution.decided.vote, resolution.title, official, paper
    )


def build_preview(resolution: Resolution, now: int = 0) -> Official:
    """Return the paper, marked so that nobody takes it for the certified one."""
    official = resolution.official(now)
    marks = official.mark, text("vi", "resolutions.uncertified")
    return replace(official, mark=" · ".join(filter(None, marks)), origin=resolution.origin)
