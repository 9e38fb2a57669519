"""Handles the forms on a written decision's page. Each step redirects only after its commit.

`seen` in a form identifies what its page showed, so that a stale page is refused.
"""

from collections.abc import Callable

from starlette.responses import Response

from hub.auth import accounts
from hub.errors import NotFound, UserError
from hub.meeting.kinds import Choice
from hub.web.requests import PageRequest
from office.decisions.opinions.decisions import mail, operations, queries
from office.decisions.opinions.decisions.access import Access
from office.decisions.opinions.decisions.forms import read_received_at
from office.decisions.opinions.decisions.queries import FILES
from office.decisions.opinions.decisions.rules import Decision, Stage
from office.decisions.opinions.decisions.views import base_path, detail, draft_version
from office.decisions.opinions.rules import clean_remark
from office.kit.changes import Change, change
from office.kit.confirm import read_reason
from office.kit.formats import parse_id
from office.kit.shortcuts import or_404

# Returns the id of the decision to show next, if that is another one, or 0 for the list.
Step = Callable[[Change, Access, Decision], int | None]


def take_step(request: PageRequest) -> Response:
    """Take the step that the path names. All but a member's own ballot need an organizer."""
    name = request.path["step"]
    step = or_404(STEPS.get(name))
    try:
        with change(request.site.office, request.acting_user, request.now) as tx:
            tx.now = request.site.now()  # the deadline may have passed during the wait for the lock
            access = Access(tx.connection, request)
            decision = access.requested(to_organize=name != "ballot")
            next_id = step(tx, access, decision)
    except UserError as error:
        return detail(request, error)
    base = base_path(request)
    return request.redirect(base if next_id == 0 else f"{base}/{next_id or decision.id}")


def change_files(request: PageRequest) -> Response:
    def get_draft(access: Access) -> Decision:
        decision = access.requested(to_organize=True)
        decision.require(request.now, Stage.DRAFT)
        return decision

    try:
        decision = get_draft(Access(request.db, request))
        added, rejected = FILES.keep_uploads(request, decision.id)
        with change(request.site.office, request.acting_user, request.now) as tx:
            get_draft(Access(tx.connection, request))  # a colleague may have sent it meanwhile
            FILES.amend(tx, decision.id, added, request.form.get("remove", ""))
    except UserError as error:
        return detail(request, error)
    if rejected:
        return detail(request, rejected)
    return request.redirect(f"{base_path(request)}/{decision.id}")


def _send(tx: Change, access: Access, decision: Decision) -> None:
    """Open a draft for voting and mail its members. Refuse if it changed since it was seen."""
    request = access.request
    decision.require(tx.now, Stage.DRAFT)
    body = access.bodies.get(decision.body.key)
    if body is None:
        raise UserError("decisions.choose_body")
    files = FILES.of(tx.connection, [decision.id])
    if request.form.get("seen") != draft_version(decision, body, files):
        raise UserError("changed_meanwhile")
    operations.send(tx, decision, body, accounts.names(request.site.auth))
    sent = queries.get_decision(tx.connection, decision.id)
    mail.ask_members(tx.connection, request.site.auth.settings, sent, mail.REQUEST, tx.now)


def _delete(tx: Change, _access: Access, decision: Decision) -> int:
    operations.delete_draft(tx, decision)
    return 0


def _own_ballot(tx: Change, access: Access, decision: Decision) -> None:
    if not access.is_member(decision):
        raise NotFound
    _cast(tx, access, decision, access.request.session.person)


def _paper_ballot(tx: Change, access: Access, decision: Decision) -> None:
    """Enter a member's paper ballot, or strike out one that was entered by mistake."""
    if not access.enters_paper_ballots(decision):
        raise NotFound
    member = decision.member(access.request.form.get("person", ""))
    if member is None:
        raise UserError("decisions.choose_member")
    form = access.request.form
    received_at = None if form.get("choice") == "struck" else read_received_at(form)
    _cast(tx, access, decision, member.id, received_at)


def _cast(
    tx: Change, access: Access, decision: Decision, person: str, received_at: int | None = None
) -> None:
    """Store the form's choice as a person's ballot. Refuse somebody who has left the body."""
    form = access.request.form
    strikes_out = form.get("choice") == "struck"
    if not strikes_out and person not in access.body_of(decision, received_at).members:
        raise UserError("decisions.left_body")
    if form.get("choice") not in (*Choice, "struck"):
        raise UserError("decisions.choose_first")
    choice = None if strikes_out else Choice(form["choice"])
    remark = clean_remark(form.get("remark", ""))
    seen = parse_id(form.get("seen", ""))
    operations.cast(tx, decision, person, choice, remark, seen=seen, received_at=received_at)


def _declare(tx: Change, access: Access, decision: Decision) -> None:
    """Declare the result. Refuse if a ballot has come in since the page showed the count."""
    seen = access.request.form.get("seen", "")
    history = queries.ballot_history(tx.connection, decision)
    if seen and any(ballot.id > parse_id(seen) for ballot in history):
        raise UserError("decisions.count_changed")
    operations.declare(tx, decision)


def _withdraw(tx: Change, access: Access, decision: Decision) -> None:
    operations.withdraw(tx, decision, read_reason(access.request))
    mail.announce_void(tx.connection, access.request.site.auth.settings, decision, tx.now)


def _annul(tx: Change, access: Access, decision: Decision) -> None:
    operations.annul(tx, decision, read_reason(access.request))
    mail.announce_void(tx.connection, access.request.site.auth.settings, decision, tx.now)


STEPS: dict[str, Step] = {
    "send": _send,
    "delete": _delete,
    "ballot": _own_ballot,
    "paper": _paper_ballot,
    "declare": _declare,
    "withdraw": _withdraw,
    "annul": _annul,
    "repeat": lambda tx, _, decision: operations.repeat(tx, decision),
}
