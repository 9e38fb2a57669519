"""Closes and reopens a supervision, reminds those who lead it, and undoes a change."""

from sqlalchemy import select
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.acts import ActionSummary, run_idempotent, submission_key, undoable_changes
from office.kit.changes import Change, Revision
from office.kit.confirm import confirm_action
from office.kit.notices import notify
from office.kit.notices.tables import notice
from office.kit.notices.withdrawal import undo_notices
from office.kit.rights import actor_of
from office.kit.rights.ability import Action, find_unable
from office.kit.rights.departures import owner_or_clerks
from office.kit.tabular.cells import format_value
from office.oversight.supervision import hooks, store
from office.oversight.supervision.permissions import PATH, get_supervision, managed_by, matches
from office.oversight.supervision.rules import Kind
from office.oversight.supervision.tables import Supervision, bodies, members, supervisions

OWN_TABLES = {table.name for table in (supervisions, members, bodies)}


def action_summary(request: PageRequest) -> ActionSummary | None:
    """Return the user's last action for the undo strip, if it can still be undone."""
    action = request.query.get("done", "")
    return (
        ActionSummary(action, "changed", 1)
        if undoable_changes(request.db, action, request.session.person)
        else None
    )


def close(request: PageRequest) -> Response:
    """Close a supervision, with a reason if anything is undone. Its conclusion's tasks go on."""
    supervision = get_supervision(request.db, request, managed_by(actor_of(request)))
    ended = store.load_status(request.db, request.today, supervision.id).all_ended

    def do(tx: Change, why: str) -> None:
        hooks.close(tx, supervision.id, why)

    subjects = [f"supervision:{supervision.id}:closing"]
    return confirm_action(
        request,
        "supervision.close",
        supervision.title,
        do,
        needs_reason=not ended,
        subjects=subjects,
    )


def reopen(request: PageRequest) -> Response:
    """Open a closed supervision again, and restore the reports that its closing ended.

    If that notifies any body, no undo is offered, because a notice cannot be taken back.
    """

    def do(tx: Change) -> str:
        supervision = get_supervision(tx.connection, request, managed_by(actor_of(request)))
        tx.update(supervisions, supervision.id, closed_on=None, remark="")
        bodies_notified = supervision.closed_on and hooks.ask_again(
            tx, supervision.id, supervision.remark
        )
        return f"{PATH}/{supervision.id}" + (
            "" if bodies_notified else f"?done={submission_key(request)}"
        )

    return request.redirect(str(run_idempotent(request, do)))


def remind(request: PageRequest) -> Response:
    """Remind the delegation's head and deputies of the paper that is owed next."""

    def do(tx: Change) -> int:
        supervision = get_supervision(tx.connection, request, managed_by(actor_of(request)))
        owed = store.load_status(tx.connection, request.today, supervision.id).owed
        if owed is None:
            raise UserError("supervision.nothing_owed")
        kind, due = owed
        if not (people := _people_to_remind(tx, request, supervision)):
            raise UserError("supervision.nobody_to_remind")
        payload = {
            "link": f"{PATH}/{supervision.id}",
            "title": supervision.title,
            "day": format_value(due),
        }
        for person in people:
            notify(
                tx.connection,
                person,
                f"supervision.notice_late_{kind}",
                tx.now,
                due=due,
                **payload,
            )
        return supervision.id

    return request.redirect(f"{PATH}/{run_idempotent(request, do)}?reminded")


def _people_to_remind(tx: Change, request: PageRequest, supervision: Supervision) -> list[str]:
    """Return the head and deputies who can still act, or the owner if there is no team yet."""
    leading = select(members.c.person).filter_by(supervision=supervision.id)
    leading = leading.where(members.c.rank != "member").order_by(members.c.person)
    if tx.connection.scalar(leading.limit(1)) is None:
        return sorted(owner_or_clerks(tx, supervision.owner))
    unable = find_unable(tx.connection, request.site, Action.WORK, request.today)
    return [person for person in tx.connection.scalars(leading) if person not in unable]


def undo(request: PageRequest) -> Response:
    def take_back(tx: Change) -> str:
        id = get_supervision(tx.connection, request, managed_by(actor_of(request))).id
        notice_is_locked = store.is_locked(store.papers_of(tx.connection, id).get(Kind.NOTICE))
        for result in undoable_changes(
            tx.connection, request.form.get("undo", ""), request.session.person
        ):
            undone = tx.undo(result)
            for revision in undone:
                _check_undone(revision, id, notice_is_locked=notice_is_locked)
            undo_notices(tx.connection, undone[0].at, notice.c.link == f"{PATH}/{id}")
        return f"{PATH}/{id}" if matches(tx.connection, id, supervisions.c.id == id) else PATH

    return request.redirect(str(run_idempotent(request, take_back)))


def _check_undone(revision: Revision, id: int, *, notice_is_locked: bool) -> None:
    """Refuse to undo a change to something else, or to what a locked notice names."""
    before, after = revision.before or {}, revision.after or {}
    if revision.table not in OWN_TABLES or (after or before).get("supervision", revision.id) != id:
        raise UserError("data.not_yours")
    is_in_notice = revision.table == bodies.name or before.get("answers_due") != after.get(
        "answers_due"
    )
    if notice_is_locked and is_in_notice:
        raise UserError("paperwork.locked")
