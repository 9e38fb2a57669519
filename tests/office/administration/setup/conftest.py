"""An empty installation."""

import pytest

from hub.auth import links


@pytest.fixture
def set_up_path(office):
    """Start a hub in Vietnamese, and return the path of its first link."""
    hub = office.hub
    hub.environment["NGHITRUONG_LANGUAGE"] = "vi"
    hub.start()
    office.stranger().open("/sign-in")  # the hub has then issued its own link, which ours ends
    return f"/set-up/{links.first_administrator(hub.doors, 'Quản trị viên', hub.clock.now())}"
