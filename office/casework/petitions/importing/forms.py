"""The form that parses and checks one row of an imported table of petitions.

`STATUSES` translates the progress that a cell describes (a `Stage`) into a state or a result. A
form field's `nothing` lists the texts that count as an empty cell.
"""

from office.casework.petitions.columns import LEVELS, RESULTS, STATES
from office.casework.petitions.importing.rules import level_of
from office.casework.petitions.rules import UNCOUNTED, Result, State
from office.kit.forms import ChoiceField, DateField, Form, LongTextField, TextField
from office.kit.forms.fields import EMPTY_INPUTS, Field, check_not_before
from office.kit.imports.statuses import Statuses
from office.kit.tabular.states import Stage

LONGEST = 10_000
_STEPS = {value: key for value, key in STATES.items() if value not in (*UNCOUNTED, State.EVALUATED)}
# Results come first, then the latest step. "Đã trả lời" says no result at all.
STATUSES = Statuses(
    by_stage={
        **dict.fromkeys(
            (Stage.PARTLY_DONE, Stage.UNDER_WAY, Stage.STUDYING, Stage.UNFINISHED),
            Result.IN_PROGRESS,
        ),
        **dict.fromkeys((Stage.NOT_STARTED, Stage.DECLINED), Result.NOT_RESOLVED),
        **dict.fromkeys((Stage.RESOLVED, Stage.FINISHED), Result.RESOLVED),
        Stage.PLANNED: Result.PLANNED,
        Stage.EXPLAINED: Result.EXPLAINED,
        Stage.NOTED: Result.PLANNED,
        Stage.UNSATISFACTORY: State.RETURNED,
        Stage.ANSWERED: State.ANSWERED,
        **dict.fromkeys((Stage.SENT, Stage.UNANSWERED, Stage.TIMED), State.SENT),
        Stage.CLASSIFIED: State.CLASSIFIED,
        **dict.fromkeys((Stage.NEW, Stage.WAITING), State.RECEIVED),
    },
    labels=RESULTS | _STEPS,
    ended=(Result.RESOLVED,),
)


class NameField(TextField):
    longest, nothing = 300, EMPTY_INPUTS


class LevelField(ChoiceField):
    nothing = EMPTY_INPUTS

    def parse(self, raw_value: str) -> str:
        """Return the level of government that a cell names, also in the office's own words."""
        return level_of(raw_value) or super().parse(raw_value)


class StatusField(ChoiceField):
    """A state or a result. Offices write both into one column, under either heading."""

    longest, nothing = 2 * LONGEST, EMPTY_INPUTS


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
    result = StatusField("petitions.result", STATUSES.labels)
    repeat_of = NameField("petitions.repeat_of")

    def validate_sent_on(self, field: Field) -> None:
        check_not_before(field, self.received)

    def validate_due(self, field: Field) -> None:
        check_not_before(field, self.received, self.sent_on)

    def validate_answered_on(self, field: Field) -> None:
        check_not_before(field, self.received, self.sent_on)
