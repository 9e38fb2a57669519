"""Checks that all places which tell the same fact agree with what is stored.

A place that is silent about a fact, or closed to the reader, is no fault.
"""

import csv
import re
from collections import Counter
from datetime import UTC, date, datetime
from email.message import EmailMessage
from urllib.parse import quote, urlsplit

from sqlalchemy import func, select

from hub.meeting.kinds import Stage, VoteStage
from hub.meeting.rules.day_count import HALL_ZONE
from office.casework.tasks.store import get_task
from office.casework.tasks.tables import tasks
from office.kit.database.tables import changed_rows
from office.planning.convening.queries import issues_where
from office.planning.convening.tables import issues
from tests.office.sessions.members.council import words_of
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
MEETING_FACT, TASK_FACT = "a meeting's time and place", "a task's body and deadline"
SESSION_FACT = "a session's time and place"
TASK_IN_MAIL = re.compile(r"^Nhiệm vụ (\S+): .*\nTheo: .*\nHạn: (\S+)", re.MULTILINE)
COUNT_IN_MINUTES = re.compile(
    r"Kết quả: (\d+) đại biểu tán thành.*?(\d+) đại biểu không tán thành"
    r".*?(\d+) đại biểu không biểu quyết"
)
FACTS_IN_NOTICE = re.compile(r", khai mạc (?P<opening>[^.]*)\. .*?Địa điểm: (?P<venue>.*)")
OPENING_IN_MAIL = re.compile(r"^Khai mạc: (.*)", re.MULTILINE)
LATEST_MINUTES = 2


def check_agreement(council: Council) -> None:
    readers = council.people.regulars("clerk", "chair")
    check_tasks(council, readers)
    check_meetings(council, readers)
    check_sessions(council, readers)
    check_published_sessions(council)
    check_results(council)
    check_minutes(council, readers[0])


def expect(council: Council, fact: str, place: str, told: str, *stored: str) -> None:
    """Report a place whose words lack one of the stored values."""
    for value in stored:
        if " ".join(value.split()) not in told:
            detail = f"“{value}” is stored, and {place} says: {told[:300]}"
            council.report(f"disagreement: {fact} in {re.sub(r'[0-9]+', '0', place)}", detail)


def read_calendar(council: Council, person: Person, path: str) -> dict[str, str]:
    return parse_calendar(council.open(person, path).response.text)


def parse_calendar(calendar: str) -> dict[str, str]:
    """Return each event's lines, by its UID without the host."""
    text = re.sub(r"\r?\n[ \t]|\\(?=[,;])", "", calendar)
    events = (" ".join(event.split()) for event in text.split("BEGIN:VEVENT")[1:])
    return {re.search(r"UID:([^@ ]+)", event)[1]: event for event in events}


def check_tasks(council: Council, readers: list[Person]) -> None:
    """The tasks that changed last have their body and deadline on page, list and calendar."""
    with council.server.office.connect() as connection:
        ids = connection.scalars(LATEST_TASKS).all()
        latest = [get_task(connection, int(id)) for id in ids]
    clerk, feed = readers[0], "/office/tasks/feed/ics"
    calendars = [read_calendar(council, reader, feed) for reader in readers]
    for task in latest:
        fact, day = TASK_FACT, f"{task.due:%d/%m/%Y}"
        if opens(page := council.open(clerk, f"/office/tasks/{task.id}")):
            expect(council, fact, page.path, page.words(), task.body, day)
        listed = council.open(clerk, f"/office/tasks?q={task.code}")
        if row := listed.words(f"//main//tbody/tr[starts-with(normalize-space(), '{task.code}')]"):
            expect(council, fact, "/office/tasks", row, task.body, day)
        for event in filter(None, (events.get(f"task-{task.id}") for events in calendars)):
            start = f"DTSTART;VALUE=DATE:{task.due:%Y%m%d}"
            expect(council, fact, feed, event, f"LOCATION:{task.body}", start)


def time_and_place(council: Council, number: int) -> tuple[datetime, str]:
    meeting = council.server.meeting(number)
    first = min(sitting.starts for sitting in meeting.sittings.values())
    return datetime.fromisoformat(first).replace(tzinfo=HALL_ZONE), meeting.session.venue


