"""What `test_settings.py` shares with other tests."""

from msgspec.structs import replace

from hub.auth.service import Door
from office.kit.stored_settings import store
from tests.hub.auth.hall import ADMIN
from tests.office.kit.notices.helpers import ADDRESS

SERVER = {"smtp_host": "127.0.0.1", "smtp_from": ADDRESS, "smtp_security": "none"}
STALE = 16 * 60


def administrator(house, path):
    admin = house.signed_in(ADMIN, Door.DESK)
    assert admin.open(path).status_code == 200
    return admin


def rows(house):
    with house.office.connect() as connection:
        return store.read_rows(connection)


def effective(house, **changes):
    return store.with_stored(replace(house.doors.settings, **changes), rows(house))
