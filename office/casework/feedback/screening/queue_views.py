"""The screening queue: one report at a time, with the reporter's words and what is proposed."""

from functools import partial
from typing import Any

from sqlalchemy import Connection, func, select
from starlette.responses import HTMLResponse, Response

from hub.catalogue import LANGUAGES, text
from hub.clock import localtime
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.feedback import dispatch, store
from office.casework.feedback.deadlines import CaseDeadlines
from office.casework.feedback.intake import KINDS
from office.casework.feedback.permissions import SCREEN
from office.casework.feedback.photos.storage import awaits_review, photos_of
from office.casework.feedback.rules import State, Step, check_state
from office.casework.feedback.screening import action_views, actions
from office.casework.feedback.screening.conditions import UNSCREENED
from office.casework.feedback.screening.deadlines import due_by
from office.casework.feedback.screening.duplicates import find_duplicates
from office.casework.feedback.screening.forms import ScreenForm
from office.casework.feedback.screening.queries import (
    Leads,
    ReporterTexts,
    get_permitted_case,
    preview_of,
)
from office.casework.feedback.store import PATH
from office.casework.feedback.tables import FeedbackCase, cases, limits
from office.council.deadlines.calculator import describe_deadline
from office.kit.acts import run_idempotent
from office.kit.changes import Change, change
from office.kit.formats import parse_id
from office.kit.hooks import Slot
from office.kit.registry import load_sections
from office.kit.rendering import render


def count_unscreened(connection: Connection) -> int:
    return connection.scalar(select(func.count()).where(UNSCREENED)) or 0


def next_report(request: PageRequest) -> Response:
    """Show the next report to screen: urgent ones first, then the oldest."""
    waiting = select(cases.c.id).where(UNSCREENED, cases.c.id.not_in(action_views.skipped(request)))
    first = waiting.order_by(cases.c.urgent.desc(), cases.c.received_at, cases.c.id).limit(1)
    if case := request.db.scalar(first):
        return _render_page(request, store.get_case(request.db, case))
    values = {
        "left": count_unscreened(request.db),
        "done": action_views.describe_done_action(request),
    }
    return render(
        request,
        "screening/end.html",
        200,
        way=action_views.skip_query(*action_views.skipped(request)),
        **values,
    )


def screen_report(request: PageRequest) -> Response:
    error = None
    try:
        if request.form.get("save") == "preview":
            if shown := _preview(request):
                return shown
        elif request.form and (leads_to := run_idempotent(request, partial(_decide, request))):
            return request.redirect(leads_to)
    except UserError as refused:
        error = refused
    case = get_permitted_case(request.db, request, SCREEN)
    if case.state == State.RECEIVED or request.form:
        return _render_page(request, case, error)
    return request.redirect(f"{PATH}/{case.id}{'?undone' if 'undone' in request.query else ''}")


def _preview(request: PageRequest) -> Response | None:
    """Save the form, and send a new tab to the portal's preview.

    The form stays open in its own tab, so its submission key is not used up.
    """
    with change(request.site.office, request.acting_user, request.now) as tx:
        if not _decide(request, tx):
            return None
        address = preview_of(request, get_permitted_case(tx.connection, request, SCREEN))
    # A browser follows no redirect of a form to another site.
    return HTMLResponse("", headers={"Refresh": f"0; url={address}"})


def _decide(request: PageRequest, tx: Change) -> str | None:
    """Save the screening form or route the report, and return where to go next.

    Return None if the form is invalid. Saving alone publishes nothing. If photos await review they
    come next, since the lead sees none before it is approved.
    """
    case = get_permitted_case(tx.connection, request, SCREEN)
    check_state(case, State.RECEIVED)
    form = _form(tx.connection, request, case, Leads(tx.connection, request.today))
    if not form.accepted():
        return None
    if "save" in request.form:
        columns = form.columns(case)
        columns["public"] = False
        store.amend(tx, case.id, **columns)
        dispatch.set_urgent(tx, case.id, urgent=form.urgent.data == "yes")
        way = action_views.skip_query(*action_views.skipped(request))
        return f"{PATH}/{case.id}/screen?{way}&saved={form.lead.unit or 0}"
    actions.set_words(tx, case, form)
    dispatch.route(tx, case.id, form.lead, urgent=form.urgent.data == "yes")
    waiting = any(map(awaits_review, photos_of(tx.connection, case.id)))
    return action_views.next_url(
        request, f"{PATH}/{case.id}/photos" if waiting else action_views.QUEUE_PATH
    )


