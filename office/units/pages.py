"""The register of units, and the page of one with its posts and deputies."""

from functools import partial

from sqlalchemy import select
from starlette.responses import Response

from hub.clock import hall_time
from hub.web.asking import Ask
from office.kit.acts import done_by
from office.kit.register import Register
from office.kit.register.history import story_of
from office.kit.rendering import show
from office.kit.rights import actor_of, may, require
from office.kit.rights.actors import deputy_in_force, post_in_force
from office.kit.rights.tables import deputy, post, unit
from office.units.forms import UnitForm
from office.units.merging import mergers_of
from office.units.policies import KEEP, NAME_DEPUTY, SEE_UNIT, in_own_right
from office.units.queries import accounts_by_name, row_of

UNITS = Register(
    name="units",
    table=unit,
    form=UnitForm,
    read=SEE_UNIT,
    write=KEEP,
    columns=("name", "kind", "first_day", "last_day"),
    filters=("kind",),
    views={
        "units.inside": "kind.0=office&kind.1=committee&kind.2=group",
        "units.outside": "kind.0=department&kind.1=commune",
    },
    headings={"name": ["Đơn vị", "Cơ quan", "Tên"], "kind": ["Loại"]},
)


def detail(ask: Ask) -> Response:
    """Show who holds which post, heads first, and whether it gives rights today."""
    today = hall_time(ask.now).date()
    holds = post_in_force(today).label("holds")
    posts = select(post, holds).join(unit).order_by(holds.desc(), post.c.rank, post.c.id)
    deputies = select(deputy, (post_in_force(today) & deputy_in_force(today)).label("holds"))
    deputies = deputies.select_from(deputy.join(post).join(unit)).order_by(deputy.c.first_day)
    with ask.site.office.connect() as connection:
        row = require(actor_of(ask), SEE_UNIT, row_of(connection, unit, ask.path["id"]))
        values = {
            "posts": connection.execute(posts.where(unit.c.id == row["id"])).all(),
            "deputies": connection.execute(deputies.where(unit.c.id == row["id"])).all(),
            "done": {it.name: done_by(connection, ask, it) for it in (unit, post, deputy)},
            "story": story_of(connection, ask, unit, row["id"], UNITS.fields.values()),
            "keeps": may(actor_of(ask), KEEP, row),
            "names_deputy": partial(may, in_own_right(ask), NAME_DEPUTY),
            "mergers": mergers_of(connection, row["id"]),
            "people": accounts_by_name(ask),
        }
    return show(ask, "units/unit.html", 200, unit=row, today=today, **values)
