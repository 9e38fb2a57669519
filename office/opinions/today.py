"""Opinion forms on "Việc hôm nay": a delegate's to answer, the office's to pass on."""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.clock import hall_time
from hub.web.asking import Ask
from office.kit.roles import SET_UP
from office.kit.today import Todo
from office.members.pages import DELEGATES
from office.opinions import records
from office.opinions.pages import PATH
from office.opinions.tables import forms


def today(ask: Ask) -> list[Todo]:
    with ask.site.office.connect() as connection:
        own = _to_answer(connection, ask) if ask.here.roles & DELEGATES else ()
        return [*own, *(_to_pass_on(connection, ask) if ask.here.roles & SET_UP else ())]


def _to_answer(connection: Connection, ask: Ask) -> Iterator[Todo]:
    say, person = partial(text, ask.here.language), ask.session.person
    answered = records.answered_by(connection, person)
    for inquiry in records.inquiries(connection, records.SENT, forms.c.deadline > ask.now):
        if inquiry.id not in answered and inquiry.delegate(person):
            then = hall_time(inquiry.deadline)
            title, act = (
                say("opinions.todo_answer", question=inquiry.question),
                say("opinions.give"),
            )
            yield Todo(
                title=title, path=inquiry.own_path, act=act, due=then.date(), hour=then.time()
            )


def _to_pass_on(connection: Connection, ask: Ask) -> Iterator[Todo]:
    say = partial(text, ask.here.language)
    untold = forms.c.submitted_at.is_(None), forms.c.shared_at.is_(None)
    found = select(*forms.c["id", "question", "deadline"]).where(records.SENT, *untold)
    for row in connection.execute(found):
        running = row.deadline > ask.now
        yield Todo(
            title=say("opinions.todo_running" if running else "opinions.todo_submit"),
            detail=row.question,
            path=f"{PATH}/{row.id}",
            act=say("opinions.see_result"),
            due=hall_time(row.deadline).date() if running else None,
            waiting=running,
        )
