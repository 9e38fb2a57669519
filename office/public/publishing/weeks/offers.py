"""Lists the weeks of the work schedule that have entries marked public, for the publishing page."""

from collections import defaultdict
from datetime import date

from hub.catalogue import LANGUAGES
from hub.web.users import Site
from office.kit.calendar_entries import Audience, CalendarEntry
from office.kit.forms.fields import YEARS
from office.planning.calendars.rules import by_day, hours_on, week_of, week_title
from office.planning.calendars.store import shared_entries
from office.public.publishing.editions import EditionDraft
from office.public.publishing.kinds import Kind, make_offers
from office.public.publishing.weeks.public import WEEKS, ScheduleEntry, Week

EARLIEST = date(YEARS.start, 1, 1)
LATEST = date(YEARS.stop, 1, 1)


def planned_weeks(site: Site, since: date = EARLIEST) -> list[Week]:
    """Return the weeks from a Monday on as they stand now, the latest first."""
    entries = defaultdict(list)
    for entry in shared_entries(site, since, LATEST, Audience.PORTAL):
        starts = date.fromisoformat(entry.starts[:10])
        ends = date.fromisoformat(max(entry.starts, entry.ends)[:10])
        for day in by_day((), max(since, starts), ends):
            entries[week_of(day)].append(_on_day(entry, day))
    return [
        Week(first=first, last=last, lines=tuple(sorted(found, key=lambda shown: shown.day)))
        for (first, last), found in sorted(entries.items(), reverse=True)
    ]


def draft_of(week: Week) -> EditionDraft:
    title = week_title(LANGUAGES[0], week.first, week.last)
    return EditionDraft(title=title, day=week.first, content=week)


def _on_day(entry: CalendarEntry, day: date) -> ScheduleEntry:
    return ScheduleEntry(
        choice=entry.choice,
        day=day,
        hours=hours_on(entry, day),
        title=entry.title,
        chair=entry.chair,
        attendees=entry.attendees,
        place=entry.place,
        tentative=entry.tentative,
    )


offers = make_offers(lambda _, request: planned_weeks(request.site), draft_of)
KIND = Kind(WEEKS, "calendars.weekly", offers, preview="publishing/week.html")
