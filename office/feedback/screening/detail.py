"""The page of one case. The reporter's words are for the centre's staff alone."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.auth import accounts
from office.feedback import public
from office.feedback.photos.keeping import photos_of
from office.feedback.rights import READ, SCREEN
from office.feedback.rules import AnswerState
from office.feedback.screening import acting, acts, pile
from office.feedback.screening.conditions import NEEDS
from office.feedback.screening.reading import Voices, alike, asked, preview_of, steps_of
from office.feedback.tables import answers, cases
from office.kit.rendering import show
from office.kit.rights import actor_of, may

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask

MOST_MERGED = 50


def one(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        case = asked(connection, ask, READ)
        given = select(answers).filter_by(feedback=case["id"]).order_by(answers.c.id)
        merged = select(cases).filter_by(same_as=case["id"]).limit(MOST_MERGED)
        values = {
            "steps": steps_of(connection, case["id"]),
            "photos": photos_of(connection, case["id"]),
            "answers": connection.execute(given.where(answers.c.state != AnswerState.DRAFT)).all(),
            "main": public.main_case(connection, case),
            "merged": connection.execute(merged).all(),
            "staff": may(actor_of(ask), SCREEN, case) and _for_staff(connection, ask, case),
        }
    names = accounts.names(ask.site.doors)
    return show(ask, "screening/case.html", 200, case=case, today=ask.today, names=names, **values)


def _for_staff(connection: Connection, ask: Ask, case: RowMapping) -> dict[str, Any]:
    needs = connection.execute(select(*NEEDS.values()).where(cases.c.id == case["id"])).one()
    voices = Voices(connection, ask, case["id"])
    return {
        "voices": voices,
        "acts": acts.fitting(connection, case),
        "needs": [name for name, holds in zip(NEEDS, needs, strict=True) if holds],
        "alike": alike(connection, case, voices, ask.today),
        "letter": acts.letter_of(connection, case),
        "preview": preview_of(ask, case),
        "done": acting.done(connection, ask),
        "undone": "undone" in ask.query,
        "seen": acting.last_step(connection, case),
        "left": pile.left(connection),
    }
