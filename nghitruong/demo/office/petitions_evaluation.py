"""What the places of the made-up province were told, and what they said."""

from datetime import timedelta
from typing import Any

from msgspec.structs import replace
from sqlalchemy import select

from hub.auth import accounts
from hub.clock import localtime
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from nghitruong.demo.office.units import ADMINISTRATOR
from office.casework.petitions import store
from office.casework.petitions.evaluation import voters
from office.casework.petitions.evaluation.places import places_of
from office.casework.petitions.rules import Confirmation, Result
from office.casework.petitions.tables import Petition, petitions
from office.council.units.appointments import NewPost, appoint
from office.kit.changes import change
from office.kit.database.records import fetch_all
from office.kit.rights.tables import unit

COMMUNE = accounts.NewAccount(person="uuloc.hanh", name="Lê Thị Mỹ Hạnh")
HEARD = {
    Confirmation.DONE: {"way": "phone"},
    Confirmation.NOT_DONE: {
        "way": "meeting",
        "remark": "Mới thay ván nửa cầu phía thôn 4, nửa còn lại vẫn mục.",
    },
}


def _staff_a_commune(site: Site) -> None:
    today = localtime(site.now()).date()
    accounts.enrol(site.auth, (COMMUNE,), ADMINISTRATOR, site.now())
    with change(site.office, ADMINISTRATOR, site.now()) as tx:
        if commune := tx.connection.scalar(select(unit.c.id).filter_by(name="UBND xã Ưu Lộc")):
            appoint(tx, NewPost(commune, COMMUNE.person, "Chủ tịch", "head", today))


def add_demo_voices(site: Site) -> None:
    _staff_a_commune(site)
    today = localtime(site.now()).date()
    with change(site.office, CLERK, site.now()) as tx:
        query = select(petitions).where(petitions.c.confirmation != "")
        for row in fetch_all(tx.connection, Petition, query):
            said: dict[str, Any] = {"word": row.confirmation, "day": row.confirmed_on}
            said |= HEARD.get(Confirmation(row.confirmation), {})
            for place in places_of(tx.connection, row, today):
                voters.save_voices(tx, row.id, replace(place, **said))
        promised = select(petitions.c.id).filter_by(result=Result.PLANNED).order_by(petitions.c.id)
        if first := tx.connection.scalar(promised.limit(1)):
            store.amend(tx, first, result_due=today - timedelta(days=3))
