"""The list, the form and the page of a written decision, in the office and below `/my`."""

from collections.abc import Iterator, Mapping
from functools import partial
from typing import Any

from starlette.responses import Response

from hub.auth import accounts
from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.state.host_state import Body, BodyKind
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.decisions.opinions.decisions import forms, mail, queries, rules
from office.decisions.opinions.decisions.access import Access
from office.decisions.opinions.decisions.forms import DecisionForm
from office.decisions.opinions.decisions.queries import FILES
from office.decisions.opinions.decisions.rules import OFFICE_PATH, OWN_PATH, Decision, Stage
from office.decisions.opinions.decisions.tables import decisions
from office.decisions.opinions.queries import count_answers, format_deadline, inquiries
from office.decisions.opinions.rules import Inquiry
from office.kit.changes import Change
from office.kit.fingerprints import fingerprint_of
from office.kit.forms.views import render_form, save_form
from office.kit.hooks import Slot
from office.kit.lists.sieve import Sieve, SievedRow
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.search.sources import Hit
from office.papers.paperwork.store import last_editions

NEW_POLL = "/office/opinions/new"
TABS = ("decisions.stage_draft", "decisions.stage_open", "decisions.tab_ended")


def base_path(request: PageRequest) -> str:
    """Return the list's address in the part of the site that the user is in."""
    return OWN_PATH if request.user.path.startswith(OWN_PATH) else OFFICE_PATH


def index(request: PageRequest) -> Response:
    """List the votes and, for those who send them, the opinion forms, the latest deadline first."""
    polls = base_path(request) == OFFICE_PATH and may_see(request.site, request.user, NEW_POLL)
    access = Access(request.db, request)
    asked = inquiries(request.db, request.today, limit=None) if polls else []
    items: list[Decision | Inquiry] = [*access.readable(), *asked]
    items.sort(key=lambda item: item.deadline, reverse=True)
    sieve = Sieve(request, (_list_row(item, request.now) for item in items), TABS)
    listed = sieve.items
    answered = count_answers(request.db, [item for item in listed if isinstance(item, Inquiry)])
    organizes = bool(access.organized_bodies())
    values = {"listed": listed, "answered": answered, "organizes": organizes, "polls": polls}
    return render(request, "decisions/list.html", sieve=sieve, **_context(request), **values)


def _list_row(item: Decision | Inquiry, now: int) -> SievedRow[Decision | Inquiry]:
    stage = f"decisions.stage_{item.stage(now)}"
    body = item.body.name if isinstance(item, Decision) else ""
    return SievedRow(item, (item.question, body), stage if stage in TABS else TABS[-1], body)


def edit(request: PageRequest) -> Response:
    def save(tx: Change, form: DecisionForm) -> int:
        if "id" not in request.path:
            return int(tx.insert(decisions, **form.row()))
        id = int(request.path["id"])
        tx.update(decisions, id, **form.row())
        return id

    if id := save_form(request, lambda connection: _form(Access(connection, request)), save):
        return request.redirect(f"{base_path(request)}/{id}")
    form = _form(Access(request.db, request))
    offers_matters = "id" not in request.path and _standing(form.bodies)
    matters = forms.usual_matters() if offers_matters else ()
    return render_form(request, form, "decisions/form.html", matters=matters, **_context(request))


def _form(access: Access) -> DecisionForm:
    """Return the form of the draft in the path, or of a new one with any prepared wording."""
    request = access.request
    bodies = access.organized_bodies()
    stored: dict[str, object] | None = None
    if "id" in request.path:
        decision = access.requested(to_organize=True)
        decision.require(request.now, Stage.DRAFT)
        stored = forms.as_typed(decision)
    elif not request.form:
        stored = {"body": next(iter(bodies), "")}
        if (matter := request.query.get("matter", "")) in forms.usual_matters():
            stored |= forms.prepared_wording(matter) | {"body": _standing(bodies)}
    return DecisionForm(request.user.language, request.form or None, stored, bodies)


def _standing(bodies: Mapping[str, Body]) -> str:
    return next((key for key, body in bodies.items() if body.kind is BodyKind.STANDING), "")


def detail(request: PageRequest, refusal: UserError | None = None) -> Response:
    settings = request.site.auth.settings
    access = Access(request.db, request)
    decision = access.requested()
    history = queries.ballot_history(request.db, decision)
    ballots = rules.counted_ballots(history)
    silent = rules.silent_members(decision, ballots)
    files = FILES.of(request.db, [decision.id])
    body = decision.body if decision.sent_at else access.body_of(decision)
    papers = decision.papers(decision.result)
    closed = decision.stage(request.now) is Stage.CLOSED
    occasion, to = (mail.VOID, decision.roster) if decision.annulled_at else (mail.REQUEST, silent)
    values: dict[str, Any] = {
        "organizes": access.organizes(decision),
        "is_member": access.is_member(decision),
        "votes": access.votes(decision),
        "enters_paper": access.enters_paper_ballots(decision),
        "editions": last_editions(request.db, papers.values()),
        "delivery": mail.mailing(decision).delivery(request.db, settings, occasion, to),
        "asked_again": queries.is_asked_again(request.db, decision),
    }
    resolution = values["editions"].get(papers.get(rules.RESOLUTION_PAPER))
    shows_more = resolution and resolution.notation and base_path(request) == OFFICE_PATH
    return render(
        request,
        "decisions/detail.html",
        sections=load_sections(request, Slot.PAPER, resolution.subject) if shows_more else [],
        refusal=refusal,
        decision=decision,
        body=body,
        rule=rules.rule_label(body),
        files=files,
        draft_version=draft_version(decision, body, files),
        history=history,
        ballots=ballots,
        silent=silent,
        result=rules.count(decision, ballots) if closed else decision.result,
        papers=papers,
        names=accounts.names(request.site.auth),
        typed=request.form,
        **values,
        **_context(request),
    )


def draft_version(decision: Decision, body: Body, files: list[Any]) -> str:
    """Return a fingerprint of all that sending fixes, so that nobody sends it unseen."""
    return fingerprint_of((decision, body, [file.id for file in files]))


def download(request: PageRequest) -> Response:
    decision = Access(request.db, request).requested()
    return FILES.send(request, [decision.id])


def search_hits(request: PageRequest) -> Iterator[Hit]:
    readable = Access(request.db, request).readable()
    for decision in readable:
        stage, path = decision.stage(request.now), f"{OFFICE_PATH}/{decision.id}"
        void = (
            text(request.user.language, f"decisions.stage_{stage}") if decision.annulled_at else ""
        )
        yield Hit(decision.question, path, decision.body.name, status=void)


def _context(request: PageRequest) -> dict[str, Any]:
    return {
        "base": base_path(request),
        "format_deadline": partial(format_deadline, request.user.language),
    }
