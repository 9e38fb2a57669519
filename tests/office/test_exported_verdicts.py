"""`nghitruong questions` gives a promise the ledger's verdict."""

import csv
import json
from datetime import UTC, datetime

import pytest

from office.oversight.ledger.sync import follow
from tests.nghitruong.cli.typed import asked, done
from tests.office.casework.tasks.workshop import Workshop
from tests.office.oversight.ledger import hall
from tests.office.oversight.ledger.helpers import done_for


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_kept_promise_is_not_exported_as_overdue(backoffice, monkeypatch):
    settings = backoffice.doors.settings
    shop = Workshop(backoffice)
    hall.hold(backoffice.doors.engine)
    follow(backoffice.office, settings)
    after_the_day = datetime(2027, 7, 5, tzinfo=UTC)
    monkeypatch.setattr("nghitruong.cli.questions.localtime", lambda _: after_the_day)
    if backoffice.office.dialect.name == "postgresql":  # the fixture's settings name only SQLite
        (settings.data_dir / "office.sqlite3").touch()
        monkeypatch.setattr("office.kit.database.engine.open_office", lambda *_: backoffice.office)

    def export(*options):
        arguments = ("questions", "--data", settings.data_dir, *options)
        return done(asked(*arguments, NGHITRUONG_DATABASE_URL=settings.database_url))

    before = json.loads(export())
    promise, closed = before["late"]
    assert {id: it["verdict"] for id, it in before["verdicts"].items()} == {promise: "not_kept"}

    done_for(shop, f"promise:1:{promise}")

    after = json.loads(export())
    verdict = after["verdicts"][promise]
    assert (verdict["verdict"], verdict["kept_on"]) == ("kept", shop.today.isoformat())
    assert (after["late"], after["promises"]) == ([closed], before["promises"])
    rows = csv.DictReader(export("--format", "csv", "--table", "promises").splitlines())
    cells = [(row["Overdue"], row["Verdict"]) for row in rows]
    assert cells == [("", verdict["text"]), ("overdue", "")]
