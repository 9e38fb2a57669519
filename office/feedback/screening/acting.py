"""The page of an act on a case, where it leads, and its undo."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from hub.meeting.base import Refused
from office.feedback.records import PATH, WORK
from office.feedback.rights import SCREEN
from office.feedback.rules import Reason, State
from office.feedback.screening import erasing, forms
from office.feedback.screening.acts import ACTS
from office.feedback.screening.reading import Leads, Voices, asked, steps_of
from office.feedback.tables import cases, steps
from office.kit.acts import act_key, act_once, changes_of
from office.kit.changes import revisions
from office.kit.lists.page import ids_in
from office.kit.notices.tables import notice
from office.kit.written import id_in
from office.registers.filling import show_form

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change, Revision

PILE = f"{PATH}/screen"
MOST_SKIPPED = 100


def skipped(ask: Ask) -> list[int]:
    """Return the reports that the clerk has left for later."""
    return ids_in(ask.query.get("skip", "").split("-"))[-MOST_SKIPPED:]


def skipping(*ids: int) -> str:
    return f"skip={'-'.join(map(str, ids))}"


def onwards(ask: Ask, page: str = PILE) -> str:
    return f"{page}?{skipping(*skipped(ask))}&done={act_key(ask)}"


def last_step(connection: Connection, case: RowMapping) -> int:
    """A form carries this, and not the row's version, which changes whenever somebody joins."""
    return max((it.id for it in steps_of(connection, case["id"])), default=0)


def page(name: str, ask: Ask) -> Response:
    refusal = None
    if ask.form and "check" not in ask.form:
        try:
            if leads_to := _do(name, ask):
                return ask.go(leads_to)
        except Refused as refused:
            refusal = refused
    with ask.site.office.connect() as connection:
        case = asked(connection, ask, SCREEN)
        if not ACTS[name].fits(connection, case):
            raise Refused("feedback.moved_on")
        values = {
            "voices": Voices(connection, ask, case["id"]),
            "steps": steps_of(connection, case["id"]),
            "units": Leads(connection, ask.today).units.values() if name == "pass" else (),
            "seen": last_step(connection, case),
        }
        values |= {"case": case, "name": name, "final": ACTS[name].final, "today": ask.today}
        form, way = ACTS[name].form(connection, ask, case), skipping(*skipped(ask))
        return show_form(ask, form, "screening/act.html", refusal=refusal, way=way, **values)


def _do(name: str, ask: Ask) -> str | None:
    act = ACTS[name]
    scans = erasing.sealed_photos(ask) if name == "letter" and ask.form.get("kind") else ()

    def work(c: Change) -> str | None:
        case = asked(c.connection, ask, SCREEN)
        stale = id_in(ask.form.get("seen", "")) != last_step(c.connection, case)
        if stale or not act.fits(c.connection, case):
            raise Refused("screening.changed")
        if not (form := act.form(c.connection, ask, case)).accepted():
            return None
        if isinstance(form, forms.LetterForm):
            form.scans = scans
        act.do(c, case, form)
        if act.final:
            return f"{PATH}/{case['id']}"
        own = f"{PATH}/{case['id']}?done={act_key(ask)}"
        return onwards(ask) if case["state"] == State.RECEIVED else own

    return act_once(ask, work)


def done(connection: Connection, ask: Ask) -> dict[str, Any] | None:
    """Return what the act named by `?done=` did, for the strip that offers to take it back."""
    act = ask.query.get("done", "")
    if not (made := _made(connection, ask, act)):
        return None
    step = next((it.after for it in made if it.table == steps.name), None)
    case = next(it.after for it in reversed(made) if _is_own(it, step))
    return {"act": act, "case": case, "step": step and step["step"]}


def _is_own(revision: Revision, step: dict[str, Any] | None) -> bool:
    """A merge changes two cases; its step says which was merged."""
    return revision.table == cases.name and (not step or revision.id == step["feedback"])


def _made(connection: Connection, ask: Ask, act: str) -> list[Revision]:
    """Return an act of the visitor on a case that still stands and has erased nothing."""
    changes = changes_of(connection, act, ask.session.person)
    made = revisions(connection, changes[0]) if changes else []
    tables = {it.table for it in made}
    erased = any(it.after and it.after.get("reason") == Reason.SECRET for it in made)
    sound = cases.name in tables and tables <= {cases.name, steps.name}
    return made if sound and not erased and not made[0].undoes else []


def undo(ask: Ask) -> Response:
    """The notices of the act go with it."""

    def take_back(c: Change) -> int:
        if not (made := _made(c.connection, ask, ask.form.get("undo", ""))):
            raise Refused("data.not_yours")
        c.undo(made[0].change)
        step = next((it.after for it in made if it.table == steps.name), None)
        case = int(next(it.id for it in made if _is_own(it, step)))
        c.connection.execute(notice.delete().filter_by(link=f"{WORK}/{case}", at=made[0].at))
        return case

    return ask.go(f"{PATH}/{act_once(ask, take_back)}/screen?{skipping(*skipped(ask))}&undone")
