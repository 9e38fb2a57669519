"""Signing on a session's checklist: how it will be done, and how far it is."""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.hooks import ChecklistItem, Phase
from office.outgoing.operations import STANDING, State
from office.outgoing.queries import hidden
from office.outgoing.tables import outgoing
from office.session.access import SessionContext
from office.signing.papers import PATH

AUTHORITIES = "/office/admin/authorities"


def checklist(request: PageRequest, context: SessionContext) -> Iterator[ChecklistItem]:
    """Yield two items: whether papers are signed digitally, and whether all are issued."""
    t = partial(text, request.user.language)
    digital = any(request.site.auth.settings.signing_roots_dir.glob("*"))
    yield ChecklistItem(
        phase=Phase.PAPERS,
        title=t("signing.step_method"),
        detail=t("signing.step_digital" if digital else "signing.step_on_paper"),
        act=t("signing.step_authorities"),
        path=AUTHORITIES,
        done=True,  # paper always works
    )
    query = (
        select(*outgoing.c["id", "state"]).filter_by(session=context.number).where(~hidden(request))
    )
    with request.site.office.connect() as connection:
        papers = connection.execute(
            query.where(outgoing.c.state.in_(STANDING)).order_by(outgoing.c.id)
        ).all()
    waiting = [paper for paper in papers if paper.state != State.ISSUED]
    on_paper = waiting and (not digital or waiting[0].state == State.NUMBERED)
    done = bool(papers) and not waiting
    yield ChecklistItem(
        phase=Phase.SIGNING,
        title=t("signing.step_sign"),
        detail=t("signing.step_issued" if done else "signing.step_waiting"),
        act=t("signing.step_sign"),
        path=f"/office/outgoing/{waiting[0].id}" if on_paper else PATH,
        done=done,
    )
