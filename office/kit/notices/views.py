"""The user's notices and mail settings."""

from typing import NamedTuple

from starlette.responses import Response

from db.engine import write
from hub.catalogue import text
from hub.clock import localtime
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.kit.changes import change
from office.kit.council.modules import topics_off
from office.kit.formats import parse_id
from office.kit.forms import EmailField, Form
from office.kit.lists.page import parse_ids
from office.kit.notices.formatting import format_notice, topics
from office.kit.notices.inbox import NOTICE_CLOSED, find_notice, list_notices, mark_read
from office.kit.notices.mail import PATH, enqueue_trial, get_mailbox
from office.kit.notices.tables import Notice, mailbox
from office.kit.rendering import render
from office.kit.shortcuts import or_404


class NoticeSummary(NamedTuple):
    id: int
    new: bool
    when: str
    headline: str
    detail: str


class MailboxForm(Form):
    address = EmailField("notices.address", width=6)


def index(request: PageRequest) -> Response:
    notices = [summarize(request, row) for row in list_notices(request.db, request.session.person)]
    template = "drawer" if "drawer" in request.query else "front"
    return render(
        request,
        f"notices/{template}.html",
        notices=notices,
        home=PATH,
        closed="closed" in request.query,
    )


def read_all(request: PageRequest) -> Response:
    """Mark the displayed notices as read. Newer ones stay unread."""
    with write(request.site.office) as connection:
        for last in parse_ids([request.form.get("last", "")]):
            mark_read(connection, request.session.person, 0, last, request.now)
    return request.redirect(PATH)


def follow(request: PageRequest) -> Response:
    """Mark a notice as read and redirect to its link, if the user may still open that."""
    person = request.session.person
    with write(request.site.office) as connection:
        notice = or_404(find_notice(connection, person, parse_id(request.path["notice"])))
        mark_read(connection, person, notice.id, notice.id, request.now)
    link = notice.link
    is_closed = link.startswith("/office/") and not may_see(request.site, request.user, link)
    return request.redirect(NOTICE_CLOSED if is_closed else link)


def settings(request: PageRequest) -> Response:
    box = get_mailbox(request.db, request.session.person)
    form = MailboxForm(request.user.language, stored=box.as_dict() if box else None)
    return _render_settings(request, form, box.muted.split() if box else [])


def save_settings(request: PageRequest) -> Response:
    """Save the address and topics, and queue a test message if requested."""
    person = request.session.person
    language = request.user.language
    form = MailboxForm(language, request.form)
    form.address.required = "trial" in request.form
    if not form.accepted():
        return _render_settings(request, form, muted_topics(request, "").split())
    values = {**form.data, "language": language}
    with change(request.site.office, request.acting_user, request.now) as tx:
        if box := get_mailbox(tx.connection, person):
            tx.update(mailbox, box.id, muted=muted_topics(request, box.muted), **values)
        else:
            tx.insert(mailbox, person=person, muted=muted_topics(request, ""), **values)
    if "trial" not in request.form:
        return request.redirect(f"{PATH}/settings?saved")
    with write(request.site.office) as connection:
        enqueue_trial(connection, person, values["address"], language, request.now)
    return request.redirect("/office/jobs")


def muted_topics(request: PageRequest, stored: str) -> str:
    """Return the topics that a form leaves unticked, and the stored ones that it cannot show."""
    unticked = topics(request.user.language).keys() - request.form_lists.get("topic", [])
    hidden = (topic for topic in stored.split() if f"{topic}." in topics_off())
    return " ".join(sorted({*unticked, *hidden}))


def _render_settings(request: PageRequest, form: MailboxForm, muted: list[str]) -> Response:
    values = {
        "muted": muted,
        "topics": topics(request.user.language),
        "saved": "saved" in request.query,
    }
    return render(request, "notices/settings.html", form=form, **values)


def summarize(request: PageRequest, notice: Notice) -> NoticeSummary:
    headline, detail = format_notice(notice, request.user.language)
    when = _format_time(request, notice.at)
    return NoticeSummary(notice.id, notice.read_at is None, when, headline, detail)


def _format_time(request: PageRequest, at: int) -> str:
    then = localtime(at)
    days = (localtime(request.now).date() - then.date()).days
    if days == 0:
        return f"{then:%H:%M}"
    weekday = text(request.user.language, f"dates.weekday_{then.isoweekday()}")
    return weekday if 0 < days < 7 else f"{then:%d/%m/%y}"
