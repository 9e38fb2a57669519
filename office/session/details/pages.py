"""The page on which the session, one of its sittings or one of its items is corrected."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.agenda.agenda_tree import known_item
from hub.meeting.agenda.programme import LONGEST, PREPARING, ChangeItem
from hub.meeting.base import Refused
from hub.meeting.conditions import begun, known_sitting
from hub.meeting.kinds import ItemKind
from hub.meeting.sitting.convening import OF_SESSION, CorrectSession, CorrectSitting
from office.kit.rendering import day, show
from office.kit.written import iso_day, iso_time
from office.session.details.rules import moved_along
from office.session.importing.by_hand import KINDS
from office.session.visiting import Held, do, held, refuse_changed

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.meeting.base import Command
    from hub.meeting.people import Role
    from hub.web.asking import Ask

Fields = dict[str, str]


def item_keepers(*, begun: bool) -> frozenset[Role]:
    """Return whose business the programme is: an administrator's only until it opens."""
    return PREPARING if begun else ChangeItem.allowed


def may_correct_items(found: Held) -> bool:
    """Say whether the programme is the visitor's business."""
    return bool(found.roles & item_keepers(begun=begun(found.meeting)))


def front(ask: Ask, refusal: Refused | None = None) -> Response:
    """Show the form of what the address names, filled in as it stands."""
    found = held(ask)
    part, id = _named(ask)
    now = _as_it_stands(found, part, id)
    typed = ask.form if refusal and refusal.reason != "changed_meanwhile" else {}
    return show(
        ask,
        "details/front.html",
        400 if refusal else 200,
        held=found,
        page="overview",
        refusal=refusal,
        part=part,
        id=id,
        stands=now,
        form={"reason": ""} | now | typed,
        session_kinds=KINDS,
        item_kinds=tuple(ItemKind),
        open=begun(found.meeting),
    )


def correct(ask: Ask) -> Response:
    """Store what was changed on the form."""
    found = held(ask)
    part, id = _named(ask)
    was = _as_it_stands(found, part, id)
    new = {key: " ".join(ask.form.get(key, value).split()) for key, value in was.items()}
    changed = {key: value for key, value in new.items() if value != was[key]}
    try:
        if changed:
            refuse_changed(ask, was)
            wish = _wish(part, id, new, changed, ask.form.get("reason", ""))
            do(ask, found, wish)
            if isinstance(wish, CorrectSession):
                do(ask, found, *moved_along(found.meeting, wish.details), first=1)
    except Refused as refusal:
        return front(ask, refusal)
    return ask.go(f"{found.path}?saved")


def _named(ask: Ask) -> tuple[str, str]:
    said = ask.form or ask.query
    return next(((key, said[key]) for key in ("sitting", "item") if key in said), ("session", ""))


def _as_it_stands(found: Held, part: str, id: str) -> Fields:
    meeting = found.meeting
    if part == "sitting":
        one = known_sitting(meeting, id)
        hours = {"from": one.starts[11:16], "until": one.ends[11:16]}
        return {"title": one.title, "day": day(one.starts), **hours}
    if part == "item":
        if not may_correct_items(found):
            raise Refused("doors.not_allowed")
        item = known_item(meeting, id)
        said = ("title", "kind", "presenter", "minutes")
        return {key: " ".join(str(getattr(item, key)).split()) for key in said}
    days = {"starts": day(meeting.session.starts), "ends": day(meeting.session.ends)}
    return {key: getattr(meeting.session, key) for key in OF_SESSION} | days


def _wish(part: str, id: str, new: Fields, changed: Fields, reason: str) -> Command:
    if part == "item":
        return _item(id, changed, reason)
    if part == "session":
        days = {key: iso_day(new[key]) for key in ("starts", "ends") if key in changed}
        return CorrectSession(details=changed | days, reason=reason)
    times = {
        key: iso_time(new["day"], new[hour])
        for key, hour in (("starts", "from"), ("ends", "until"))
        if changed.keys() & {"day", hour}
    }
    return CorrectSitting(sitting=id, details={"title": new["title"]} | times, reason=reason)


def _item(id: str, changed: Fields, reason: str) -> ChangeItem:
    kind = next((one for one in ItemKind if one == changed.get("kind")), None)
    try:
        minutes = int(changed["minutes"] or 0) if "minutes" in changed else None
    except ValueError:
        raise Refused("minutes_out_of_range", most=LONGEST) from None
    title, presenter = changed.get("title"), changed.get("presenter")
    return ChangeItem(
        item=id, title=title, kind=kind, presenter=presenter, minutes=minutes, reason=reason
    )
