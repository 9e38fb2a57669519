"""Registers a lead's pages, and the centre's for entering and checking an answer."""

from functools import partial

from hub.auth.service import Door
from hub.web.access import ANYBODY, STAFF_DOOR, Allowed
from office.casework.assignments.kinds import ASSIGNMENT_KIND, AssignmentKind
from office.casework.assignments.lists import count_owed, filtered
from office.casework.assignments.refusals import keeping_text
from office.casework.feedback.answer_links import LINKS
from office.casework.feedback.cases import (
    answer_views,
    link_views,
    lists,
    relay_views,
    request_views,
    review_views,
)
from office.casework.feedback.cases.failed_mail import FAILED_MAIL
from office.casework.feedback.cases.reminders import REMINDERS
from office.casework.feedback.mail import MAIL_AGAIN, OUTBOX, REQUESTS
from office.casework.feedback.permissions import ANSWER, SCREEN
from office.casework.feedback.store import PATH, WORK
from office.casework.feedback.tables import cases
from office.kit.live.sockets import changes_page
from office.kit.notices.failures import MAIL_KINDS
from office.kit.search.sources import OwnSearch
from office.kit.slice import Area, Entry, Page, Slice

LEAD_PATH = f"{WORK}/{{id}}"
CENTRE_PATH = f"{PATH}/{{id}}"
LINK_PATH = f"{LINKS.keys.path}/{{key}}"


def _request_page(
    home: str, allowed: Allowed, name: str, doors: tuple[Door, ...] = STAFF_DOOR
) -> Page:
    handler = partial(request_views.page, name)
    return Page(f"{home}/{name.replace('_', '-')}", allowed, handler, handler, doors=doors)


def _lead_pages(home: str, allowed: Allowed, doors: tuple[Door, ...]) -> list[Page]:
    return [
        Page(home, allowed, answer_views.page, answer_views.act, file=True, doors=doors),
        *(
            _request_page(home, allowed, name, doors)
            for name in ("extension", "question", "not_ours")
        ),
    ]


SLICE = Slice(
    pages=keeping_text(
        [
            Page(WORK, ANSWER.allowed, partial(filtered, lists.WORKLIST)),
            changes_page(f"{WORK}/changes", ANSWER.allowed | SCREEN.allowed, tables=cases.name),
            *_lead_pages(LEAD_PATH, ANSWER.allowed, STAFF_DOOR),
            LINKS.zalo_page(),
            *LINKS.logged(_lead_pages(LINK_PATH, ANYBODY, ())),
            *LINKS.logged(
                [Page(f"{LINK_PATH}/photo/{{photo}}", ANYBODY, link_views.send_photo, doors=())]
            ),
            Page(f"{CENTRE_PATH}/link", SCREEN.allowed, link_views.page, link_views.act),
            Page(
                f"{CENTRE_PATH}/answer",
                SCREEN.allowed,
                answer_views.page,
                answer_views.act,
                file=True,
            ),
            _request_page(f"{CENTRE_PATH}/answer", SCREEN.allowed, "extension"),
            Page(f"{CENTRE_PATH}/relay", SCREEN.allowed, relay_views.page, relay_views.page),
            Page(f"{CENTRE_PATH}/review", SCREEN.allowed, review_views.page, review_views.decide),
        ]
    ),
    entries=[
        Entry(
            Area.FOLLOW_UP,
            "cases.title",
            WORK,
            partial(count_owed, lists.WORKLIST),
            tab="cases.tab",
            parent="/office/assignments",
        )
    ],
    search=[OwnSearch("cases.title", lists.find, {})],
    jobs=[OUTBOX.job, MAIL_AGAIN],
    hooks=[
        ASSIGNMENT_KIND.implement(AssignmentKind(lists.WORKLIST, REMINDERS, REQUESTS)),
        MAIL_KINDS.implement(lambda: [FAILED_MAIL]),
    ],
    today=lists.today,
    manual="feedback-answering",
)
