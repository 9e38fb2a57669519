"""The register of units, and the page of one with its posts and deputies."""

from functools import partial

from sqlalchemy import select
from starlette.responses import Response

from hub.clock import localtime
from hub.web.requests import PageRequest
from office.council.units.mergers import mergers_of
from office.council.units.permissions import KEEP, NAME_DEPUTY, SEE_UNIT, in_own_right
from office.council.units.queries import accounts_by_name, get_by_id
from office.council.units.register import UNITS
from office.council.units.tables import DeputyAppointment
from office.kit.acts import get_action_summary
from office.kit.database.records import fetch_all
from office.kit.hooks import Slot
from office.kit.register.history import format_history
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.rights import actor_of, may, require
from office.kit.rights.actors import deputy_in_force, post_in_force
from office.kit.rights.tables import HeldPost, Unit, deputy, post, unit


class _ListedPost(HeldPost, frozen=True):
    holds: bool | None  # whether it gives rights today


class _ListedDeputy(DeputyAppointment, frozen=True):
    holds: bool | None


def detail(request: PageRequest) -> Response:
    """Show who holds which post, heads first, and whether it gives rights today."""
    today = localtime(request.now).date()
    holds = post_in_force(today).label("holds")
    posts = select(post, holds).join(unit).order_by(holds.desc(), post.c.rank, post.c.id)
    deputies = select(deputy, (post_in_force(today) & deputy_in_force(today)).label("holds"))
    deputies = deputies.select_from(deputy.join(post).join(unit)).order_by(deputy.c.first_day)
    shown = require(actor_of(request), SEE_UNIT, get_by_id(request.db, Unit, request.path["id"]))
    values = {
        "posts": fetch_all(request.db, _ListedPost, posts.where(unit.c.id == shown.id)),
        "deputies": fetch_all(request.db, _ListedDeputy, deputies.where(unit.c.id == shown.id)),
        "done": {
            table.name: get_action_summary(request.db, request, table)
            for table in (unit, post, deputy)
        },
        "story": format_history(request, unit, shown.id, UNITS.fields.values()),
        "keeps": may(actor_of(request), KEEP, shown),
        "names_deputy": partial(may, in_own_right(request), NAME_DEPUTY),
        "mergers": mergers_of(request.db, shown.id),
        "sections": load_sections(request, Slot.UNIT, f"unit:{shown.id}"),
        "people": accounts_by_name(request),
    }
    return render(request, "units/unit.html", 200, unit=shown, today=today, **values)
