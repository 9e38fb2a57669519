"""One's own notices, and the page that says which of them are mailed."""

from typing import Any, NamedTuple

from sqlalchemy import Row, select
from starlette.responses import Response

from db.engine import write
from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import Refused
from hub.web.asking import Ask
from office.kit.changes import change
from office.kit.forms import EmailField, Form
from office.kit.lists.page import ids_in
from office.kit.notices.inbox import mark_read, notices_of
from office.kit.notices.mail import PATH, enqueue_trial, mailbox_of
from office.kit.notices.tables import mailbox, notice
from office.kit.notices.wording import lines_of, topics
from office.kit.rendering import show


class ShownNotice(NamedTuple):
    id: int
    new: bool
    when: str
    headline: str
    detail: str


class MailboxForm(Form):
    address = EmailField("notices.address", width=6)


def front(ask: Ask) -> Response:
    """Show the notices as a page, or with `?drawer` as the part that a script lays over one."""
    with ask.site.office.connect() as connection:
        notices = [_shown(ask, row) for row in notices_of(connection, ask.session.person)]
    template = "drawer" if "drawer" in ask.query else "front"
    return show(ask, f"notices/{template}.html", notices=notices)


def read_all(ask: Ask) -> Response:
    """Mark those as read that were shown; what has come since stays new."""
    with write(ask.site.office) as connection:
        for last in ids_in([ask.form.get("last", "")]):
            mark_read(connection, ask.session.person, 0, last, ask.now)
    return ask.go(PATH)


def follow(ask: Ask) -> Response:
    """Mark a notice as read and go to what it is about."""
    person, wanted = ask.session.person, notice.c.id.in_(ids_in([ask.path["notice"]]))
    with write(ask.site.office) as connection:
        row = connection.execute(select(notice).where(wanted, notice.c.person == person)).first()
        if row is None:
            raise Refused("doors.no_page")
        mark_read(connection, person, row.id, row.id, ask.now)
    return ask.go(row.link)


def settings(ask: Ask) -> Response:
    """Show one's address and the topics that are mailed."""
    with ask.site.office.connect() as connection:
        box = mailbox_of(connection, ask.session.person)
    form = MailboxForm(ask.here.language, stored=box._mapping if box else None)
    return _settings(ask, form, box.muted.split() if box else [])


def save_settings(ask: Ask) -> Response:
    """Keep address and topics, and send a test message if that key was pressed."""
    person, language = ask.session.person, ask.here.language
    form = MailboxForm(language, ask.form)
    form.address.required = "trial" in ask.form
    muted = sorted(topics(language).keys() - ask.ticked.get("topic", []))
    if not form.accepted():
        return _settings(ask, form, muted)
    values = {**form.data, "language": language, "muted": " ".join(muted)}
    with change(ask.site.office, ask.by, ask.now) as c:
        if box := mailbox_of(c.connection, person):
            c.update(mailbox, box.id, **values)
        else:
            c.insert(mailbox, person=person, **values)
    if "trial" not in ask.form:
        return ask.go(f"{PATH}/settings?saved")
    with write(ask.site.office) as connection:
        enqueue_trial(connection, person, values["address"], language, ask.now)
    return ask.go("/office/jobs")


def _settings(ask: Ask, form: MailboxForm, muted: list[str]) -> Response:
    values = {"muted": muted, "topics": topics(ask.here.language), "saved": "saved" in ask.query}
    return show(ask, "notices/settings.html", 400 if form.errors else 200, form=form, **values)


def _shown(ask: Ask, row: Row[Any]) -> ShownNotice:
    lines = lines_of(row, ask.here.language)
    return ShownNotice(row.id, row.read_at is None, _when(ask, row.at), *lines)


def _when(ask: Ask, at: int) -> str:
    then = hall_time(at)
    days = (hall_time(ask.now).date() - then.date()).days
    if days == 0:
        return f"{then:%H:%M}"
    weekday = text(ask.here.language, f"dates.weekday_{then.isoweekday()}")
    return weekday if 0 < days < 7 else f"{then:%d/%m/%y}"
