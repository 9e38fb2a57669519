"""A released installation gets its roster from its sessions."""

from contextlib import closing

import pytest
from sqlalchemy import select
from starlette.testclient import TestClient

from db.accounts import account
from db.engine import write
from hub.auth import sessions
from hub.auth.service import Door
from hub.clock import localtime
from nghitruong.__main__ import main
from nghitruong.app.asgi import ASGIApplication
from office.council.roster.queries import bodies_on, roster_on
from office.kit.rights.tables import post
from office.sessions.session.membership.plans import plan_of_meeting, with_roster
from tests.hub.served import at
from tests.office.forms import filled
from tests.releases.duties import tick_duties
from tests.releases.opening_helpers import NOW, opened, unpack

PATH = "/office/roster/proposal"


def rows(engine, table):
    with engine.connect() as connection:
        return set(connection.execute(select(table)))


@pytest.mark.slow
@pytest.mark.parametrize("release", ["b858770", "80af6fd7"])  # later ones keep a roster
def test_the_confirmed_roster_gives_the_sessions_own_list(release, tmp_path, bundled):
    data = unpack(release, "demo", tmp_path)
    today = localtime(NOW).date()
    with opened(data) as house:
        tick_duties(house.engine)
        with write(house.engine) as connection:
            clerk = sessions.create_session(
                connection, house.settings, "VP01", Door.DESK, at("pc", Door.DESK), NOW
            )
        accounts = rows(house.engine, account)
        posts = rows(house.site.office, post)
        origin = house.settings.public_origins[0]
        app = ASGIApplication(house, stop=lambda: None)
        with closing(TestClient(app, origin, cookies={"nt-desk": clerk.token})) as client:
            form = filled(client.get(PATH).text, PATH)
            assert "85 đại biểu" in client.post(PATH, data=form, headers={"origin": origin}).text
        with house.site.office.connect() as connection:
            roster = roster_on(connection, today)
            groups = bodies_on(connection, today, "group")
            assert len(bodies_on(connection, today, "committee", "standing")) == 5
        plan = plan_of_meeting(house.site.council_session())
        assert set(with_roster(plan, roster).people) == set(plan.people)
        assert [row.name for row in groups] == [group.name for group in plan.groups]
        assert rows(house.engine, account) == accounts
        assert rows(house.site.office, post) > posts
    assert main(["verify", "--data", str(data)]) == 0
