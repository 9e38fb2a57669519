"""On the live socket too, the administrator's role counts only in the named networks."""

import pytest

from hub.auth import accounts
from hub.auth.audit import ActingUser
from hub.meeting.people import Role
from hub.meeting.rules.setting_table import ChangeSettings
from nghitruong.demo.screen import Refusal
from tests.hub.served import a_hub

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(("network", "allowed"), [("127.0.0.1", True), ("10.0.0.0/8", False)])
async def test_a_technicians_desk_has_an_administrators_commands_only_there(
    tmp_path, network, allowed
):
    with a_hub(tmp_path, NGHITRUONG_ADMIN_NETWORKS=network, NGHITRUONG_SECURITY_LEVEL="3") as hub:
        hub.prepare()
        roles = (Role.ADMINISTRATOR, Role.TECHNICIAN)
        account = accounts.NewAccount(person="nam", name="Nam", standing=roles)
        accounts.add(hub.doors, account, ActingUser("hub", ""), hub.clock.now())
        hub.start()
        async with hub.screen("nam", "desk") as desk:
            with pytest.raises(Refusal) as refusal:
                await desk.ask(ChangeSettings(changes={"no such setting": 1}))
        assert (refusal.value.reason != "not_allowed") is allowed
