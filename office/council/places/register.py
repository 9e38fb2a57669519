"""The register of communes, which ties each former one to its successor by name."""

from collections.abc import Mapping
from typing import Any, cast

from sqlalchemy import Connection, RowMapping, select

from hub.web.requests import PageRequest
from office.council.places.forms import CommuneForm
from office.council.places.queries import gazetteer
from office.council.places.tables import communes
from office.kit.changes import Change
from office.kit.forms import Form
from office.kit.register import Register
from office.kit.rights import Actor
from office.kit.rights.groups import OFFICE_ONLY
from office.kit.tabular.words import normalize_text


class Communes(Register):
    def filled(self, connection: Connection, request: PageRequest, row: RowMapping | None) -> Form:
        form = cast("CommuneForm", super().filled(connection, request, row))
        form.known, form.own_id = gazetteer(connection), row["id"] if row else 0
        return form

    def add(self, tx: Change, actor: Actor, values: Mapping[str, Any]) -> int:
        return _link_successors(tx, super().add(tx, actor, values), values["name"])

    def update(self, tx: Change, row: RowMapping, values: Mapping[str, Any]) -> int:
        """Save a commune and return its id. If its successor's name changed, link it anew."""
        loose = {"successor": None} if values["successor_name"] != row["successor_name"] else {}
        return _link_successors(tx, super().update(tx, row, {**values, **loose}), values["name"])


def _link_successors(tx: Change, written: int, name: str) -> int:
    """Link the row just written, and those that name it, to their successors. Return its id."""
    columns = communes.c
    untied = select(columns.id, columns.successor_name).where(
        columns.successor.is_(None), columns.successor_name != ""
    )
    waiting = [
        (id, named)
        for id, named in tx.connection.execute(untied)
        if id == written or normalize_text(named).endswith(normalize_text(name))
    ]
    if waiting:
        known = gazetteer(tx.connection)
        for id, named in waiting:
            if heir := known.heir(known.by_id[id], named):
                tx.update(communes, id, successor=heir.id)
    return written


COMMUNES = Communes(
    name="places",
    table=communes,
    form=CommuneForm,
    read=OFFICE_ONLY,
    write=OFFICE_ONLY,
    columns=("name", "kind", "group_name", "first_day", "last_day", "successor_name"),
    filters=("kind", "group_name", "district", "last_day"),
    views={"places.former": "last_day.0=01/01/1900"},
    headings={
        "name": ["Tên đơn vị", "Tên xã", "Đơn vị hành chính", "Xã, phường", "Xã"],
        "kind": ["Cấp", "Loại hình"],
        "group_name": ["Tổ"],
        "district": ["Huyện", "Quận, huyện"],
        "first_day": ["Ngày thành lập", "Ngày hiệu lực"],
        "last_day": ["Ngày giải thể", "Ngày hết hiệu lực"],
        "successor_name": ["Sáp nhập vào", "Nhập vào", "Xã mới", "Đơn vị mới", "Tên mới"],
    },
)
