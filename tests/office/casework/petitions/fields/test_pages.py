"""The fields of a new installation, and a council's changes to them."""

import pytest

from office.casework.petitions.directory import Directory
from office.casework.petitions.tables import fields
from office.kit.changes import change
from office.kit.rights.tables import unit
from tests.hub.auth.hall import THE_HUB
from tests.office.casework.petitions.triage.helpers import add_unit

PATH = "/office/fields"


@pytest.mark.both_databases
def test_the_usual_fields_are_the_councils_to_change(backoffice):
    clerk = backoffice.clerk
    for _ in range(2):
        assert "Giao thông, xây dựng" in clerk.open(PATH).text
    assert len(backoffice.rows(fields, "id")) == 13
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        assert Directory(tx.connection).field("lĩnh vực khác")["committee_unit"] is None
        made = add_unit(tx, "committee", "Ban Pháp chế")
        assert Directory(tx.connection).field("lĩnh vực khác")["committee_unit"] == made
    clerk.open(new := f"{PATH}/new")
    assert clerk.fill_in(new, name="Tôn giáo", committee="Ban Pháp chếe").status_code == 400
    assert 'value="committee:Ban Pháp chế"' in clerk.page
    edit = clerk.follow(clerk.fill_in(new, committee="ban phap che")).partition("?")[0] + "/edit"
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        tx.update(unit, made, name="Ban Pháp luật")
    clerk.open(edit)
    assert clerk.fill_in(edit, keywords="chùa, nhà thờ").status_code == 303
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        assert Directory(tx.connection).field("Tôn giáo")["committee"] == "Ban Pháp luật"
        for id in range(1, 15):
            tx.delete(fields, id)
        assert not Directory(tx.connection).fields
