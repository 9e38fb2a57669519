"""The forms of a meeting and of the counter, which read places, days and hours as written."""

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
from office.petitions.meetings import records
from office.petitions.meetings.rules import Stage
from office.petitions.tables import meetings
from office.places.reading import gazetteer

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import date

    from sqlalchemy import Connection

    from hub.web.asking import Ask
    from office.places.rules import Commune

DAYS_AWAY = {"hom nay": 0, "today": 0, "hom qua": -1, "yesterday": -1, "ngay mai": 1, "tomorrow": 1}
MOST_VOTERS = 100_000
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
            raise Invalid(self, "meetings.hour_unreadable")
        first = when.hours[0]
        later = NOON if when.part in ("chiều", "tối") and first.hour < NOON else 0
        return f"{first.hour + later:02}:{first.minute:02}"


class GroupField(Field):
    control = "select"

    def __init__(self, label: str, **more: Any) -> None:
        super().__init__(label, **more)
        self.choices: list[str] = more["_form"].groups

    def parse(self, typed: str) -> str:
        if typed not in self.choices:
            raise Invalid(self, "parts.choice_unknown", choices="; ".join(self.choices))
        return typed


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
            raise Invalid(field, "meetings.place_which", choices="; ".join(titles))
        if present:
            self.commune = present[0]
        elif likely := self._likely(field.data, day):
            raise Invalid(field, "meetings.place_unknown", likely)

    def _likely(self, typed: str, day: date) -> str:
        alive = [one for one in self.places.by_id.values() if one.exists(day)]
        known = {plain(name): one.title for one in alive for name in (one.name, one.title)}
        return next((known[it] for it in get_close_matches(plain(typed), known, 1, 0.85)), "")

    def place_columns(self) -> dict[str, Any]:
        if self.commune:
            return {"commune": self.commune.id, "place": self.commune.title}
        return {"commune": None, "place": self.fields["place"].data}


class MeetingForm(Placed):
    place = fields.TextField("meetings.place")
    group = GroupField("meetings.group")
    day = DayField("meetings.day", required=True, width=2)
    hour = HourField("meetings.hour", required=True, width=2)
    manner = fields.ChoiceField(
        "meetings.manner",
        {"present": "meetings.in_person", "online": "meetings.online"},
        default="present",
        width=2,
    )
    venue = fields.TextField("meetings.venue")
    link = fields.TextField("meetings.link", longest=500)
    round = fields.TextField("meetings.round", required=True, width=4)
    voters = fields.NumberField("meetings.voters", width=2)
    delegates = fields.TextField("meetings.delegates", width=6, longest=1000)
    note = fields.LongTextField("meetings.note", longest=1000)

    def __init__(
        self, connection: Connection, ask: Ask, stored: Mapping[Any, Any] | None = None
    ) -> None:
        kept = [stored["group"]] if stored and stored.get("group") else []
        self.groups = list(dict.fromkeys([*records.groups(connection, ask), *kept]))
        self._connection, self._own = connection, stored.get("id") if stored else None
        super().__init__(connection, ask, stored)

    def validate_hour(self, field: Field) -> None:
        """One commune may have two meetings at once, but not in one venue."""
        day, place = self.fields["day"].data, self.place_columns()["place"]
        same = meetings.c.day == day, meetings.c.hour == field.data, meetings.c.place == place
        others = records.where(self._connection, *same) if day and place else []
        venue = plain(self.fields["venue"].data)
        taken = {it.id for it in others if it.state != Stage.CANCELLED and plain(it.venue) == venue}
        if taken and self._own not in taken:
            raise Invalid(field, "meetings.planned_twice")

    def validate_manner(self, field: Field) -> None:
        if field.data != "online" and not self.fields["place"].data:
            raise Invalid(field, "meetings.place_needed")

    def validate_link(self, field: Field) -> None:
        if not re.fullmatch(r"https?://\S+", field.data):
            bare = re.fullmatch(r"[\w-]+(\.[\w-]+)+/\S*", field.data)
            raise Invalid(field, "meetings.link_unreadable", f"https://{bare[0]}" if bare else "")

    def validate_voters(self, field: Field) -> None:
        if field.data > MOST_VOTERS:
            raise Invalid(field, "meetings.voters_too_many")

    def group_name(self) -> str:
        """Return the group that was chosen, or else the one that meets the commune's voters."""
        usual = plain(self.commune.group_name) if self.commune else ""
        named = (it for it in self.groups if usual in (plain(it), plain(it.split(" - ")[0])))
        return self.fields["group"].data or next(named, "")

    def columns(self) -> dict[str, Any]:
        own = {name: value for name, value in self.data.items() if name not in ("group", "manner")}
        return own | self.place_columns() | {"online": self.data["manner"] == "online"}


class CounterForm(Placed):
    text = fields.LongTextField("meetings.text", required=True)
    place = fields.TextField("meetings.voters_place", required=True, width=2)
    day = DayField("meetings.received", required=True, width=2)
    round = fields.TextField("meetings.round", required=True, width=2)

    def validate_day(self, field: Field) -> None:
        if field.data > self.today:
            raise Invalid(field, "meetings.day_to_come", field.format(self.today))