def check_meetings(council: Council, readers: list[Person]) -> None:
    """The bodies' planned meetings have their time and place on page, paper and calendar."""
    schedule, feed = council.server.schedule, "/office/calendar/feed/ics"
    calendars = [read_calendar(council, reader, feed) for reader in readers]
    for number, outline in schedule.outlines.items():
        is_planned = outline.session.stage is Stage.PLANNED and number not in schedule.deleted
        if not (outline.host and is_planned):
            continue
        start, venue = time_and_place(council, number)
        if opens(page := council.open(readers[0], f"/office/meetings/{number}")):
            when = f"{start:%H:%M}", f"{start:%d/%m/%Y}"
            expect(council, MEETING_FACT, page.path, page.words(), venue, *when)
        paper = council.open(readers[0], f"/office/meetings/{number}/invitation?docx")
        if paper.status == 200 and not paper.text:
            told = " ".join(words_of(paper.response.content).split())
            when = f"{start:%H} giờ {start:%M}", f"ngày {start:%d} tháng", f"{start.month} năm"
            expect(council, MEETING_FACT, paper.path, told, venue, *when)
        for event in filter(None, (events.get(f"meeting-{number}") for events in calendars)):
            expect(council, MEETING_FACT, feed, event, venue, calendar_start(start))


def calendar_start(start: datetime) -> str:
    return f"DTSTART:{start.astimezone(UTC):%Y%m%dT%H%M}"


def timed_sittings(council: Council, number: int) -> dict[str, datetime]:
    """Return the planned start of each of a session's sittings that has an hour."""
    return {
        sitting.id: datetime.fromisoformat(sitting.starts).replace(tzinfo=HALL_ZONE)
        for sitting in council.server.meeting(number).sittings.values()
        if "T" in sitting.starts
    }


def check_sessions(council: Council, readers: list[Person]) -> None:
    """Sessions that are not over have their time and place on page, notice and calendar."""
    schedule, feed = council.server.schedule, "/office/calendar/feed/ics"
    calendars = [read_calendar(council, reader, feed) for reader in readers]
    with council.server.office.connect() as connection:
        uids = dict(connection.execute(select(issues.c.session, issues.c.uid)).all())
    for number, outline in schedule.outlines.items():
        if outline.host or outline.session.stage is Stage.CLOSED or number in schedule.deleted:
            continue
        session, starts = council.server.meeting(number).session, timed_sittings(council, number)
        if session.starts and opens(page := council.open(readers[0], f"/office/sessions/{number}")):
            day = f"{date.fromisoformat(session.starts[:10]):%d/%m/%Y}"
            expect(council, SESSION_FACT, page.path, page.words(), session.venue, day)
        check_notice(council, readers[0], number)
        for sitting, start in starts.items():
            uid = f"{uids.get(number, f'session-{number}')}-{quote(sitting, safe='')}"
            for event in filter(None, (events.get(uid) for events in calendars)):
                expect(council, SESSION_FACT, feed, event, session.venue, calendar_start(start))


def check_notice(council: Council, clerk: Person, number: int) -> None:
    """A convening notice in the usual wording has the session's venue and opening day."""
    meeting = council.server.meeting(number)
    planned = [sitting.starts for sitting in meeting.sittings.values() if sitting.starts]
    paper = council.open(clerk, f"/office/sessions/{number}/convening/file")
    if not planned or paper.status != 200 or paper.text:
        return
    if told := FACTS_IN_NOTICE.search(" ".join(words_of(paper.response.content).split())):
        day = date.fromisoformat(min(planned)[:10])
        when = f"ngày {day:%d} tháng", f"{day.month} năm {day.year}"
        expect(council, SESSION_FACT, paper.path, told["opening"], *when)
        expect(council, SESSION_FACT, paper.path, told["venue"], meeting.session.venue)


