"""The tests' session as the office publishes it before it opens."""

from hub.clock import localtime
from hub.meeting.kinds import Stage
from hub.meeting.state.meeting import Item as Planned
from office.kit.changes import Change
from office.public.publishing import editions
from office.public.publishing.sessions.public import SESSIONS, Item, Session
from tests.hub.meeting.sentences import items

AGENDA = items()


def session(planned: tuple[Planned, ...] = AGENDA) -> Session:
    agenda = tuple(
        Item(
            session=1,
            id=it.id,
            place=place,
            title=it.title,
            kind=it.kind,
            sitting=it.sitting,
            stage=it.stage,
        )
        for place, it in enumerate(planned, 1)
    )
    return Session(
        id=1, name="Kỳ họp thứ 31", council="HĐND tỉnh", term="", number="31", kind="regular",
        venue="", starts="2026-12-08", ends="2026-12-08", stage=Stage.PLANNED, agenda=agenda,
    )  # fmt: skip


def publish(tx: Change, shows_at: int = 0, planned: tuple[Planned, ...] = AGENDA) -> None:
    draft = editions.EditionDraft(
        title=session().name, day=localtime(tx.now).date(), content=session(planned)
    )
    editions.publish(tx, SESSIONS, "1", draft, shows_at)
