"""What a clerk says of a petition: whose it is, that it is a letter, or what is unclear."""

from office.kit.forms import ChoiceField, Form, LongTextField, PhoneField, TextField
from office.letters.rules import Kind
from office.petitions.rules import Level

LETTER = "letter"
# In the order of their digits.
CHOICES = (Level.PROVINCE, Level.COMMUNE, Level.CENTRAL, Level.COUNCIL, LETTER, Level.OTHER)
LEVELS = {it: f"petitions.level_{it}" for it in CHOICES if it != LETTER}


class TriageForm(Form):
    level = ChoiceField("triage.level", LEVELS, required=True)
    field = TextField("triage.field", required=True)
    body = TextField("triage.body", required=True)
    helping = TextField("triage.helping", longest=500)


class LetterForm(Form):
    kind = ChoiceField("triage.kind", {it: f"letters.kind_{it}" for it in Kind}, required=True)
    name = TextField("letters.field_name")
    address = TextField("letters.field_address")
    phone = PhoneField("letters.field_phone")
    summary = LongTextField("triage.summary", required=True)


class QuestionForm(Form):
    question = LongTextField("triage.question", required=True, longest=1000)


class ReplyForm(Form):
    reply = LongTextField("triage.reply", required=True, longest=2000)
