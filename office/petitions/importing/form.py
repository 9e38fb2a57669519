"""The cells of one petition in a file."""

from office.kit.forms import ChoiceField, DateField, Form, LongTextField, TextField
from office.kit.forms.fields import NONE, Invalid
from office.petitions.columns import LEVELS, RESULTS, STATES
from office.petitions.importing.rules import level_of, status_of
from office.petitions.rules import UNCOUNTED, State

LONGEST = 10_000
_STEPS = {it: key for it, key in STATES.items() if it not in (*UNCOUNTED, State.EVALUATED)}


class NameField(TextField):
    longest, nothing = 300, NONE


class LevelField(ChoiceField):
    nothing = NONE

    def parse(self, typed: str) -> str:
        return level_of(typed) or super().parse(typed)


class StatusField(ChoiceField):
    """Offices write a state and a result into one column, under either heading."""

    nothing = NONE

    def parse(self, typed: str) -> str:
        try:
            return super().parse(typed)
        except Invalid:
            if not (found := status_of(typed)):
                raise
        self.suggestion = ""
        return found


class RowForm(Form):
    reference = NameField("petitions.reference")
    text = LongTextField("petitions.text", required=True, longest=LONGEST)
    place = NameField("petitions.place")
    district = NameField("petitions.district")
    received = DateField("petitions.received")
    round = NameField("petitions.round")
    batch = NameField("petitions.batch")
    field = NameField("petitions.field")
    level = LevelField("petitions.level", LEVELS)
    body = NameField("petitions.body")
    helping = NameField("petitions.helping")
    committee = NameField("petitions.committee")
    state = StatusField("petitions.state", _STEPS | RESULTS)
    sent_on = DateField("petitions.sent_on")
    due = DateField("petitions.due")
    answer = LongTextField("petitions.answer", longest=2 * LONGEST)
    notation = NameField("petitions.notation")
    answered_on = DateField("petitions.answered_on")
    result = StatusField("petitions.result", RESULTS | _STEPS)
    repeat_of = NameField("petitions.repeat_of")
