"""What the places of the made-up province were told, and what they said."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.clock import hall_time
from office.kit.changes import change
from office.petitions import records
from office.petitions.evaluation import voters
from office.petitions.evaluation.places import places_of
from office.petitions.rules import Confirmation, Result
from office.petitions.tables import petitions
from office.registers.demo import CLERK

if TYPE_CHECKING:
    from hub.web.visit import Site

HEARD = {
    Confirmation.DONE: {"way": "phone"},
    Confirmation.NOT_DONE: {
        "way": "meeting",
        "remark": "Mới thay ván nửa cầu phía thôn 4, nửa còn lại vẫn mục.",
    },
}


def add_demo_voices(site: Site) -> None:
    today = hall_time(site.now()).date()
    with change(site.office, CLERK, site.now()) as c:
        asked = select(petitions).where(petitions.c.confirmation != "")
        for row in c.connection.execute(asked).mappings().all():
            said = {"word": row["confirmation"], "day": row["confirmed_on"]}
            for place in places_of(c.connection, row, today):
                voters.keep(c, row["id"], place, **said, **HEARD.get(row["confirmation"], {}))
        promised = select(petitions.c.id).filter_by(result=Result.PLANNED).order_by(petitions.c.id)
        if first := c.connection.scalar(promised.limit(1)):
            records.amend(c, first, result_due=today - timedelta(days=3))
