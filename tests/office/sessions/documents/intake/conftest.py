"""A clerk before the real pages, with the worker in the test's hand."""

import re
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import httpx
import pytest
from msgspec.structs import replace
from sqlalchemy import Engine
from starlette.applications import Starlette

from hub.app.operations import create_session
from hub.meeting.base import HUB_ACTOR, CommandContext
from hub.meeting.people import Person, Role
from hub.meeting.sitting.session import PlanSession
from hub.settings import Settings
from hub.web.guard import build_middleware
from hub.web.routes import base_routes
from nghitruong.app.application import Application
from office.routes import office_routes, upload_paths
from tests.hub.auth.hall import CLERK
from tests.hub.web.guests import forms_of
from tests.office.backoffice import BackOffice
from tests.office.kit.files.sending import patch
from tests.office.sessions.documents.intake.files import INTAKE, agenda

# Reading files is slow, so PostgreSQL's turn comes with the long tests.
_POSTGRES = pytest.param("postgres", marks=pytest.mark.long)
ON_BOTH = pytest.mark.parametrize("office_url", ["sqlite", _POSTGRES], indirect=True)
ON_SQLITE = pytest.mark.parametrize("office_url", ["sqlite"], indirect=True)


class Intake(BackOffice):
    """An office with one session."""

    def hold(self, app: Application) -> None:
        clerk = Person(id=CLERK, name="Thư ký", roles=(Role.CLERK,))
        planned = PlanSession(plan=replace(agenda(), people=(*agenda().people, clerk)))
        create_session(app.engine, lambda ask: ask(CommandContext(HUB_ACTOR, self.now), planned))
        app.load()
        self.go_to_today()
        self.site = replace(self.site, sessions=app.site.sessions)
        routes = [*base_routes(), *office_routes()]
        self.app = Starlette(routes=routes, middleware=build_middleware(self.site, upload_paths()))
        self.app.state.site = self.site

    def post(self, path: str, /, **fields: object) -> httpx.Response:
        if "data-token" not in self.clerk.page:
            self.clerk.open(INTAKE)
        token = re.search(r'data-token="([^"]+)"', self.clerk.page)[1]
        return self.clerk.browser.post(path, data={"token": token, **fields})

    def announce(self, name: str, size: object, query: str = "", **more: str) -> httpx.Response:
        fields = {"name": name, "size": size, "modified": "1", "declared": "yes"} | more
        return self.post(f"{INTAKE}/uploads{query}", **fields)

    def upload(self, name: str, content: bytes, query: str = "", **more: str) -> None:
        address = self.announce(name, len(content), query, **more).headers["location"]
        assert patch(self.clerk, address, 0, content).status_code == 204

    def view(self, query: str = "") -> str:
        assert self.clerk.open(INTAKE + query).status_code == 200
        return " ".join(self.clerk.text().split())

    def form(self) -> str:
        """Return the address of the first file on the page."""
        return next(action for action in forms_of(self.clerk.page) if "/files/" in action)


@pytest.fixture
def intake(tmp_path: Path, office_db: Engine, bundled: None) -> Iterator[Intake]:
    house = Application(Settings(data_dir=tmp_path / "record", tls=False))
    with closing(house), closing(Intake(tmp_path, office_db)) as made:
        made.hold(house)
        yield made
