"""A line that the Office adds to the weekly schedule."""

from datetime import timedelta

from office.kit.forms import CheckboxesField, DateField, Field, Form, Invalid, TextField
from office.letters.reception.schedule_form import HourField

LONGEST = timedelta(days=92)


class LineForm(Form):
    title = TextField("calendars.content", required=True, width=6, longest=400)
    day = DateField("calendars.from_day", required=True, width=2)
    starts = HourField("calendars.starts")
    last_day = DateField("calendars.to_day", width=2)
    ends = HourField("calendars.ends")
    chair = TextField("calendars.chair", width=3)
    place = TextField("calendars.place", width=3)
    attendees = TextField("calendars.attendees", width=6, longest=400)
    note = TextField("calendars.note", width=6, longest=400)
    people = CheckboxesField("calendars.people")

    def validate_last_day(self, field: Field) -> None:
        if self.day.data and not self.day.data <= field.data <= self.day.data + LONGEST:
            raise Invalid(field, "calendars.last_day_unlikely")

    def validate_ends(self, field: Field) -> None:
        same_day = self.last_day.data in (None, self.day.data)
        if not self.starts.data or (same_day and field.data <= self.starts.data):
            raise Invalid(field, "calendars.ends_early")
