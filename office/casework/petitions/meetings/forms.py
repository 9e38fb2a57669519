"""The forms for a meeting with voters, and for a petition brought to the office's counter."""

import re
from collections.abc import Mapping
from typing import Any

from sqlalchemy import Connection

from hub.web.requests import PageRequest
from office.casework.petitions.meetings import store
from office.casework.petitions.meetings.rules import Stage
from office.casework.petitions.tables import meetings
from office.council.places.place_and_time import DayField, PlaceForm
from office.kit.doubles import is_alike, wording
from office.kit.forms import fields
from office.kit.forms.fields import Field, Invalid
from office.kit.forms.hour_field import HourField
from office.kit.tabular.words import normalize_text

MOST_VOTERS = 100_000


class GroupField(Field):
    control = "select"

    def __init__(self, label: str, **more: Any) -> None:
        super().__init__(label, **more)
        self.choices: list[str] = more["_form"].groups

    def parse(self, raw_value: str) -> str:
        if raw_value not in self.choices:
            raise Invalid(self, "parts.choice_unknown", choices="; ".join(self.choices))
        return raw_value


class MeetingForm(PlaceForm):
    place = fields.TextField("meetings.place")
    group = GroupField("meetings.group")
    day = DayField("meetings.day", required=True, width=2)
    hour = HourField("meetings.hour", required=True, width=2)
    ends = HourField("meetings.ends", width=2)
    manner = fields.ChoiceField(
        "meetings.manner",
        {"present": "meetings.in_person", "online": "meetings.online"},
        default="present",
        width=2,
    )
    venue = fields.TextField("meetings.venue", width=4)
    link = fields.TextField("meetings.link", width=6, longest=500)
    round = fields.TextField("meetings.round", required=True, width=4)
    voters = fields.NumberField("meetings.voters", width=2)
    delegates = fields.TextField("meetings.delegates", width=6, longest=1000)
    note = fields.LongTextField("meetings.note", longest=1000)

    def __init__(
        self, connection: Connection, request: PageRequest, stored: Mapping[Any, Any] | None = None
    ) -> None:
        kept = [stored["group"]] if stored and stored.get("group") else []
        self.groups = list(dict.fromkeys([*store.groups(connection, request), *kept]))
        self._connection, self._own = connection, stored.get("id") if stored else None
        super().__init__(connection, request, stored)

    def validate_hour(self, field: Field) -> None:
        """Refuse a second meeting at the same time and venue."""
        day, place = self.fields["day"].data, wording(self.place_columns()["place"])
        same = meetings.c.day == day, meetings.c.hour == field.data
        others = store.list_meetings(self._connection, *same) if day and place else []
        venue = normalize_text(self.fields["venue"].data)
        taken = {
            other.id
            for other in others
            if other.state != Stage.CANCELLED
            and is_alike(wording(other.place), place)
            and normalize_text(other.venue) == venue
        }
        if taken and self._own not in taken:
            raise Invalid(field, "meetings.planned_twice")

    def validate_ends(self, field: Field) -> None:
        if not self.fields["hour"].errors and field.data <= self.fields["hour"].data:
            raise Invalid(field, "meetings.ends_early")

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
        usual = normalize_text(self.commune.group_name) if self.commune else ""
        named = (
            group
            for group in self.groups
            if usual in (normalize_text(group), normalize_text(group.split(" - ")[0]))
        )
        return self.fields["group"].data or next(named, "")

    def columns(self) -> dict[str, Any]:
        """Return the form's data as a meeting's columns, without the group."""
        typed = {
            name: value for name, value in self.data.items() if name not in ("group", "manner")
        }
        return typed | self.place_columns() | {"online": self.data["manner"] == "online"}


class CounterForm(PlaceForm):
    text = fields.LongTextField("meetings.text", required=True)
    place = fields.TextField("meetings.voters_place", required=True, width=2)
    day = DayField("meetings.received", required=True, width=2)
    round = fields.TextField("meetings.round", required=True, width=2)

    def validate_day(self, field: Field) -> None:
        if field.data > self.today:
            raise Invalid(field, "meetings.day_to_come", field.format(self.today))
