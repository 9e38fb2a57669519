"""The form with which a clerk grants a request."""

from office.kit.confirm import MAX_REASON_LENGTH
from office.kit.forms import CheckboxesField, EmailField, Form, LongTextField, PhoneField, TextField


class GrantForm(Form):
    """The fields of all kinds of request. A page removes those that its kind does not have."""

    name = TextField("sender_data.name")
    address = TextField("sender_data.address")
    phone = PhoneField("sender_data.phone")
    email = EmailField("sender_data.email")
    measures = CheckboxesField("sender_data.measures")
    answer = LongTextField("sender_data.answer", longest=MAX_REASON_LENGTH)
