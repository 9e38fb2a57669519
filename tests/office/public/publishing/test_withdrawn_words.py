"""A promise or a question that a sitting withdraws leaves the published minutes and the ledger."""

import pytest
from msgspec.structs import replace
from sqlalchemy import select

from hub.meeting.state.meeting import Meeting
from office.oversight.ledger.sync import drop_withdrawn, follow
from office.oversight.ledger.tables import promises, questions
from office.public.publishing import editions
from office.public.publishing.reading import Reading
from office.public.publishing.sessions import public, sources
from office.public.publishing.sessions.journal_notes import note
from office.public.publishing.sessions.shapes import Minutes
from tests.office.oversight.ledger import hall
from tests.office.public.publishing.published import published, sat


def withdrawn(meeting: Meeting, kind: str) -> Meeting:
    """Return the meeting with its first promise or question withdrawn."""
    said = getattr(meeting.questioning, kind)
    id, first = next(iter(said.items()))
    said = said | {id: replace(first, withdrawn=True if kind == "questions" else "Ghi nhầm")}
    return replace(meeting, questioning=replace(meeting.questioning, **{kind: said}))


@pytest.mark.parametrize("kind", ["promises", "questions"])
def test_only_signed_minutes_keep_what_was_withdrawn(backoffice, kind):
    published(backoffice, sound=False)
    meeting, now = sat()[0].meeting, backoffice.now

    def shown():
        with backoffice.office.connect() as connection:
            stored = editions.one(connection, "sessions", "1", now, public.Session, 0)
            quoted = tuple(meeting.questioning.questions)
            both = [
                replace(
                    stored,
                    content=replace(
                        stored.content, minutes=Minutes(("",), it, quoted, screened=True)
                    ),
                )
                for it in (False, True)
            ]
            checked = list(sources.check(Reading(connection, now), both))
        return [session.minutes is not None for session in checked]

    note(backoffice.office, 1, meeting)
    assert shown() == [True, True]
    note(backoffice.office, 1, withdrawn(meeting, kind))
    assert shown() == [False, True]


def test_the_ledger_loses_them_without_waiting_for_its_job(backoffice):
    held = hall.hold(backoffice.doors.engine)
    follow(backoffice.office, backoffice.doors.settings)
    drop_withdrawn(
        backoffice.office, 1, withdrawn(withdrawn(held.meeting, "promises"), "questions")
    )
    with backoffice.office.connect() as connection:
        assert connection.scalars(select(questions.c.topic)).all() == ["Kè sông Trầm"]
        assert connection.scalars(select(promises.c.text)).all() == []
