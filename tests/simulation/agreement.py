"""Checks that all places which tell the same fact agree with what is stored.

A place that is silent about a fact, or closed to the reader, is no fault.
"""

import csv
import re
from datetime import UTC, datetime

from sqlalchemy import func, select

from hub.meeting.kinds import Stage, VoteStage
from hub.meeting.rules.day_count import HALL_ZONE
from office.kit.database.records import get_or_404
from office.kit.database.tables import changed_rows
from office.tasks.tables import Task, tasks
from tests.simulation.council import Council, opens
from tests.simulation.people import CITIZEN, Person

LATEST_TASKS = (
    select(changed_rows.c.row_id)
    .filter_by(table_name=tasks.name)
    .where(changed_rows.c.row_id.in_(select(tasks.c.id.cast(changed_rows.c.row_id.type))))
    .group_by(changed_rows.c.row_id)
    .order_by(func.max(changed_rows.c.change).desc(), changed_rows.c.row_id)
    .limit(4)
)


def check_agreement(council: Council) -> None:
    readers = council.people.regulars("clerk", "chair")
    check_tasks(council, readers)
    check_meetings(council, readers)
    check_results(council)


def expect(council: Council, fact: str, place: str, told: str, *stored: str) -> None:
    """Report a place whose words lack one of the stored values."""
    for value in stored:
        if " ".join(value.split()) not in told:
            detail = f"“{value}” is stored, and {place} says: {told[:300]}"
            council.report(f"disagreement: {fact} in {re.sub(r'[0-9]+', '0', place)}", detail)


def read_calendar(council: Council, person: Person, path: str) -> dict[str, str]:
    """Return each event's lines, by its UID without the host."""
    text = re.sub(r"\r\n[ \t]|\\(?=[,;])", "", council.open(person, path).response.text)
    events = (" ".join(event.split()) for event in text.split("BEGIN:VEVENT")[1:])
    return {re.search(r"UID:([^@ ]+)", event)[1]: event for event in events}


def check_tasks(council: Council, readers: list[Person]) -> None:
    """The tasks that changed last have their body and deadline on page, list and calendar."""
    with council.server.office.connect() as connection:
        ids = connection.scalars(LATEST_TASKS).all()
        latest = [get_or_404(connection, Task, int(id)) for id in ids]
    clerk, feed = readers[0], "/office/tasks/feed/ics"
    calendars = [read_calendar(council, reader, feed) for reader in readers]
    for task in latest:
        fact, day = "a task's body and deadline", f"{task.due:%d/%m/%Y}"
        if opens(page := council.open(clerk, f"/office/tasks/{task.id}")):
            expect(council, fact, page.path, page.words(), task.body, day)
        listed = council.open(clerk, f"/office/tasks?q={task.code}")
        if row := listed.words(f"//main//tbody/tr[contains(., '{task.code}')]"):
            expect(council, fact, "/office/tasks", row, task.body, day)
        for event in filter(None, (events.get(f"task-{task.id}") for events in calendars)):
            start = f"DTSTART;VALUE=DATE:{task.due:%Y%m%d}"
            expect(council, fact, feed, event, f"LOCATION:{task.body}", start)


def check_meetings(council: Council, readers: list[Person]) -> None:
    """The bodies' planned meetings have their time and place on their page and in calendars."""
    schedule, feed = council.server.schedule, "/office/calendar/feed/ics"
    calendars = [read_calendar(council, reader, feed) for reader in readers]
    for number, outline in schedule.outlines.items():
        is_planned = outline.session.stage is Stage.PLANNED and number not in schedule.deleted
        if not (outline.host and is_planned):
            continue
        meeting, fact = council.server.meeting(number), "a meeting's time and place"
        first = min(sitting.starts for sitting in meeting.sittings.values())
        start = datetime.fromisoformat(first).replace(tzinfo=HALL_ZONE)
        venue = meeting.session.venue
        if opens(page := council.open(readers[0], f"/office/meetings/{number}")):
            when = f"{start:%H:%M}", f"{start:%d/%m/%Y}"
            expect(council, fact, page.path, page.words(), venue, *when)
        for event in filter(None, (events.get(f"meeting-{number}") for events in calendars)):
            moment = f"DTSTART:{start.astimezone(UTC):%Y%m%dT%H%M}"
            expect(council, fact, feed, event, venue, moment)


def check_results(council: Council) -> None:
    """Open data has the journal's count of each published vote, and no annulled vote."""
    path = "/data/votes.csv"
    published = council.open(council.people.present[CITIZEN], path)
    lines = published.response.text.lstrip("\ufeff").splitlines(keepends=True)
    for row in csv.DictReader(lines if opens(published) else ()):
        vote = council.server.meeting(int(row["session"])).votes[row["id"]]
        if vote.stage is VoteStage.ANNULLED:
            council.report(f"disagreement: an annulled vote in {path}", row["url"])
        elif vote.tally and row["for"]:
            told = f"({row['for']}, {row['against']}, {row['abstain']})"
            counted = vote.tally.in_favour, vote.tally.against, vote.tally.abstain
            expect(council, "a vote's count", path, told, str(counted))
