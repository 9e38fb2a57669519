"""The register of communes, which ties each former one to its successor by name."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, cast

from sqlalchemy import select

from office.kit.register import Register
from office.kit.tables.words import plain
from office.petitions.rights import KEEP
from office.places.form import CommuneForm
from office.places.reading import gazetteer
from office.places.tables import communes

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection, RowMapping

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.forms import Form
    from office.kit.rights import Actor


class Communes(Register):
    def filled(self, connection: Connection, ask: Ask, row: RowMapping | None) -> Form:
        form = cast("CommuneForm", super().filled(connection, ask, row))
        form.known, form.own_id = gazetteer(connection), row["id"] if row else 0
        return form

    def add(self, c: Change, actor: Actor, values: Mapping[str, Any]) -> int:
        return _tie(c, super().add(c, actor, values), values["name"])

    def update(self, c: Change, row: RowMapping, values: Mapping[str, Any]) -> int:
        loose = {"successor": None} if values["successor_name"] != row["successor_name"] else {}
        return _tie(c, super().update(c, row, {**values, **loose}), values["name"])


def _tie(c: Change, written: int, name: str) -> int:
    """Find the successor of the row just written, and of those that were waiting for it."""
    it = communes.c
    loose = select(it.id, it.successor_name).where(it.successor.is_(None), it.successor_name != "")
    waiting = [
        (id, named)
        for id, named in c.connection.execute(loose)
        if id == written or plain(named).endswith(plain(name))
    ]
    if waiting:
        known = gazetteer(c.connection)
        for id, named in waiting:
            if heir := known.heir(known.by_id[id], named):
                c.update(communes, id, successor=heir.id)
    return written


COMMUNES = Communes(
    name="places",
    table=communes,
    form=CommuneForm,
    read=KEEP,
    write=KEEP,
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
