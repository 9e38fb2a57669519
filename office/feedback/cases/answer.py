"""The page of one case with its answer: for the lead, and for the centre that writes for it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.auth import accounts
from hub.catalogue import text
from hub.meeting.base import Refused
from hub.web.security import WITH_POSITION
from office.feedback import records, resolving, routing
from office.feedback.cases import proof
from office.feedback.cases.drafting import Written
from office.feedback.cases.forms import DECLINED
from office.feedback.cases.holding import hold_of
from office.feedback.photos.keeping import photos_of
from office.feedback.rules import AnswerState, State, Step
from office.feedback.tables import answers, photos, steps
from office.kit.acts import act_once, was_sent
from office.kit.changes import change, revisions
from office.kit.rendering import show
from office.kit.tables.cells import written as day_written
from office.kit.written import id_in

if TYPE_CHECKING:
    from sqlalchemy import RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.feedback.cases.forms import AnswerForm
    from office.feedback.cases.holding import Hold
    from office.kit.changes import Change


def page(ask: Ask, form: AnswerForm | None = None, refusal: Refused | None = None) -> Response:
    with ask.site.office.connect() as connection:
        hold = hold_of(ask, connection)
        written, case = Written(ask, connection, hold), hold.case
        told = select(steps).filter_by(feedback=case["id"]).order_by(steps.c.id)
        story = () if hold.lost else connection.execute(told).mappings().all()
        pictures = () if hold.lost else photos_of(connection, case["id"])
        own = proof.of(connection, written.start)
        barred = resolving.barred(connection, case, ask.session.person, ask.now)
    form = form or written.form()
    if "text" in ask.form and not form.errors:
        form.validate()  # or what no field can read would be shown as empty
    form.team.required = True  # only "will not be done" needs none
    values = {"hold": hold, "case": case, "written": written, "form": form, "refusal": refusal}
    values |= {"steps": story, "pictures": pictures, "own": own, "today": ask.today}
    values |= {"lacks_proof": not hold.lost and proof.is_missing(case)}
    values |= {"query": ask.query, "sent": ask.form, "barred": "" if hold.on_paper else barred}
    values["named"] = barred and accounts.names(ask.site.doors).get(case["person"])
    status = 400 if refusal or form.errors else 200
    response = show(ask, "cases/case.html", status, **values)
    if not hold.on_paper:
        response.headers.update(WITH_POSITION)
    return response


def act(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        hold, again = hold_of(ask, connection), was_sent(connection, ask)
    if again:
        return ask.go(hold.home)
    acts = {"undo": _undo, "proof": _hand_in_proof}
    try:
        return acts.get(ask.form.get("act", ""), _save)(ask, hold)
    except Refused as refusal:
        return page(ask, refusal=refusal)


def _save(ask: Ask, hold: Hold) -> Response:
    """Keep the draft with its photos first, so that no refusal costs any of it."""
    digests, unfit = proof.keep_uploads(ask)
    with change(ask.site.office, ask.by, ask.now) as c:
        written = Written(ask, c.connection, hold := hold_of(ask, c.connection))
        (form := written.form()).validate()
        draft, removed = written.save(c, form), id_in(ask.form.get("remove", ""))
        c.connection.execute(photos.delete().filter_by(answer=draft["id"], id=removed))
        unfit = proof.add(c, draft, digests, proof.distance(ask, hold.case)) or unfit
        has_photo = bool(proof.of(c.connection, draft))
    if unfit or any(it.process_errors for it in form):
        return page(ask, form, unfit)
    if ask.form.get("act") != "send" or not hold.open:
        return ask.go(f"{hold.home}?saved=1")
    if not _complete(ask, hold, form):
        return page(ask, form)
    if not (has_photo or form.claim.data == DECLINED or ask.form.get("no_photo")):
        raise Refused("cases.photo_or_tick")
    done = act_once(ask, lambda c: _send(c, ask, draft, form))
    return ask.go(f"{hold.home}?done={done}")


def _complete(ask: Ask, hold: Hold, form: AnswerForm) -> bool:
    if form.claim.data != DECLINED and not form.team.data:
        form.team.errors = [text(form.language, "parts.required")]
    since = hold.case["reopened_on"] or hold.case["received_on"]
    if hold.on_paper and form.day.data and not since <= form.day.data <= ask.today:
        form.day.errors = [text(form.language, "cases.paper_day_between", day=day_written(since))]
    return not form.errors


def _send(c: Change, ask: Ask, draft: RowMapping, form: AnswerForm) -> int:
    hold, case = hold_of(ask, c.connection), draft["feedback"]
    if ask.form.get("body") != hold.body.body:
        raise Refused("cases.other_lead", body=hold.body.body)
    if hold.case["state"] == State.ASKING:  # it was solved without the reply
        routing.resume(c, case, "")
    resolving.send(c, draft["id"], on_paper=hold.on_paper)
    if hold.on_paper and form.day.data:
        c.update(answers, draft["id"], day=form.day.data)
        records.amend(c, case, stopped_on=form.day.data)
    return c.id


def _undo(ask: Ask, hold: Hold) -> Response:
    """Take an answer back to its draft, until the centre has acted on it."""
    asked, sent = id_in(ask.form.get("undo", "")), (hold.case["id"], AnswerState.SENT)
    with change(ask.site.office, ask.by, ask.now) as c:
        done = (it.after for it in revisions(c.connection, asked) if it.table == answers.name)
        if not any(it and (it["feedback"], it["state"]) == sent for it in done):
            raise Refused("data.not_yours")
        c.undo(asked)
    return ask.go(hold.home)


def _hand_in_proof(ask: Ask, hold: Hold) -> Response:
    if hold.lost:
        raise Refused("feedback.moved_on")
    digests, unfit = proof.keep_uploads(ask)
    if unfit or not digests:
        raise unfit or Refused("cases.choose_photo")

    def work(c: Change) -> str:
        proof.hand_in(c, hold.case["id"], digests, proof.distance(ask, hold.case))
        return Step.PROOF_SENT

    act_once(ask, work)
    return ask.go(hold.home)
