"""The secretariat's forms: a decision on a question, and a question that came by hotline."""

from office.kit.forms import (
    ChoiceField,
    DateField,
    Form,
    LongTextField,
    NameField,
    PhoneField,
    TextField,
)
from office.public.voter_questions.rules import LONGEST, Decision, Reason, State

REASONS = {reason.value: f"voter_questions.reason_{reason}" for reason in Reason}
# The fields that each decision needs.
NEEDS: dict[str, tuple[str, ...]] = {
    State.CHAIR: (),
    State.DELEGATE: ("person",),
    State.WRITING: ("recipient", "due"),
    State.RAISED: (),
    State.ANSWERED: ("reply",),
    State.REJECTED: ("reason",),
}


class DecisionForm(Form):
    text = LongTextField("voter_questions.field_wording", required=True, longest=2 * LONGEST)
    person = NameField("doors.delegate", width=6)
    recipient = TextField("voter_questions.field_recipient", width=4)
    due = DateField("voter_questions.field_due", width=2)
    reason = ChoiceField("voter_questions.field_reason", REASONS, width=6)
    reply = LongTextField("voter_questions.field_reply", longest=8000)

    def require_for(self, state: str) -> None:
        for name in NEEDS.get(state, ()):
            self.fields[name].required = True

    def decision(self, state: str) -> Decision:
        """Return the decision for a state, with the fields that it needs."""
        if state == State.DELEGATE:
            return Decision(state, self.person.data, self.person.format(self.person.data))
        return Decision(
            state, **{name: self.data[name] for name in NEEDS[state] if name != "reply"}
        )


class HotlineForm(Form):
    text = LongTextField("voter_questions.field_text", required=True, longest=LONGEST)
    topic = NameField("voter_questions.field_topic", width=6)
    name = TextField("voter_questions.field_name")
    phone = PhoneField("voter_questions.field_phone")
    address = TextField("voter_questions.field_address", width=6)
