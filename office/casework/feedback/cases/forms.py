"""What a lead and the centre type on a case."""

from office.casework.feedback.intake import LONGEST_WORDS
from office.kit.forms import ChoiceField, DateField, Form, LongTextField, TextField
from office.text.privacy.forms import ScreenedForm

DECLINED = "declined"


class WordingForm(Form):
    text = LongTextField("cases.text", required=True)
    team = TextField("cases.team", width=6)


class AnswerForm(WordingForm):
    claim = ChoiceField(
        "cases.claim",
        {"done": "cases.claim_done", DECLINED: "cases.claim_declined"},
        default="done",
    )
    day = DateField("cases.paper_day")


class ExtensionForm(Form):
    until = DateField("cases.until", deadline=True, required=True)
    text = LongTextField("cases.why_longer", required=True, longest=LONGEST_WORDS)


class QuestionForm(Form):
    text = LongTextField("cases.question_text", required=True, longest=300)


class NotOursForm(Form):
    text = LongTextField("cases.why_not_ours", required=True, longest=LONGEST_WORDS)


class RelayForm(ScreenedForm):
    text = LongTextField("cases.relay_text", required=True, longest=LONGEST_WORDS)


class ReviewForm(WordingForm, ScreenedForm):
    unscreened = ("text", "team")  # the body's own words, which are confirmed for publishing
    why = LongTextField("cases.why_returned", longest=LONGEST_WORDS)
