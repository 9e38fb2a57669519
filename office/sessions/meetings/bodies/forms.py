"""The form for a body's rules."""

from collections.abc import Mapping

from msgspec.structs import asdict

from hub.meeting.state.host_state import BodyRules, Threshold
from office.council.units.forms import OfferedField
from office.kit.forms import ChoiceField, Form, LongTextField
from office.sessions.meetings.tables import SWITCHES

SHARES = {share.value: f"bodies.share_{share}" for share in Threshold}
MAJORITIES = {share: key for share, key in SHARES.items() if share != Threshold.NONE}


def _choice(name: str, choices: Mapping[str, str] | None = None) -> ChoiceField:
    """Return the field for one rule. Without `choices`, it offers yes and no."""
    choices = choices or {value: f"bodies.choice_{name}_{value}" for value in ("yes", "no")}
    default = next(iter(choices))  # only hides the empty option
    return ChoiceField(f"bodies.field_{name}", choices, required=True, default=default, width=3)


class RulesForm(Form):
    quorum = _choice("quorum", SHARES)
    majority = _choice("majority", MAJORITIES)
    casting_vote = _choice("casting_vote")
    any_member_chairs = _choice("any_member_chairs")
    guests_first = _choice("guests_first")
    always_votes = _choice("always_votes")
    substitutes = _choice("substitutes")
    office_serves = _choice("office_serves")
    secretary = OfferedField("bodies.field_secretary", required=False)
    invited = LongTextField("bodies.field_invited", longest=2000)

    def row(self) -> dict[str, object]:
        names = dict.fromkeys(line.strip() for line in self.invited.data.splitlines())
        switches = {name: self.data[name] == "yes" for name in SWITCHES}
        return {**self.data, **switches, "invited": "\n".join(filter(None, names))}


def form_values(rules: BodyRules) -> dict[str, str]:
    values = {name: str(value) for name, value in asdict(rules).items()}
    switches = {name: "yes" if getattr(rules, name) else "no" for name in SWITCHES}
    return values | switches | {"invited": "\n".join(rules.invited)}
