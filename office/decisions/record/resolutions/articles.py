"""The articles of resolutions that a promise can be tied to: submitted, and adopted in the open."""

from collections import defaultdict
from datetime import date

from msgspec import convert
from sqlalchemy import Connection, Text, cast, select

from office.decisions.record.resolutions.store import KEPT
from office.decisions.record.resolutions.tables import resolutions, texts
from office.decisions.record.resolutions.text.fragments import Fragment, units_of
from office.kit.database.records import Record, fetch_first
from office.papers.outgoing.operations import STANDING
from office.papers.outgoing.tables import outgoing
from office.text.official.document import Official

KEY = cast(resolutions.c.session, Text) + ":" + resolutions.c.item
OPEN = (
    select(KEY.label("key"), *resolutions.c["id", "session", "item", "paper"], outgoing.c.state)
    .add_columns(*texts.c["title", "notation", "day"])
    .select_from(KEPT)
    .where(outgoing.c.state.in_(STANDING), ~resolutions.c.closed, texts.c.basis != "")
    .order_by(resolutions.c.id)
)


class SubmittedResolution(Record, frozen=True):
    """A row of `OPEN`: a resolution that was adopted in the open, and is submitted or issued."""

    key: str  # SESSION:ITEM
    id: int
    session: int
    item: str
    paper: int
    state: str  # of the paper
    title: str
    notation: str
    day: date | None


def resolution_of(connection: Connection, key: str) -> SubmittedResolution | None:
    """Return the open, submitted resolution with the key `SESSION:ITEM`, if there is one."""
    return fetch_first(connection, SubmittedResolution, OPEN.where(KEY.in_([key])))


def articles_of(connection: Connection, resolution: int) -> dict[str, list[str]]:
    """Return the paragraphs of each article of the submitted text, by the article's number."""
    locked = connection.scalar(select(texts.c.locked).filter_by(id=resolution))
    blocks = convert(locked, Official).blocks if locked else ()
    fragments = [Fragment(f"p{at}", block) for at, block in enumerate(blocks)]
    units, result = units_of(fragments), defaultdict(list)
    for fragment in fragments:
        if article := units[fragment.key].place.article:
            result[article].append(fragment.text)
    return dict(result)
