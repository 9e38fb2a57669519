"""The form of a member of the delegation."""

from hub.catalogue import text
from office.council.units.forms import DatedForm, OfferedField
from office.kit.forms import ChoiceField, DateField, TextField

TITLES = {"member": "Đại biểu Quốc hội", "deputy": "Phó Trưởng đoàn", "head": "Trưởng đoàn"}


class MemberForm(DatedForm):
    person = OfferedField("delegation.person", required=False, width=3)
    name = TextField("delegation.name", longest=100)
    position = ChoiceField(
        "units.post",
        {key: f"delegation.position_{key}" for key in TITLES},
        default="member",
        width=2,
    )
    first_day = DateField("units.first_day", required=True, width=2)
    last_day = DateField("units.last_day", width=2)

    def accepted(self) -> bool:
        accepted = super().accepted()
        if "name" in self.fields and bool(self.name.data) == bool(self.person.data):
            self.name.errors = [text(self.language, "delegation.person_or_name")]
            return False
        return accepted
