"""Reads the place and day of a meeting or a visit as people write them."""

import re
from collections.abc import Mapping
from datetime import date, timedelta
from difflib import get_close_matches
from typing import Any

from sqlalchemy import Connection

from hub.web.requests import PageRequest
from office.council.places.queries import gazetteer
from office.council.places.rules import Commune
from office.kit.forms import fields
from office.kit.forms.fields import Field, Invalid
from office.kit.forms.form import Form
from office.kit.tabular.words import normalize_text

DAYS_AWAY = {"hom nay": 0, "today": 0, "hom qua": -1, "yesterday": -1, "ngay mai": 1, "tomorrow": 1}
# In "thôn 3, xã Ưu Lộc" the commune stands after a comma, or begins with its kind.
_PARTS = re.compile(r"[,;()]| - |\s(?=(?:xã|phường|đặc khu|thị trấn|xa|phuong) )", re.I)


class DayField(fields.DateField):
    """A date. It also accepts the words for today, yesterday and tomorrow."""

    def __init__(self, label: str, **more: Any) -> None:
        super().__init__(label, **more)
        self.today: date = more["_form"].today

    def parse(self, raw_value: str) -> date:
        away = DAYS_AWAY.get(normalize_text(raw_value))
        return super().parse(raw_value) if away is None else self.today + timedelta(days=away)


class PlaceForm(Form):
    """A form with a `day` and a `place`. A place that is no commune is kept as it was written."""

    commune: Commune | None = None

    def __init__(
        self, connection: Connection, request: PageRequest, stored: Mapping[Any, Any] | None = None
    ) -> None:
        self.today, self.places = request.today, gazetteer(connection)
        super().__init__(request.user.language, request.form or None, stored)

    def validate_place(self, field: Field) -> None:
        """Set `commune` to the one that the place names on the form's day.

        Refuse a name that fits several communes or looks like a misspelt one. Accept any other
        place as it is.
        """
        day = self.fields["day"].data or self.today
        parts = (field.data, *_PARTS.split(field.data))
        communes = next(filter(None, (self.places.candidates(part, day) for part in parts)), [])
        present = list(dict.fromkeys(self.places.on(commune, day) for commune in communes))
        titles = [f"{commune.title}, {commune.district}".strip(", ") for commune in present]
        if len(present) > 1:
            raise Invalid(field, "places.place_which", choices="; ".join(titles))
        if present:
            self.commune = present[0]
        elif likely := self._likely(field.data, day):
            raise Invalid(field, "places.place_unknown", likely)

    def _likely(self, raw_value: str, day: date) -> str:
        alive = [commune for commune in self.places.by_id.values() if commune.exists(day)]
        known = {
            normalize_text(name): commune.title
            for commune in alive
            for name in (commune.name, commune.title)
        }
        return next(
            (
                known[match]
                for match in get_close_matches(normalize_text(raw_value), known, 1, 0.85)
            ),
            "",
        )

    def place_columns(self) -> dict[str, Any]:
        """Return the columns `commune` and `place` for the validated place."""
        if self.commune:
            return {"commune": self.commune.id, "place": self.commune.title}
        return {"commune": None, "place": self.fields["place"].data}