def _form(
    connection: Connection,
    request: PageRequest,
    case: FeedbackCase,
    leads: Leads,
    initial: dict[str, Any] | None = None,
) -> ScreenForm:
    """Build the screening form. A lead is required, unless the clerk only saves."""
    form = ScreenForm(connection, request, initial)
    form.offer(leads, case.commune)
    form.ask_about_move(leads, case, form.body.data)
    if "save" in request.form and not form.body.data:
        form.body.required = False
    return form


def _initial_values(case: FeedbackCase, reporter_texts: ReporterTexts) -> dict[str, Any]:
    """Return the form's initial values: the saved text, or else one made from the reporter's."""
    words = actions.form_values(case) | {"urgent": "yes" if case.urgent else "no"}
    if case.title:
        return words
    words |= reporter_texts.proposed()
    kind = text(LANGUAGES[0], f"feedback.kind_{case.kind}")
    fallback_title = ", ".join(filter(None, (kind, case.village or case.place)))
    return words | {
        "title": words["title"]
        or ("" if "denunciation" in reporter_texts.warnings else fallback_title)
    }


def _propose_lead(
    request: PageRequest,
    case: FeedbackCase,
    leads: Leads,
    excluded: set[str],
) -> tuple[str, str]:
    """Return the proposed lead and the reason. An `excluded` body has handed the case back."""
    if chosen := leads.units.get(parse_id(request.query.get("saved", ""))):
        return chosen.name, ""
    if (commune_body := leads.of_commune(case.commune)) and commune_body not in excluded:
        return commune_body, "commune"
    usual = leads.usual(request.db, case.kind)
    return (usual, "usual") if usual and usual not in excluded else ("", "none")


def _deadlines(request: PageRequest, case: FeedbackCase, leads: Leads) -> dict[str, Any]:
    """Return the deadline's wording for each kind and each body with own limits, for the script."""
    timing, start, language = CaseDeadlines(request.db), case.received_on, request.user.language
    with_own_limits = set(request.db.scalars(select(limits.c.unit))) & leads.units.keys()
    named = {"": None} | {leads.units[unit_id].name: unit_id for unit_id in with_own_limits}
    usual = {
        name: {
            kind: describe_deadline(language, timing.due(start, kind, unit_id)) for kind in KINDS
        }
        for name, unit_id in named.items()
    }
    return {
        "usual": usual,
        "urgent": describe_deadline(language, timing.due(start, "", urgent=True)),
    }


def _render_page(
    request: PageRequest,
    case: FeedbackCase,
    refusal: UserError | None = None,
) -> Response:
    leads, reporter_texts = (
        Leads(request.db, request.today),
        ReporterTexts(request.db, request, case.id),
    )
    hand_backs = [
        step for step in store.list_steps(request.db, case.id) if step.step == Step.HANDED_BACK
    ]
    body, ground = _propose_lead(request, case, leads, {step.body for step in hand_backs})
    form = _form(
        request.db, request, case, leads, _initial_values(case, reporter_texts) | {"body": body}
    )
    if request.form:
        form.accepted()
    values = {
        "case": case,
        "form": form,
        "voices": reporter_texts,
        "leads": leads,
        "ground": ground,
    }
    values |= {"back": hand_backs[-1] if hand_backs else None, "refusal": refusal}
    values |= _page_context(request, case, leads)
    values |= {"alike": find_duplicates(request, case, reporter_texts)}
    return render(request, "screening/screen.html", **values)


def _page_context(request: PageRequest, case: FeedbackCase, leads: Leads) -> dict[str, Any]:
    skipped, by = action_views.skipped(request), due_by(request.db, case.received_at)
    values: dict[str, Any] = {
        "commune_leads": {id: lead for id in leads.places if (lead := leads.of_commune(id))},
        "photos": photos_of(request.db, case.id),
        "deadlines": _deadlines(request, case, leads),
        "preview": preview_of(request, case),
        "done": action_views.describe_done_action(request),
        "seen": action_views.last_step_id(request.db, case),
        "acts": actions.possible_actions(request.db, case),
        "sections": load_sections(request, Slot.CASE, f"case:{case.id}"),
    }
    values |= {
        "way": action_views.skip_query(*skipped),
        "later": action_views.skip_query(*skipped, case.id),
    }
    values |= {"left": count_unscreened(request.db), "by": by, "late": by < localtime(request.now)}
    return values | {"query": request.query, "today": request.today}
