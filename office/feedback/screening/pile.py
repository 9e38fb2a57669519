"""One report after the other: the reporter's words, what is proposed, and the clerk's decision."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select
from starlette.responses import HTMLResponse

from hub.catalogue import LANGUAGES, text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.deadlines.counting import told
from office.feedback import records, routing
from office.feedback.photos.keeping import is_unjudged, photos_of
from office.feedback.receiving import KINDS
from office.feedback.records import PATH
from office.feedback.rights import SCREEN
from office.feedback.rules import State, Step, check_state
from office.feedback.screening import acting, acts
from office.feedback.screening.conditions import UNSCREENED
from office.feedback.screening.forms import ScreenForm
from office.feedback.screening.reading import Leads, Voices, alike, asked, preview_of, steps_of
from office.feedback.screening.timing import due_by
from office.feedback.tables import cases, limits
from office.feedback.timing import Timing
from office.kit.acts import act_once
from office.kit.changes import change
from office.kit.rendering import show
from office.kit.written import id_in

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change


def left(connection: Connection) -> int:
    return connection.scalar(select(func.count()).where(UNSCREENED)) or 0


def next_one(ask: Ask) -> Response:
    """Words of an emergency come first, then the oldest report."""
    waiting = select(cases.c.id).where(UNSCREENED, cases.c.id.not_in(acting.skipped(ask)))
    with ask.site.office.connect() as connection:
        first = waiting.order_by(cases.c.urgent.desc(), cases.c.received_at, cases.c.id).limit(1)
        if case := connection.scalar(first):
            return _show(connection, ask, records.read(connection, case))
        values = {"left": left(connection), "done": acting.done(connection, ask)}
    return show(ask, "screening/end.html", 200, way=acting.skipping(*acting.skipped(ask)), **values)


def one(ask: Ask) -> Response:
    refusal = None
    try:
        if ask.form.get("save") == "preview":
            if shown := _preview(ask):
                return shown
        elif ask.form and (leads_to := act_once(ask, partial(_decide, ask))):
            return ask.go(leads_to)
    except Refused as refused:
        refusal = refused
    with ask.site.office.connect() as connection:
        case = asked(connection, ask, SCREEN)
        if case["state"] == State.RECEIVED or ask.form:
            return _show(connection, ask, case, refusal)
    return ask.go(f"{PATH}/{case['id']}{'?undone' if 'undone' in ask.query else ''}")


def _preview(ask: Ask) -> Response | None:
    """Save, and lead a new tab to the portal. The form stays open, so this uses up no act."""
    with change(ask.site.office, ask.by, ask.now) as c:
        if not _decide(ask, c):
            return None
        address = preview_of(ask, asked(c.connection, ask, SCREEN))
    # A browser follows no redirect of a form to another site.
    return HTMLResponse("", headers={"Refresh": f"0; url={address}"})


def _decide(ask: Ask, c: Change) -> str | None:
    """Saving alone publishes nothing. The lead gets no photo before it is passed."""
    case = asked(c.connection, ask, SCREEN)
    check_state(case, State.RECEIVED)
    if not (form := _form(c.connection, ask, case, Leads(c.connection, ask.today))).accepted():
        return None
    if "save" in ask.form:
        records.amend(c, case["id"], **form.columns(case) | {"public": False})
        routing.set_urgent(c, case["id"], urgent=form.urgent.data == "yes")
        way = acting.skipping(*acting.skipped(ask))
        return f"{PATH}/{case['id']}/screen?{way}&saved={form.lead.unit or 0}"
    acts.set_words(c, case, form)
    routing.route(c, case["id"], form.lead, urgent=form.urgent.data == "yes")
    waiting = any(map(is_unjudged, photos_of(c.connection, case["id"])))
    return acting.onwards(ask, f"{PATH}/{case['id']}/photos" if waiting else acting.PILE)


def _form(
    connection: Connection,
    ask: Ask,
    case: RowMapping,
    leads: Leads,
    begun: dict[str, Any] | None = None,
) -> ScreenForm:
    form = ScreenForm(connection, ask, begun)
    form.offer(leads, case["commune"])
    if "save" in ask.form and not form.body.data:
        form.body.required = False
    return form


def _begun(case: RowMapping, voices: Voices) -> dict[str, Any]:
    words = acts.words_of(case) | {"urgent": "yes" if case["urgent"] else "no"}
    if case["title"]:
        return words
    words |= voices.proposed()
    kind = text(LANGUAGES[0], f"feedback.kind_{case['kind']}")
    plain = ", ".join(filter(None, (kind, case["village"] or case["place"])))
    return words | {"title": words["title"] or ("" if "denunciation" in voices.warnings else plain)}


def _lead(
    connection: Connection, ask: Ask, case: RowMapping, leads: Leads, but: set[str]
) -> tuple[str, str]:
    """Return the proposed lead and the ground for it; never one that has handed it back."""
    if chosen := leads.units.get(id_in(ask.query.get("saved", ""))):
        return chosen.name, ""
    if (own := leads.of_commune(case["commune"])) and own not in but:
        return own, "commune"
    usual = leads.usual(connection, case["kind"])
    return (usual, "usual") if usual and usual not in but else ("", "none")


def _deadlines(connection: Connection, ask: Ask, case: RowMapping, leads: Leads) -> dict[str, Any]:
    """Word the deadline for each kind and each body with limits of its own, for the script."""
    timing, start, language = Timing(connection), case["received_on"], ask.here.language
    own = set(connection.scalars(select(limits.c.unit))) & leads.units.keys()
    named = {"": None} | {leads.units[it].name: it for it in own}
    usual = {
        name: {kind: told(language, timing.due(start, kind, it)) for kind in KINDS}
        for name, it in named.items()
    }
    return {"usual": usual, "urgent": told(language, timing.due(start, "", urgent=True))}


def _show(
    connection: Connection, ask: Ask, case: RowMapping, refusal: Refused | None = None
) -> Response:
    leads, voices = Leads(connection, ask.today), Voices(connection, ask, case["id"])
    back = [it for it in steps_of(connection, case["id"]) if it.step == Step.HANDED_BACK]
    body, ground = _lead(connection, ask, case, leads, {it.body for it in back})
    form = _form(connection, ask, case, leads, _begun(case, voices) | {"body": body})
    if ask.form:
        form.accepted()
    values = {"case": case, "form": form, "voices": voices, "leads": leads, "ground": ground}
    values |= {"back": back[-1] if back else None, "refusal": refusal}
    values |= _around(connection, ask, case, leads)
    values |= {"alike": alike(connection, case, voices, ask.today)}
    return show(ask, "screening/screen.html", 400 if ask.form else 200, **values)


def _around(connection: Connection, ask: Ask, case: RowMapping, leads: Leads) -> dict[str, Any]:
    skipped, by = acting.skipped(ask), due_by(connection, case["received_at"])
    values: dict[str, Any] = {
        "commune_leads": {id: it for id in leads.places if (it := leads.of_commune(id))},
        "photos": photos_of(connection, case["id"]),
        "deadlines": _deadlines(connection, ask, case, leads),
        "preview": preview_of(ask, case),
        "done": acting.done(connection, ask),
        "seen": acting.last_step(connection, case),
        "acts": acts.fitting(connection, case),
    }
    values |= {"way": acting.skipping(*skipped), "later": acting.skipping(*skipped, case["id"])}
    values |= {"left": left(connection), "by": by, "late": by < hall_time(ask.now)}
    return values | {"query": ask.query, "today": ask.today}
