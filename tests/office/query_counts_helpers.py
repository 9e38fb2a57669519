"""What `test_query_counts.py` shares with other tests."""

import re
from collections import Counter

from sqlalchemy import event, select
from starlette.testclient import TestClient

from db.engine import write
from db.tables import office
from hub.auth import sessions
from hub.auth.service import Door
from nghitruong.app.asgi import ASGIApplication
from office.kit.registry import pages
from tests.hub.served import at
from tests.releases.duties import tick_duties
from tests.releases.opening_helpers import NOW
from tests.support.compiled import sharing_statements

FORMS_AND_FILES = re.compile(
    r"/(new|edit|import|export|settings|wording|progress|preview|print|template"
    r"|file|copies|pdf|word|xlsx|ics|worker\.js)$"
)
PATHS = [page.path.replace("{session}", "1") for page in pages() if page.get]
LISTS = [
    path
    for path in PATHS
    if path.startswith("/office") and "{" not in path and not FORMS_AND_FILES.search(path)
]
PEOPLE = ("VP01", "QT01", "syt.lam", "uuloc.hanh", "HG017", "HG001")  # tried in turn


class Reader:
    def __init__(self, house):
        self.house = house
        tick_duties(house.engine)
        self.statements = []
        self.tables = set()
        app = ASGIApplication(house, stop=lambda: None)
        self.client = TestClient(app, house.settings.public_origins[0], follow_redirects=False)
        with write(house.engine) as connection:
            self.tokens = [
                sessions.create_session(
                    connection, house.settings, person, Door.DESK, at(person, Door.DESK), NOW
                ).token
                for person in PEOPLE
            ]
        for engine in map(sharing_statements, (house.engine, house.site.office)):
            event.listen(engine, "before_cursor_execute", self._record)

    def _record(self, _connection, _cursor, statement, *_):
        self.statements.append(re.sub(r"\?(, \?)+", "?", statement))
        self.tables.update(re.findall(r"FROM (\w+)", statement))

    def queries(self, path):
        """Return how often the page runs each statement."""
        for token in self.tokens:
            self.statements.clear()
            answer = self.client.get(path, headers={"cookie": f"nt-desk={token}"})
            assert not answer.is_server_error, path
            if answer.status_code != 403:
                return Counter(self.statements)
        raise AssertionError(f"none of PEOPLE may open {path}")

    def empty_tables(self):
        """Return those that the pages have read so far."""
        with self.house.site.office.connect() as connection:
            tables = [office.tables[name] for name in self.tables & office.tables.keys()]
            return {it.name for it in tables if not connection.execute(select(it)).first()}
