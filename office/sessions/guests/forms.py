"""The guest form, which validates both typed and imported rows."""

from office.kit.forms import ChoiceField, DateField, Form, LongTextField, PhoneField, TextField

REPLIES = {"open": "guests.open", "yes": "guests.yes", "no": "guests.no"}
# Other ways in which imported files write each reply.
REPLY_SPELLINGS = {
    "open": ("chưa", "chưa trả lời", "chưa xác nhận", "chưa rõ"),
    "yes": ("x", "có", "dự", "có dự", "tham dự", "có tham dự", "có mặt", "đã xác nhận"),
    "no": ("không", "không dự", "không tham dự", "vắng", "vắng mặt", "xin vắng"),
}


class GuestForm(Form):
    name = TextField("guests.name", required=True)
    post = TextField("guests.post")
    body = TextField("guests.body")
    phone = PhoneField("guests.phone")
    day = DateField("guests.day")
    reply = ChoiceField("guests.reply", REPLIES, REPLY_SPELLINGS, default="open")
    note = LongTextField("guests.note")
