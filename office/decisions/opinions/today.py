"""Opinion forms on the to-do page ("Việc hôm nay")."""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.decisions.opinions import queries
from office.decisions.opinions.tables import forms
from office.decisions.opinions.views import PATH
from office.kit.roles import DELEGATES, ORGANIZERS
from office.kit.today import Todo


def today(request: PageRequest) -> list[Todo]:
    to_answer = _to_answer(request) if request.user.roles & DELEGATES else ()
    to_pass_on = _to_pass_on(request) if request.user.roles & ORGANIZERS else ()
    return [*to_answer, *to_pass_on]


def _to_answer(request: PageRequest) -> Iterator[Todo]:
    t, person = partial(text, request.user.language), request.session.person
    answered = queries.answered_by(request.db, person)
    for inquiry in queries.inquiries(
        request.db, request.today, queries.SENT, forms.c.deadline > request.now
    ):
        if inquiry.id not in answered and inquiry.delegate(person):
            then = localtime(inquiry.deadline)
            title = t("opinions.todo_answer", question=inquiry.question)
            action = t("opinions.give")
            yield Todo(
                title=title, path=inquiry.own_path, act=action, due=then.date(), hour=then.time()
            )


def _to_pass_on(request: PageRequest) -> Iterator[Todo]:
    t = partial(text, request.user.language)
    not_passed_on = forms.c.submitted_at.is_(None), forms.c.shared_at.is_(None)
    query = select(*forms.c["id", "question", "deadline"]).where(queries.SENT, *not_passed_on)
    for row in request.db.execute(query):
        running = row.deadline > request.now
        yield Todo(
            title=t("opinions.todo_running" if running else "opinions.todo_submit"),
            detail=row.question,
            path=f"{PATH}/{row.id}",
            act=t("opinions.see_result"),
            due=localtime(row.deadline).date() if running else None,
            waiting=running,
        )
