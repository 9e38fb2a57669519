"""The form of the next session.

A field that the clerk left as proposed is proposed anew from the fields that they changed.
"""

from collections.abc import Iterable, Mapping

from hub.meeting.people import Person
from hub.meeting.sitting.names import sort_key
from office.kit.forms import (
    ChoiceField,
    DateField,
    Field,
    Form,
    Invalid,
    LongTextField,
    NumberField,
    SelectField,
    TextField,
)
from office.kit.forms.fields import check_not_before
from office.kit.forms.hour_field import HourField
from office.planning.next_session.proposal import Proposal
from office.planning.next_session.rules import (
    name_like,
    number_in,
    outgoing_person,
    typed_chair,
    used_numbers,
)
from office.sessions.session.importing.by_hand import HOURS, KINDS, MOST_DAYS

MAX_NUMBER = 999


class PersonField(SelectField):
    width = 2
    unknown = "next_session.not_listed"

    def offer(self, people: Iterable[Person]) -> None:
        """Offer these people in the order of their names. Namesakes are shown with their ids."""
        listed = sorted(people, key=lambda person: sort_key(person.name))
        names = [person.name for person in listed]
        self.choices = {
            person.id: f"{person.name} ({person.id})"
            if names.count(person.name) > 1
            else person.name
            for person in listed
        }


class ProgrammeField(LongTextField):
    longest = 40_000

    def tidy(self, raw_value: str) -> str:
        """Keep the tabs between the cells of a pasted table."""
        return "\n".join(raw_value.replace("\0", "").splitlines()).lstrip("\n").rstrip()


class DayForm(Form):
    starts = DateField("office.starts", required=True, width=2)


class NextSessionForm(DayForm):
    """The session's details, programme, chair and secretary.

    `signer` signs its convening notice, and `outgoing` is the name of the last term's chair, who
    presides over a term's first session.
    """

    hour = HourField("next_session.hour", required=True, width=2)
    ends = DateField("office.ends", width=2)
    programme = ProgrammeField("next_session.programme")
    number = NumberField("office.session_number", required=True, width=2)
    term = TextField("office.term", width=2, longest=60)
    kind = ChoiceField(
        "office.session_kind",
        {kind: f"office.session_kind_{kind}" for kind in KINDS},
        default="regular",
        width=2,
    )
    name = TextField("office.session_name", required=True, longest=300)
    venue = TextField("office.venue", longest=300)
    council = TextField("office.council", required=True, width=6)
    outgoing = TextField("next_session.outgoing_name", width=6, longest=100)
    chair = PersonField("next_session.chair", required=True)
    secretary = PersonField("next_session.secretary", required=True)
    signer = PersonField("next_session.signer", required=True)

    def __init__(
        self,
        language: str,
        sent: Mapping[str, str] | None,
        proposal: Proposal,
        first_programme: str = "",
    ) -> None:
        super().__init__(language, sent)
        self._first_programme = first_programme
        self.proposal = proposal
        self._proposed: dict[str, str] = {}
        self.outgoing_chair = proposal.outgoing_chair or self._typed_chair()
        offered = filter(None, (*proposal.delegates, self.outgoing_chair))
        self.chairs = {person.id: person for person in offered}
        self.chair.offer(self.chairs.values())
        self.signer.offer(self.chairs.values())
        self.secretary.offer(proposal.secretaries)
        self._propose_details()
        self._propose(
            self.chair,
            proposal.unused_id if self._has_typed_chair else proposal.plan.presiding or "",
        )
        self._propose(self.secretary, proposal.secretary)
        self._propose(self.signer, proposal.notice_signer or self.chair.data)
        if proposal.plan.session.council:
            del self["council"]
        if not self._asks_outgoing:
            del self["outgoing"]

    @property
    def _asks_outgoing(self) -> bool:
        """Whether the form asks for the last term's chair, because none is stored."""
        return self.proposal.is_first and self.proposal.outgoing_chair is None

    @property
    def _has_typed_chair(self) -> bool:
        return self._asks_outgoing and bool(self.outgoing.data)

    def _typed_chair(self) -> Person | None:
        """Return the last term's chair whose name the clerk typed, or None."""
        if not self._has_typed_chair:
            return None
        chair = typed_chair(self.outgoing.data, self.proposal.unused_id)
        return outgoing_person(self.proposal.plan, chair)

    @property
    def council_name(self) -> str:
        return self.proposal.plan.session.council or str(self.council.data)

    def mark(self, field: Field) -> str:
        """Return the value that was proposed for a field.

        The page sends it back, which shows whether the clerk changed the field.
        """
        return self._proposed.get(field.name, "")

    def _propose_details(self) -> None:
        """Propose the hour, term, venue, number, kind, programme and name."""
        session = self.proposal.plan.session
        previous = self.proposal.previous.meeting if self.proposal.previous else None
        sittings = previous.sittings.values() if previous else ()
        opening = min((sitting.starts for sitting in sittings), default="")
        self._propose(self.hour, opening[11:16] or HOURS[0][1])
        self._propose(self.term, session.term)
        self._propose(self.venue, session.venue)
        named = number_in(self.name.data) if self._is_changed(self.name) else 0
        self._propose(self.number, named or max(self._used_numbers(), default=0) + 1)
        number = self.number.data or 1
        self._propose(self.kind, "first" if number == 1 else "regular")
        self._propose(self.programme, self._first_programme if number == 1 else "")
        style = previous.session.name if previous else ""
        self._propose(self.name, name_like(style, number, self.council_name, self.term.data))

    def _propose(self, field: Field, value: object) -> None:
        """Note a field's proposed value, and fill it in unless the clerk has changed the field."""
        self._proposed[field.name] = str(value)
        if not self._is_changed(field):
            field.process(None, value)
            field.raw_data = None

    def _is_changed(self, field: Field) -> bool:
        """Return whether the clerk sent another value than the page had proposed."""
        typed, shown = self._sent.get(field.name), self._sent.get(f"was:{field.name}")
        # A browser may send the line breaks of a text area and of a hidden field differently.
        return typed is not None and (shown is None or typed.splitlines() != shown.splitlines())

    def _used_numbers(self) -> set[int]:
        return used_numbers(self.proposal.sessions, self.term.data, self.proposal.term_began)

    def validate_starts(self, field: Field) -> None:
        """Refuse a day on which the council has no delegates."""
        if not self.proposal.delegates:
            raise Invalid(field, "next_session.nobody_then")

    def validate_ends(self, field: Field) -> None:
        check_not_before(field, self.starts)
        if self.starts.data and (field.data - self.starts.data).days >= MOST_DAYS:
            raise Invalid(field, "office.session_days_wrong", most=MOST_DAYS)

    def validate_number(self, field: Field) -> None:
        if not 0 < field.data <= MAX_NUMBER:
            raise Invalid(field, "next_session.number_range", most=MAX_NUMBER)
        if field.data in self._used_numbers():
            raise Invalid(field, "next_session.number_used", number=field.data)
        if number_in(self.name.data) not in (0, field.data):
            raise Invalid(field, "next_session.number_differs")

    def validate_outgoing(self, field: Field) -> None:
        """Accept a typed outgoing chair only for a first session, and if they are to preside."""
        if self.number.data != 1:
            raise Invalid(field, "next_session.outgoing_only_first")
        if self.chair.data != self.proposal.unused_id:
            raise Invalid(field, "next_session.outgoing_not_chosen")

    def validate_secretary(self, field: PersonField) -> None:
        if field.data == self.chair.data:
            raise Invalid(field, "next_session.same_signer")
