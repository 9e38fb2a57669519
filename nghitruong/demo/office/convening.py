"""The made-up council's notice, sent twenty days before the opening, and most replies."""

from datetime import timedelta

from hub.auth.audit import ActingUser
from hub.auth.service import DAY
from hub.clock import localtime
from hub.web.users import Site
from office.kit.changes import change
from office.planning.convening import mail, queries
from office.planning.convening.rules import events_of, opening_of
from office.planning.convening.tables import replies
from office.sessions.members.rules import roster_of

CLERK = ActingUser("VP01", "")
DETAILS = {"number": "128/GTT-HĐND", "place": "Hương Giang", "signer_post": "Chủ tịch", "note": ""}
ABSENT = {
    17: "Điều trị ở bệnh viện, cả ba ngày",
    45: "Công tác nước ngoài, ngày thứ nhất",
    66: "Việc gia đình, chiều ngày thứ ba",
    81: "Thi cuối khóa, ngày thứ hai",
}
SILENT = (6, 25, 31, 33, 53, 64, 65, 68, 69, 74)


def add_demo_notice(site: Site) -> None:
    session, meeting, sent = site.sessions.current() or 0, site.at_hand(), site.now() - 22 * DAY
    roster, day = roster_of(meeting), localtime(sent).date()
    signer = meeting.people["HG001"].name
    with change(site.office, CLERK, sent) as tx:
        days = {"day": day, "answer_by": day + timedelta(days=13)}
        mail.store_details(tx, session, {**DETAILS, **days, "signer": signer})
        summons = queries.draft_of(
            tx.connection, session, meeting, day, site.auth.settings.language
        )
        if summons:
            mail.publish(tx, session, summons, roster)
        rows = [
            {"person": delegate.id, "recorded_by": delegate.id, "reason": ABSENT.get(place, "")}
            | {"attends": place not in ABSENT}
            for place, delegate in enumerate(roster)
            if place not in SILENT
        ]
        same = {"session": session, "at": sent + DAY, "opening": opening_of(events_of(meeting))}
        tx.connection.execute(replies.insert().values(same), rows)
