"""Registers printed sheets and counts from paper."""

from office.kit.roles import COUNTING, SET_UP, SETTLING
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.session.paper import counts, desk_counts, pages, sheet_counts, today

SLICE = Slice(
    manual="preparing",
    pages=[
        Page(f"{SESSION}/paper", SET_UP, get=pages.front),
        Page(f"{SESSION}/paper/{{sheet}}", SET_UP, get=pages.one),
        Page(f"{SESSION}/paper/{{sheet}}/pdf", SETTLING, get=pages.pdf),
        Page(f"{SESSION}/paper/{{sheet}}/docx", SET_UP, get=pages.docx),
        Page(f"{SESSION}/counts", COUNTING, get=counts.front),
        Page(f"{SESSION}/counts/{{vote}}", COUNTING, post=counts.enter),
        Page(f"{SESSION}/counts/{{vote}}/confirm", COUNTING, post=counts.confirm),
        Page(
            f"{SESSION}/counts/committee",
            COUNTING,
            post=sheet_counts.committee,
            fields=sheet_counts.MOST_MEMBERS,
        ),
        Page(
            f"{SESSION}/counts/{{vote}}/sheets",
            COUNTING,
            get=sheet_counts.page,
            post=sheet_counts.enter,
            fields=sheet_counts.MOST_FIELDS,
        ),
        Page(f"{SESSION}/counts/{{vote}}/sheets/confirm", COUNTING, post=sheet_counts.confirm),
        Page(
            f"{SESSION}/counts/{{vote}}/counter",
            COUNTING,
            get=desk_counts.as_json(desk_counts.token),
            post=desk_counts.as_json(desk_counts.counter),
        ),
        Page(
            f"{SESSION}/counts/{{vote}}/figures",
            COUNTING,
            post=desk_counts.as_json(desk_counts.enter),
        ),
        Page(f"{SESSION}/counts/{{vote}}/record", COUNTING, get=desk_counts.record),
    ],
    entries=[
        Entry(Area.MINUTES, "office.way_paper", f"{SESSION}/paper"),
        Entry(Area.MINUTES, "office.way_counts", f"{SESSION}/counts"),
    ],
    today=today.today,
)
