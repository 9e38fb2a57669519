"""What is typed of a guest, or read from a row of a file."""

from office.kit.forms import ChoiceField, DateField, Form, LongTextField, PhoneField, TextField

REPLIES = {"open": "guests.open", "yes": "guests.yes", "no": "guests.no"}


class GuestForm(Form):
    name = TextField("guests.name", required=True)
    post = TextField("guests.post")
    body = TextField("guests.body")
    phone = PhoneField("guests.phone")
    day = DateField("guests.day")
    reply = ChoiceField("guests.reply", REPLIES, default="open")
    note = LongTextField("guests.note")
