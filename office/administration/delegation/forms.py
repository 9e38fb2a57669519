"""The form of a member of the delegation.

The delegation is the province's members of the National Assembly, whom the same Office serves.
"""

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
        """Validate the form, and require either an existing account or a new name, but not both."""
        accepted = super().accepted()
        if "name" in self.fields and bool(self.name.data) == bool(self.person.data):
            self.name.errors = [text(self.language, "delegation.person_or_name")]
            return False
        return accepted