def check_published_sessions(council: Council) -> None:
    """The portal's pages and calendar have the time and place that its open data has."""
    citizen, feed = council.people.present[CITIZEN], "/feeds/sittings.ics"
    published = council.open(citizen, "/data/sessions.json")
    if published.status != 200:
        return
    events = {
        urlsplit(uid)._replace(scheme="", netloc="").geturl(): event
        for uid, event in read_calendar(council, citizen, feed).items()
    }
    for session in published.response.json():
        path, venue = urlsplit(session["url"]).path, session["venue"] or ""
        if opens(page := council.open(citizen, path)):
            expect(council, SESSION_FACT, page.path, page.words(), venue)
        for sitting in session["sittings"]:
            event = events.get(f"{path}#sitting-{sitting['id']}")
            if event and "T" in (sitting["starts"] or ""):
                start = datetime.fromisoformat(sitting["starts"]).replace(tzinfo=HALL_ZONE)
                expect(council, SESSION_FACT, feed, event, venue, calendar_start(start))


def check_mail(council: Council, mail: EmailMessage) -> None:
    """A mail that has just left has its task's deadline, or its meeting's time and place."""
    words = mail.get_body(("plain",)).get_content().replace("\r\n", "\n")
    for code, told in TASK_IN_MAIL.findall(words):
        with council.server.office.connect() as connection:
            due = connection.scalars(select(tasks.c.due).filter_by(code=code)).all()
        if len(due) == 1:
            expect(council, TASK_FACT, "a mail", told, f"{due[0]:%d/%m/%Y}")
    calendars = (part for part in mail.walk() if part.get_content_type() == "text/calendar")
    for calendar in calendars:
        for uid, event in parse_calendar(calendar.get_content()).items():
            if (found := re.fullmatch(r"meeting-(\d+)", uid)) and "STATUS:CANCELLED" not in event:
                start, venue = time_and_place(council, int(found[1]))
                when = f"{start:%H:%M}", f"{start:%d/%m/%Y}"
                expect(council, MEETING_FACT, "a mail", " ".join(words.split()), venue, *when)
                expect(council, MEETING_FACT, "a mail", event, venue, calendar_start(start))
            else:
                check_convening_mail(council, words, uid, event)


def check_convening_mail(council: Council, words: str, uid: str, event: str) -> None:
    """A convening mail and its invitation have the opening and venue of the notice last sent."""
    with council.server.office.connect() as connection:
        sent = issues_where(connection, issues.c.uid == uid)
    if not sent or f"SEQUENCE:{sent[0].sequence} " not in event:
        return
    summons = sent[0].summons
    expect(council, SESSION_FACT, "a mail", " ".join(words.split()), summons.venue)
    expect(council, SESSION_FACT, "a mail", event, summons.venue)
    start = datetime.fromisoformat(summons.events[0].starts).replace(tzinfo=HALL_ZONE)
    if "T" in summons.events[0].starts:
        expect(council, SESSION_FACT, "a mail", event, calendar_start(start))
    if opening := OPENING_IN_MAIL.search(words):
        when = f"ngày {start:%d} tháng", f"{start.month} năm {start.year}"
        expect(council, SESSION_FACT, "a mail", opening[1], *when)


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


def check_minutes(council: Council, clerk: Person) -> None:
    """Each count in the Word file of the latest minutes is that of a vote in the journal."""
    schedule = council.server.schedule
    begun = (n for n, outline in schedule.outlines.items() if outline.begun)
    held = [number for number in begun if council.server.meeting(number).votes]
    for number in sorted(held)[-LATEST_MINUTES:]:
        paper = council.open(clerk, f"/office/sessions/{number}/minutes/file")
        if paper.status != 200 or paper.text:
            continue
        tallies = filter(
            None, (vote.tally for vote in council.server.meeting(number).votes.values())
        )
        counted = Counter((tally.in_favour, tally.against, tally.abstain) for tally in tallies)
        found = COUNT_IN_MINUTES.findall(words_of(paper.response.content))
        if unknown := Counter(tuple(map(int, counts)) for counts in found) - counted:
            detail = f"{paper.path} has {list(unknown)}, and the journal {list(counted)}"
            council.report("disagreement: a vote's count in the minutes", detail)
