"""A person's notices and the topics that are mailed to them, opened with card and PIN."""

from starlette.responses import Response

from db.engine import write
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.home.my_work.own_pages import page_of_matter
from office.kit.changes import change
from office.kit.formats import parse_id
from office.kit.notices import views as notices
from office.kit.notices.formatting import topics
from office.kit.notices.inbox import find_notice, list_notices, mark_read
from office.kit.notices.mail import OWN_PATH, get_mailbox
from office.kit.notices.tables import mailbox
from office.kit.rendering import render


def index(request: PageRequest) -> Response:
    rows = list_notices(request.db, request.session.person)
    summaries = [notices.summarize(request, row) for row in rows]
    return render(request, "my_work/notices.html", notices=summaries, home=OWN_PATH)


def read_all(request: PageRequest) -> Response:
    notices.read_all(request)
    return request.redirect(OWN_PATH)


def detail(request: PageRequest) -> Response:
    """Mark a notice as read. Redirect to its page if the user may open it, or else show it."""
    person = request.session.person
    with write(request.site.office) as connection:
        row = find_notice(connection, person, parse_id(request.path["notice"]))
        if row is None:  # a mail outlives its notice
            return request.redirect(OWN_PATH)
        mark_read(connection, person, row.id, row.id, request.now)
        own_page = page_of_matter(connection, person, row.link, request.now)
    # With `words`, the notice's page has just refused this user.
    for target in () if "words" in request.query else (own_page, row.link):
        if target and target != OWN_PATH and may_see(request.site, request.user, target):
            return request.redirect(target)
    return render(
        request,
        "my_work/notice.html",
        notice=notices.summarize(request, row),
        is_staff_page=row.link.startswith("/office"),
    )


def settings(request: PageRequest) -> Response:
    """Show and save which topics are mailed. The address cannot be changed with only a PIN."""
    language = request.user.language
    box = get_mailbox(request.db, request.session.person)
    if request.form and box:
        muted = notices.muted_topics(request, box.muted)
        with change(request.site.office, request.acting_user, request.now) as tx:
            tx.update(mailbox, box.id, muted=muted)
        return request.redirect(f"{OWN_PATH}/settings?saved")
    return render(
        request,
        "my_work/mail_settings.html",
        address=box.address if box else "",
        muted=box.muted.split() if box else [],
        topics=topics(language),
        saved="saved" in request.query,
    )
