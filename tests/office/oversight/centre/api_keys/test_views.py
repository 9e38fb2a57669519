"""A key is shown once, kept as a digest, and stops working when it is revoked."""

import re

import pytest

from hub.auth.service import Door
from nghitruong.demo.office.centre import add_demo_keys
from office.kit.database.tables import changed_rows
from office.oversight.centre.api_keys import keys
from office.oversight.centre.api_keys.tables import api_keys
from office.oversight.centre.api_keys.views import PATH
from tests.hub.auth.hall import ADMIN


@pytest.mark.both_databases
def test_a_key_is_made_once_and_revoked(backoffice) -> None:
    def opens(purpose: str) -> bool:
        with backoffice.office.connect() as connection:
            assert secret not in str(connection.execute(changed_rows.select()).all())
            return bool(keys.find_valid(connection, secret, purpose))

    admin = backoffice.signed_in(ADMIN, Door.DESK)
    admin.open(PATH)
    assert admin.fill_in(PATH, name="Nền <b>", purpose="data", an_hour="0").status_code == 400
    form = admin.page
    assert "/forms.js" not in form  # it would swallow the answer that shows the key
    secret = re.search("nt_[0-9a-f]+", admin.fill_in(PATH, an_hour="1.200").text)[0]
    assert (opens("data"), opens("open311")) == (True, False)
    admin.page = form
    admin.follow(admin.fill_in(PATH, an_hour="1.200"))
    assert "không hiện lại được" in admin.text()
    assert backoffice.rows(api_keys, "name", "an_hour") == [("Nền <b>", 1200)]
    admin.follow(admin.send(f"{PATH}/1/revoke"))
    assert not opens("data")
    add_demo_keys(backoffice.site)
    assert "Công dân số" in admin.open(PATH).text
