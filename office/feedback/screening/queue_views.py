"""One report after the other: the reporter's words, what is proposed, and the clerk's decision."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select
from starlette.responses import HTMLResponse

from hub.catalogue import LANGUAGES, text
from hub.clock import localtime
from hub.errors import UserError
from office.deadlines.calculator import describe_deadline
from office.feedback import dispatch, store
from office.feedback.deadlines import Timing
from office.feedback.intake import KINDS
from office.feedback.permissions import SCREEN
from office.feedback.photos.storage import is_unjudged, photos_of
from office.feedback.rules import State, Step, check_state
from office.feedback.screening import action_views, actions
from office.feedback.screening.conditions import UNSCREENED
from office.feedback.screening.deadlines import due_by
from office.feedback.screening.duplicates import alike
from office.feedback.screening.forms import ScreenForm
from office.feedback.screening.queries import Leads, Voices, get_case, preview_of, steps_of
from office.feedback.store import PATH
from office.feedback.tables import cases, limits
from office.kit.acts import run_idempotent
from office.kit.changes import change
from office.kit.formats import parse_id
from office.kit.hooks import Slot
from office.kit.registry import load_sections
from office.kit.rendering import render

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change


def left(connection: Connection) -> int:
    return connection.scalar(select(func.count()).where(UNSCREENED)) or 0


def next_one(request: PageRequest) -> Response:
    """Words of an emergency come first, then the oldest report."""
    waiting = select(cases.c.id).where(UNSCREENED, cases.c.id.not_in(action_views.skipped(request)))
    with request.site.office.connect() as connection:
        first = waiting.order_by(cases.c.urgent.desc(), cases.c.received_at, cases.c.id).limit(1)
        if case := connection.scalar(first):
            return _render_page(connection, request, store.read(connection, case))
        values = {"left": left(connection), "done": action_views.done(connection, request)}
    return render(
        request,
        "screening/end.html",
        200,
        way=action_views.skipping(*action_views.skipped(request)),
        **values,
    )


def one(request: PageRequest) -> Response:
    error = None
    try:
        if request.form.get("save") == "preview":
            if shown := _preview(request):
                return shown
        elif request.form and (leads_to := run_idempotent(request, partial(_decide, request))):
            return request.redirect(leads_to)
    except UserError as refused:
        error = refused
    with request.site.office.connect() as connection:
        case = get_case(connection, request, SCREEN)
        if case["state"] == State.RECEIVED or request.form:
            return _render_page(connection, request, case, error)
    return request.redirect(f"{PATH}/{case['id']}{'?undone' if 'undone' in request.query else ''}")


def _preview(request: PageRequest) -> Response | None:
    """Save, and lead a new tab to the portal. The form stays open, so this uses up no act."""
    with change(request.site.office, request.acting_user, request.now) as tx:
        if not _decide(request, tx):
            return None
        address = preview_of(request, get_case(tx.connection, request, SCREEN))
    # A browser follows no redirect of a form to another site.
    return HTMLResponse("", headers={"Refresh": f"0; url={address}"})


def _decide(request: PageRequest, tx: Change) -> str | None:
    """Saving alone publishes nothing. The lead gets no photo before it is passed."""
    case = get_case(tx.connection, request, SCREEN)
    check_state(case, State.RECEIVED)
    if not (
        form := _form(tx.connection, request, case, Leads(tx.connection, request.today))
    ).accepted():
        return None
    if "save" in request.form:
        store.amend(tx, case["id"], **form.columns(case) | {"public": False})
        dispatch.set_urgent(tx, case["id"], urgent=form.urgent.data == "yes")
        way = action_views.skipping(*action_views.skipped(request))
        return f"{PATH}/{case['id']}/screen?{way}&saved={form.lead.unit or 0}"
    actions.set_words(tx, case, form)
    dispatch.route(tx, case["id"], form.lead, urgent=form.urgent.data == "yes")
    waiting = any(map(is_unjudged, photos_of(tx.connection, case["id"])))
    return action_views.onwards(
        request, f"{PATH}/{case['id']}/photos" if waiting else action_views.PILE
    )


def _form(
    connection: Connection,
    request: PageRequest,
    case: RowMapping,
    leads: Leads,
    begun: dict[str, Any] | None = None,
) -> ScreenForm:
    form = ScreenForm(connection, request, begun)
    form.offer(leads, case["commune"])
    form.ask_about_move(leads, case, form.body.data)
    if "save" in request.form and not form.body.data:
        form.body.required = False
    return form


def _begun(case: RowMapping, voices: Voices) -> dict[str, Any]:
    words = actions.words_of(case) | {"urgent": "yes" if case["urgent"] else "no"}
    if case["title"]:
        return words
    words |= voices.proposed()
    kind = text(LANGUAGES[0], f"feedback.kind_{case['kind']}")
    plain = ", ".join(filter(None, (kind, case["village"] or case["place"])))
    return words | {"title": words["title"] or ("" if "denunciation" in voices.warnings else plain)}


def _lead(
    connection: Connection, request: PageRequest, case: RowMapping, leads: Leads, but: set[str]
) -> tuple[str, str]:
    """Return the proposed lead and the ground for it; never one that has handed it back."""
    if chosen := leads.units.get(parse_id(request.query.get("saved", ""))):
        return chosen.name, ""
    if (own := leads.of_commune(case["commune"])) and own not in but:
        return own, "commune"
    usual = leads.usual(connection, case["kind"])
    return (usual, "usual") if usual and usual not in but else ("", "none")


def _deadlines(
    connection: Connection, request: PageRequest, case: RowMapping, leads: Leads
) -> dict[str, Any]:
    """Word the deadline for each kind and each body with limits of its own, for the script."""
    timing, start, language = Timing(connection), case["received_on"], request.user.language
    own = set(connection.scalars(select(limits.c.unit))) & leads.units.keys()
    named = {"": None} | {leads.units[entry].name: entry for entry in own}
    usual = {
        name: {kind: describe_deadline(language, timing.due(start, kind, entry)) for kind in KINDS}
        for name, entry in named.items()
    }
    return {
        "usual": usual,
        "urgent": describe_deadline(language, timing.due(start, "", urgent=True)),
    }


def _render_page(
    connection: Connection, request: PageRequest, case: RowMapping, refusal: UserError | None = None
) -> Response:
    leads, voices = Leads(connection, request.today), Voices(connection, request, case["id"])
    back = [step for step in steps_of(connection, case["id"]) if step.step == Step.HANDED_BACK]
    body, ground = _lead(connection, request, case, leads, {row.body for row in back})
    form = _form(connection, request, case, leads, _begun(case, voices) | {"body": body})
    if request.form:
        form.accepted()
    values = {"case": case, "form": form, "voices": voices, "leads": leads, "ground": ground}
    values |= {"back": back[-1] if back else None, "refusal": refusal}
    values |= _around(connection, request, case, leads)
    values |= {"alike": alike(connection, request, case, voices)}
    return render(request, "screening/screen.html", **values)


def _around(
    connection: Connection, request: PageRequest, case: RowMapping, leads: Leads
) -> dict[str, Any]:
    skipped, by = action_views.skipped(request), due_by(connection, case["received_at"])
    values: dict[str, Any] = {
        "commune_leads": {id: it for id in leads.places if (it := leads.of_commune(id))},
        "photos": photos_of(connection, case["id"]),
        "deadlines": _deadlines(connection, request, case, leads),
        "preview": preview_of(request, case),
        "done": action_views.done(connection, request),
        "seen": action_views.last_step(connection, case),
        "acts": actions.fitting(connection, case),
        "sections": load_sections(request, Slot.CASE, f"case:{case['id']}"),
    }
    values |= {
        "way": action_views.skipping(*skipped),
        "later": action_views.skipping(*skipped, case["id"]),
    }
    values |= {"left": left(connection), "by": by, "late": by < localtime(request.now)}
    return values | {"query": request.query, "today": request.today}
