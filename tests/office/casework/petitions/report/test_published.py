"""Two provinces' petitions, imported and counted, give the totals that they published."""

import csv
import json
from datetime import date

import pytest

from office.casework.petitions.report.figures import Figures
from office.kit.database.engine import open_office
from tests.nghitruong.cli.typed import asked, done
from tests.office.casework.petitions.report.helpers import RESULTS
from tests.office.sessions.session.reading.office_files import real, real_path

pytestmark = pytest.mark.slow


def test_each_batch_has_its_published_totals(tmp_path):
    expected, data = json.loads(real("petitions.expected.json")), ("--data", tmp_path)
    lines = csv.DictReader(real("petitions.csv").decode("utf-8-sig").splitlines())
    rounds = {line["dot"]: line["ky_hop"] for line in lines}
    done(asked("petitions", "import", real_path("petitions.csv"), "--json", *data))

    def report(*more):
        return json.loads(done(asked("petitions", "report", "--json", *data, *more)))

    assert report()["total"] == expected["rows"]
    for batch, its in expected["batches"].items():
        counted, known = report("--round", rounds[batch]), its["derived"] | its["published"]
        for name in ("total", "by_field", "by_level", "by_body"):
            assert counted[name] == known[name], (batch, name)
        results = {RESULTS[it][1]: n for it, n in known["by_status"].items() if it in RESULTS}
        assert results.items() <= counted["by_result"].items()
        assert {sum(one.values()) for one in list(counted.values())[1:]} == {known["total"]}

    office = open_office(tmp_path)
    with office.connect() as connection:
        levels = Figures(connection, rounds["TN-K7-2022"], date.max, "vi").by("level")
    office.dispose()
    provincial = expected["batches"]["TN-K7-2022"]["published"]["provincial_by_status"]
    assert levels[0].counts == {RESULTS[it][0]: n for it, n in provincial.items()}
