"""Registers written decisions. They stay on when a council switches opinion forms off."""

from functools import partial

from hub.auth.service import Door
from hub.web.access import ACCOUNT_HOLDERS, SEAT_DOOR, STAFF_DOOR, Allowed
from office.kit.notices.failures import MAIL_KINDS
from office.kit.rights import INSIDE
from office.kit.rights.groups import LEADERS, OFFICE
from office.kit.search.sources import ListSearch
from office.kit.slice import Area, Entry, Page, Slice
from office.opinions.decisions import mail, papers, step_views, views
from office.opinions.decisions.failed_mail import FAILED_MAIL
from office.opinions.decisions.rules import OFFICE_PATH, OWN_PATH, RESOLUTION_PAPER, RESULT_PAPER
from office.opinions.decisions.today import today


def _pages(base: str, allowed: Allowed, doors: tuple[Door, ...]) -> list[Page]:
    """Return the pages below `base`. The handlers check the rights on each decision.

    A refused form leaves the browser at the form's address, so that shows the decision too.
    """
    page = partial(Page, doors=doors)
    one = f"{base}/{{id}}"
    return [
        page(base, allowed, views.index),
        page(f"{base}/new", allowed, views.edit, views.edit),
        page(one, allowed, views.detail),
        page(f"{one}/edit", allowed, views.edit, views.edit),
        page(f"{one}/files", allowed, views.detail, step_views.change_files, file=True),
        page(f"{one}/files/{{file}}", allowed, views.download),
        page(f"{one}/{{step}}", allowed, views.detail, step_views.take_step),
    ]


SLICE = Slice(
    pages=[
        *_pages(OFFICE_PATH, OFFICE | LEADERS | INSIDE, STAFF_DOOR),
        *_pages(OWN_PATH, ACCOUNT_HOLDERS, SEAT_DOOR),
    ],
    entries=[
        Entry(
            Area.MEETINGS,
            "decisions.in_writing",
            OFFICE_PATH,
            also="/office/opinions",
            order=5,
            keywords="decisions.keywords",
        )
    ],
    search=[ListSearch("decisions.title", views.search_hits)],
    papers={kind: partial(papers.load_draft, kind) for kind in (RESULT_PAPER, RESOLUTION_PAPER)},
    hooks=[MAIL_KINDS.implement(lambda: [FAILED_MAIL])],
    jobs=[mail.LETTERS],
    today=today,
    manual="convening",
)
