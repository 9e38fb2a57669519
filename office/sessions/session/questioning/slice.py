"""Registers questioning and its report."""

from office.kit.roles import QUESTION_TIME_ROLES
from office.kit.slice import SESSION, Area, Entry, Page, Period, Slice
from office.sessions.session.questioning import today, views

SLICE = Slice(
    manual="questioning",
    pages=[
        Page(f"{SESSION}/questioning", QUESTION_TIME_ROLES, get=views.index),
        Page(f"{SESSION}/questioning/report", QUESTION_TIME_ROLES, get=views.show_report),
        Page(f"{SESSION}/questioning/report/pdf", QUESTION_TIME_ROLES, get=views.pdf),
        Page(
            f"{SESSION}/questioning/act/{{act}}",
            QUESTION_TIME_ROLES,
            post=views.change,
            fields=views.FIELDS,
        ),
    ],
    entries=[
        Entry(
            Area.MEETINGS,
            "office.way_questioning",
            f"{SESSION}/questioning",
            pages=[f"{SESSION}/voter-questions", f"{SESSION}/voter-questions/{{page}}"],
            period=Period.DURING,
            order=10,
        )
    ],
    today=today.today,
)
