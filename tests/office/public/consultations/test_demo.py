"""The demonstration shows what became of a consulted draft."""

from contextlib import closing

import pytest

from hub.settings import Settings
from nghitruong.cli.demo import open_demonstration
from nghitruong.demo.office import documents
from office.kit.jobs.tables import ACTIVE, jobs
from office.kit.jobs.worker import Worker
from office.kit.registry import job_kinds
from office.public.consultations import queries
from office.public.consultations.outcomes import Outcomes
from tests.office.sessions.documents.intake.files import until


@pytest.mark.long
@pytest.mark.timeout(400)
def test_one_draft_has_confirmed_pairs(tmp_path, bundled, monkeypatch):
    adopted = [sample for sample in documents.samples() if sample.item == "i35"]
    monkeypatch.setattr(documents, "samples", lambda: adopted)
    settings = Settings(data_dir=tmp_path / "data", tls=False, media="off")
    with closing(open_demonstration(settings)) as app:
        office = app.site.office
        worker = Worker(office, settings, job_kinds().values())

        def is_made():
            with office.connect() as connection:
                waiting = jobs.c.kind.endswith(".demo"), jobs.c.state.in_(ACTIVE)
                left = connection.scalar(jobs.select().where(*waiting))
            worker.run_due()
            return not left

        until(is_made)
        with office.connect() as connection:
            [it] = queries.consultations_where(connection)
            outcome = Outcomes(connection, app.site.now()).issued(it)
            fates = outcome.fates(queries.parts_of(connection, it.id))
    assert [fate.new and fate.new.key for fate in fates.values()] == ["1", None, "2", "3"]
