"""The adopted resolutions of a session, for the archive."""

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Connection, Engine

from hub.catalogue import text
from hub.settings import Settings
from office.decisions.record.account import Account, Part
from office.decisions.record.resolutions.resolution import VotedResolution, resolutions_of
from office.decisions.record.resolutions.store import subject_of
from office.papers.outgoing.operations import State, active_edition
from office.papers.outgoing.tables import OutgoingPaper
from office.text.official.document import Official


class AdoptedResolution(Struct, frozen=True):
    """An adopted resolution.

    `official` is None if it has no text. `paper` is the edition that is being signed or issued.
    """

    item: str
    vote: str
    title: str
    official: Official | None
    paper: OutgoingPaper | None


def adopted_in(settings: Settings, office: Engine, account: Account) -> list[AdoptedResolution]:
    with office.connect() as connection:
        resolutions = resolutions_of(connection, account)
        return [
            _adopted(connection, resolution)
            for resolution in resolutions
            if resolution.decided.stands
        ]


def _adopted(connection: Connection, resolution: VotedResolution) -> AdoptedResolution:
    """Return a resolution for the archive.

    In the open part, one that rests on a closed sitting has no text until it is issued openly.
    """
    paper = active_edition(connection, subject_of(resolution.account.session, resolution.item))
    official = build_preview(resolution) if resolution.draft else None
    public = paper and paper.state == State.ISSUED and not resolution.withheld
    if resolution.closed and resolution.account.part is Part.OPEN and not public:
        return AdoptedResolution(
            resolution.item, resolution.decided.vote, resolution.decided.title, None, None
        )
    if official and paper and paper.state == State.ISSUED:
        assert paper.day is not None, "an issued paper has its day"
        official = replace(resolution.official(), number=paper.notation, day=paper.day.isoformat())
    return AdoptedResolution(
        resolution.item, resolution.decided.vote, resolution.title, official, paper
    )


def build_preview(resolution: VotedResolution, now: int = 0) -> Official:
    official = resolution.official(now)
    marks = official.mark, text("vi", "resolutions.uncertified")
    return replace(official, mark=" · ".join(filter(None, marks)), origin=resolution.origin)
