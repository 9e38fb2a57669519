"""The made-up province's roster: its session's delegates, one of whom has replaced a leaver."""

from datetime import date, timedelta

from hub.meeting.state.meeting import Meeting
from office.council.roster.operations import ONE_DAY, begin_term, get_or_create_unit
from office.council.roster.rules import DETAILS, parse_term
from office.council.roster.tables import details, mandates, phones
from office.kit.changes import Change
from office.kit.notices.tables import mailbox
from office.kit.rights.tables import post, suspension
from office.sessions.session.membership.plans import plan_of_meeting
from office.sessions.session.membership.rules import merge_list

STANDING = "Thường trực HĐND tỉnh"
LEAVER, LEAVER_NAME = "HG900", "Lương Thế Kiệt"


def add_demo_roster(tx: Change, meeting: Meeting, first_day: date) -> None:
    """Groups and committees have their members already. Rows go in together, to start quickly."""
    delegates = merge_list(plan_of_meeting(meeting), {}, {STANDING: "standing"}, {})
    term = begin_term(tx, *parse_term(meeting.session.term), first_day)
    whole_term = {"term": term.id, "first_day": first_day, "last_day": None, "reason": ""}
    rows = [
        {**whole_term, "person": one.person, "name": one.name, "sex": one.sex} for one in delegates
    ]
    by_election = first_day + timedelta(days=120)
    rows[-1]["first_day"] = by_election
    leaver = {"person": LEAVER, "name": LEAVER_NAME, "sex": "male"}
    departure = {"last_day": by_election - ONE_DAY, "reason": "Chuyển công tác khỏi địa phương"}
    rows.append({**whole_term, **leaver, **departure})
    added = {row["person"]: row for row in tx.insert_all(mandates, rows)}
    tx.insert(  # the leaver's, so that no meeting's figures change
        suspension,
        person=leaver["person"],
        first_day=first_day + timedelta(days=40),
        last_day=first_day + timedelta(days=70),
        paper="05/NQ-TTHĐND",
        end_paper="09/NQ-TTHĐND",
    )
    values = [
        {
            "mandate": added[one.person]["id"],
            "first_day": added[one.person]["first_day"],
            "field": field,
            "value": value,
        }
        for one in delegates
        for field in DETAILS
        if (value := getattr(one, field))
    ]
    tx.insert_all(details, values)
    _add_contacts(tx, [one.person for one in delegates[:-3]])
    in_standing = {
        "unit": get_or_create_unit(tx, "standing", STANDING, first_day),
        "first_day": first_day,
    }
    posts = [
        {**in_standing, "person": one.person, "title": held.title, "rank": held.rank}
        for one in delegates
        for held in one.positions
        if held.kind == "standing"
    ]
    tx.insert_all(post, posts)


def _add_contacts(tx: Change, people: list[str]) -> None:
    box = {"language": "vi", "muted": ""}
    tx.insert_all(
        mailbox,
        [{"person": key, "address": f"{key.lower()}@hdnd.example", **box} for key in people],
    )
    tx.insert_all(
        phones, [{"person": key, "phone": f"0950000{index:03}"} for index, key in enumerate(people)]
    )
