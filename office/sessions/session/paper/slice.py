"""Registers printed sheets and counts from paper."""

from office.kit.roles import ORGANIZERS, ORGANIZERS_AND_CHAIR, VOTE_COUNT_ROLES
from office.kit.slice import SESSION, Area, Entry, Page, Period, Slice
from office.sessions.session.paper import counts, desk_counts, misjudged, sheet_counts, today, views
from office.sessions.session.start.hooks import CHECKLIST

SLICE = Slice(
    manual="preparing",
    pages=[
        Page(f"{SESSION}/paper", ORGANIZERS, get=views.index),
        Page(f"{SESSION}/paper/{{sheet}}", ORGANIZERS, get=views.show_sheet),
        Page(f"{SESSION}/paper/{{sheet}}/pdf", ORGANIZERS_AND_CHAIR, get=views.pdf),
        Page(f"{SESSION}/paper/{{sheet}}/docx", ORGANIZERS, get=views.docx),
        Page(f"{SESSION}/counts", VOTE_COUNT_ROLES, get=counts.index),
        Page(f"{SESSION}/counts/{{vote}}", VOTE_COUNT_ROLES, post=counts.enter),
        Page(f"{SESSION}/counts/{{vote}}/confirm", VOTE_COUNT_ROLES, post=counts.confirm),
        Page(
            f"{SESSION}/counts/committee",
            VOTE_COUNT_ROLES,
            post=sheet_counts.committee,
            fields=sheet_counts.MOST_MEMBERS,
        ),
        Page(
            f"{SESSION}/counts/{{vote}}/sheets",
            VOTE_COUNT_ROLES,
            get=sheet_counts.page,
            post=sheet_counts.enter,
            fields=sheet_counts.MOST_FIELDS,
        ),
        Page(
            f"{SESSION}/counts/{{vote}}/sheets/confirm", VOTE_COUNT_ROLES, post=sheet_counts.confirm
        ),
        Page(
            f"{SESSION}/counts/{{vote}}/counter",
            VOTE_COUNT_ROLES,
            get=desk_counts.as_json(desk_counts.token),
            post=desk_counts.as_json(desk_counts.counter),
        ),
        Page(
            f"{SESSION}/counts/{{vote}}/figures",
            VOTE_COUNT_ROLES,
            post=desk_counts.as_json(desk_counts.enter),
        ),
        Page(f"{SESSION}/counts/{{vote}}/record", VOTE_COUNT_ROLES, get=desk_counts.record),
    ],
    entries=[
        Entry(
            Area.MEETINGS, "office.way_paper", f"{SESSION}/paper", period=Period.DURING, order=12
        ),
        Entry(
            Area.MEETINGS,
            "office.way_counts",
            f"{SESSION}/counts",
            after_opening=True,
            period=Period.DURING,
            order=11,
        ),
    ],
    today=today.today,
    hooks=[CHECKLIST.implement(misjudged.checklist)],
    jobs=[misjudged.CHECK],
)
