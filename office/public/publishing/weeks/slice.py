"""Adds to-dos for weeks of the work schedule that are unpublished or have changed since."""

from collections.abc import Iterator

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.roles import RECORD_KEEPERS
from office.kit.slice import Slice
from office.kit.today import Todo
from office.planning.calendars.rules import week_of
from office.public.publishing.kinds import make_offers
from office.public.publishing.status import publication_statuses
from office.public.publishing.weeks.offers import draft_of, planned_weeks
from office.public.publishing.weeks.public import WEEKS
from office.public.publishing.weeks.sittings import CATCH_UP

TITLES = {"calendars.outdated": ("changed", "orphaned"), "calendars.unpublished": ("private",)}


def today(request: PageRequest) -> Iterator[Todo]:
    if not request.user.may(RECORD_KEEPERS):
        return
    monday = week_of(request.today)[0]
    weeks = planned_weeks(request.site, monday)
    offers = make_offers(lambda *_: weeks, draft_of)(request)
    statuses = publication_statuses(request.db, WEEKS, offers, request.now)
    states = [status.state for status in statuses if status.offer.key >= str(monday)]
    for title, wanted in TITLES.items():
        if count := sum(state in wanted for state in states):
            yield Todo(
                title=text(request.user.language, title, count=count),
                path=f"/office/publishing?kind={WEEKS}",
                act=text(request.user.language, "calendars.review"),
            )


SLICE = Slice(today=today, jobs=[CATCH_UP])
