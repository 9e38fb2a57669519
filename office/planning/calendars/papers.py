"""The weekly work schedule (lịch công tác tuần) in official form."""

from datetime import date
from functools import partial

from hub.catalogue import LANGUAGES, text
from hub.web.requests import PageRequest
from office.kit.calendar_entries import Audience, CalendarEntry
from office.kit.council.profile import current_profile
from office.papers.registers.books import paper_mark
from office.planning.calendars.rules import by_day, hours_on, part_of_day, week_title
from office.planning.calendars.store import shared_entries
from office.text.official.document import Cell, Paragraph, Printout, Style, Table, hand_signers
from office.text.official.texts import place_of

COLUMNS = {"day": 12, "time": 10, "content": 26, "chair": 15, "attendees": 18, "place": 19}

t = partial(text, LANGUAGES[0])


def weekly_schedule(request: PageRequest, first: date, last: date, body: str) -> Printout:
    """Return the printed schedule of a week, for one body or, without `body`, for all.

    Paper is passed around, so it has no private entries.
    """
    shared = shared_entries(request.site, first, last, Audience.COUNCIL)
    entries = [entry for entry in shared if not body or body in entry.bodies]
    council = request.site.council()
    today = request.today
    return Printout(
        kind=t("calendars.paper_kind"),
        title=week_title(LANGUAGES[0], first, last),
        council=council,
        dateline=t(
            "calendars.dateline",
            place=current_profile().place or place_of(council),
            day=f"{today:%d}",
            month=f"{today:%m}" if today.month < 3 else today.month,
            year=today.year,
        ),
        blocks=(
            Paragraph(body[:200] or t("calendars.paper_of"), Style.CENTRED),
            _table(by_day(entries, first, last)),
            Paragraph(t("calendars.paper_note"), Style.BASIS),
        ),
        signers=hand_signers(t("calendars.paper_signer")),
        recipients=tuple(t("calendars.paper_recipients").splitlines()),
        mark=paper_mark(request),
        made_at=request.now,
    )


def _table(days: dict[date, list[CalendarEntry]]) -> Table:
    """Return the week's table, with one row for each entry. Empty weekend days are left out."""
    rows: list[tuple[str, ...]] = []
    cells = []
    for day, entries in days.items():
        if not entries and day.isoweekday() > 5:
            continue
        name = t(f"dates.weekday_{day.isoweekday()}") + f"\n{day:%d/%m}"
        of_day = [_cells_of(entry, day) for entry in entries] or [("",) * (len(COLUMNS) - 1)]
        cells.append(Cell(len(rows) + 1, 0, 1, len(of_day), ((name, "b"),)))
        rows += [("" if index else name, *row) for index, row in enumerate(of_day)]
    heads = tuple(t(f"calendars.{column}") for column in COLUMNS)
    return Table(heads, tuple(rows), tuple(COLUMNS.values()), tuple(cells))


def _cells_of(entry: CalendarEntry, day: date) -> tuple[str, ...]:
    """Return an entry's cells for a day: time, content, chair, attendees and place."""
    hours = hours_on(entry, day)
    time = t(f"calendars.part_{part_of_day(hours)}") + "\n" + hours.replace("–", "– ")
    remarks = (t("calendars.tentative") if entry.tentative else "", entry.note)
    content = entry.title + "".join(f" ({remark})" for remark in remarks if remark)
    return time.strip(), content, entry.chair, entry.attendees, entry.place
