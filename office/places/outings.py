"""Reads the place, day and hour of a meeting or a visit as people write them."""

from __future__ import annotations

import re
from datetime import timedelta
from difflib import get_close_matches
from typing import TYPE_CHECKING, Any

from office.kit.forms import fields
from office.kit.forms.fields import Field, Invalid
from office.kit.forms.form import Form
from office.kit.tables.times import NOON, when_in
from office.kit.tables.words import plain
from office.places.reading import gazetteer

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import date

    from sqlalchemy import Connection

    from hub.web.asking import Ask
    from office.places.rules import Commune

DAYS_AWAY = {"hom nay": 0, "today": 0, "hom qua": -1, "yesterday": -1, "ngay mai": 1, "tomorrow": 1}
# In "thôn 3, xã Ưu Lộc" the commune stands after a comma, or begins with its kind.
_PARTS = re.compile(r"[,;()]| - |\s(?=(?:xã|phường|đặc khu|thị trấn|xa|phuong) )", re.I)


class DayField(fields.DateField):
    def __init__(self, label: str, **more: Any) -> None:
        super().__init__(label, **more)
        self.today: date = more["_form"].today

    def parse(self, typed: str) -> date:
        away = DAYS_AWAY.get(plain(typed))
        return super().parse(typed) if away is None else self.today + timedelta(days=away)


class HourField(Field):
    """Kept as `14:00`; `14`, `14h` and `2 giờ chiều` mean the same."""

    placeholder = "7h30"

    def parse(self, typed: str) -> str:
        when = when_in(f"{typed}h" if typed.isdecimal() else typed)
        if not when.hours:
            raise Invalid(self, "places.hour_unreadable")
        first = when.hours[0]
        later = NOON if when.part in ("chiều", "tối") and first.hour < NOON else 0
        return f"{first.hour + later:02}:{first.minute:02}"


class Placed(Form):
    """A form with a `day` and a `place`. A place that is no commune is kept as it was written."""

    commune: Commune | None = None

    def __init__(
        self, connection: Connection, ask: Ask, stored: Mapping[Any, Any] | None = None
    ) -> None:
        self.today, self.places = ask.today, gazetteer(connection)
        super().__init__(ask.here.language, ask.form or None, stored)

    def validate_place(self, field: Field) -> None:
        day = self.fields["day"].data or self.today
        parts = (field.data, *_PARTS.split(field.data))
        found = next(filter(None, (self.places.candidates(part, day) for part in parts)), [])
        present = list(dict.fromkeys(self.places.on(one, day) for one in found))
        titles = [f"{one.title}, {one.district}".strip(", ") for one in present]
        if len(present) > 1:
            raise Invalid(field, "places.place_which", choices="; ".join(titles))
        if present:
            self.commune = present[0]
        elif likely := self._likely(field.data, day):
            raise Invalid(field, "places.place_unknown", likely)

    def _likely(self, typed: str, day: date) -> str:
        alive = [one for one in self.places.by_id.values() if one.exists(day)]
        known = {plain(name): one.title for one in alive for name in (one.name, one.title)}
        return next((known[it] for it in get_close_matches(plain(typed), known, 1, 0.85)), "")

    def place_columns(self) -> dict[str, Any]:
        if self.commune:
            return {"commune": self.commune.id, "place": self.commune.title}
        return {"commune": None, "place": self.fields["place"].data}
