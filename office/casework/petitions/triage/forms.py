"""The forms with which a clerk classifies a petition or asks what it means.

`LETTER` is chosen for a complaint or denunciation, which is not a petition.
"""

from office.casework.petitions.rules import Level
from office.kit.forms import ChoiceField, Form, Invalid, LongTextField, TextField

LETTER = "letter"
# In the order of their digits.
CHOICES = (Level.PROVINCE, Level.COMMUNE, Level.CENTRAL, Level.COUNCIL, LETTER, Level.OTHER)
LEVELS = {choice: f"petitions.level_{choice}" for choice in CHOICES if choice != LETTER}


class TriageForm(Form):
    level = ChoiceField("triage.level", LEVELS, required=True)
    field = TextField("triage.field", required=True)
    body = TextField("triage.body", required=True)
    helping = TextField("triage.helping", longest=500)

    def validate_body(self, field: TextField) -> None:
        if not any(map(str.isalpha, field.data)):
            raise Invalid(field, "triage.body_is_no_name")


class QuestionForm(Form):
    question = LongTextField("triage.question", required=True, longest=1000)


class ReplyForm(Form):
    reply = LongTextField("triage.reply", required=True, longest=2000)
