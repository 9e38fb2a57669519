"""The page on which the session, one of its sittings or one of its items is corrected."""

from msgspec.structs import replace
from starlette.responses import Response

from hub.errors import UserError
from hub.meeting.agenda.agenda_tree import known_item
from hub.meeting.agenda.programme import LONGEST, PREPARING, ChangeItem
from hub.meeting.base import Command
from hub.meeting.conditions import has_begun, require_sitting
from hub.meeting.kinds import ItemKind
from hub.meeting.people import Role
from hub.meeting.sitting.outline import outline_of
from hub.meeting.sitting.session_changes import OF_SESSION, CorrectSession, CorrectSitting
from hub.web.requests import PageRequest
from office.kit.formats import to_iso_date, to_iso_datetime
from office.kit.rendering import format_iso_date, render
from office.sessions.session.access import (
    SessionContext,
    get_session,
    require_unchanged,
    run_commands,
)
from office.sessions.session.convener import (
    convener_of,
    guess_convener,
    may_set_convener,
    parse_convener,
    set_convener,
)
from office.sessions.session.details.rules import sitting_moves, update_title
from office.sessions.session.importing.by_hand import KINDS

Fields = dict[str, str]


def item_keepers(*, begun: bool) -> frozenset[Role]:
    """Return the roles that may correct agenda items.

    An administrator may do so only until the session has `begun`.
    """
    return PREPARING if begun else ChangeItem.allowed


def may_correct_items(context: SessionContext) -> bool:
    return bool(context.roles & item_keepers(begun=has_begun(context.meeting)))


def index(request: PageRequest, refusal: UserError | None = None) -> Response:
    context = get_session(request)
    part, id = _get_target(request)
    now = _stored_fields(context, part, id)
    typed = request.form if refusal and refusal.reason != "changed_meanwhile" else {}
    return render(
        request,
        "details/front.html",
        held=context,
        page="overview",
        refusal=refusal,
        part=part,
        id=id,
        stands=now,
        form={"reason": ""} | now | typed,
        session_kinds=KINDS,
        item_kinds=tuple(ItemKind),
        open=has_begun(context.meeting),
        guess=guess_convener(request, context.number, outline_of(context.meeting)),
        may_set_convener=may_set_convener(request),
    )


def correct(request: PageRequest) -> Response:
    context = get_session(request)
    part, id = _get_target(request)
    was = _stored_fields(context, part, id)
    new = was | {key: " ".join(request.form[key].split()) for key in was if key in request.form}
    changed = {key: value for key, value in new.items() if value != was[key]}
    try:
        if changed:
            require_unchanged(request, was)
        convener = changed.pop("convener", None)
        if part == "session" and not may_set_convener(request):
            _refuse_promotion(request, context, changed)
        if changed:
            # A moved sitting's title follows its new day and hour, unless that was edited too.
            if part == "sitting" and "title" not in changed and changed.keys() & {"day", "from"}:
                starts = to_iso_datetime(new["day"], new["from"])
                new["title"] = update_title(
                    new["title"], context.meeting.sittings[id].starts, starts
                )
            command = _correction(part, id, new, changed, request.form.get("reason", ""))
            run_commands(request, context, command)
            if isinstance(command, CorrectSession):
                run_commands(
                    request, context, *sitting_moves(context.meeting, command.details), first=1
                )
        if convener is not None:
            set_convener(request, context.number, parse_convener(convener))
    except UserError as error:
        return index(request, error)
    return request.redirect(f"{context.path}?saved")


def _refuse_promotion(request: PageRequest, context: SessionContext, changed: Fields) -> None:
    """Refuse a new name or term that would change the inferred convener of the meeting."""
    was = outline_of(context.meeting)
    new = replace(was, session=replace(was.session, **changed))
    if convener_of(request, context.number, new) != convener_of(request, context.number, was):
        raise UserError("office.convener_rights")


def _get_target(request: PageRequest) -> tuple[str, str]:
    parameters = request.form or request.query
    return next(
        ((key, parameters[key]) for key in ("sitting", "item") if key in parameters),
        ("session", ""),
    )


def _stored_fields(context: SessionContext, part: str, id: str) -> Fields:
    meeting = context.meeting
    if part == "sitting":
        sitting = require_sitting(meeting, id)
        hours = {"from": sitting.starts[11:16], "until": sitting.ends[11:16]}
        return {"title": sitting.title, "day": format_iso_date(sitting.starts), **hours}
    if part == "item":
        if not may_correct_items(context):
            raise UserError("doors.not_allowed")
        item = known_item(meeting, id)
        names = ("title", "kind", "presenter", "minutes")
        return {key: " ".join(str(getattr(item, key)).split()) for key in names}
    days = {
        "starts": format_iso_date(meeting.session.starts),
        "ends": format_iso_date(meeting.session.ends),
    }
    details = {key: getattr(meeting.session, key) for key in OF_SESSION}
    return details | days | {"convener": str(meeting.convener or "")}


def _correction(part: str, id: str, new: Fields, changed: Fields, reason: str) -> Command:
    if part == "item":
        return _item_correction(id, changed, reason)
    if part == "session":
        days = {key: to_iso_date(new[key]) for key in ("starts", "ends") if key in changed}
        return CorrectSession(details=changed | days, reason=reason)
    times = {
        key: to_iso_datetime(new["day"], new[hour])
        for key, hour in (("starts", "from"), ("ends", "until"))
        if changed.keys() & {"day", hour}
    }
    return CorrectSitting(sitting=id, details={"title": new["title"]} | times, reason=reason)


def _item_correction(id: str, changed: Fields, reason: str) -> ChangeItem:
    kind = next((item_kind for item_kind in ItemKind if item_kind == changed.get("kind")), None)
    try:
        minutes = int(changed["minutes"] or 0) if "minutes" in changed else None
    except ValueError:
        raise UserError("minutes_out_of_range", most=LONGEST) from None
    title, presenter = changed.get("title"), changed.get("presenter")
    return ChangeItem(
        item=id, title=title, kind=kind, presenter=presenter, minutes=minutes, reason=reason
    )
