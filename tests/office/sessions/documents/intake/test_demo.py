"""The demonstration's documents, made by the worker."""

import pytest
from sqlalchemy import func, select

from db.engine import write
from nghitruong.demo.office.document_samples import samples
from nghitruong.demo.office.documents import MAKE, add_demo_documents
from office.kit.jobs.tables import jobs
from office.sessions.documents.intake.tables import intake_files
from office.sessions.documents.tables import openings, renditions, versions
from tests.office.sessions.documents.intake.conftest import ON_SQLITE, Intake
from tests.office.sessions.documents.intake.files import until

pytestmark = pytest.mark.slow


def run_from(intake: Intake, first: int) -> None:
    """Make the demonstration's first job due, for this document."""
    with write(intake.office) as connection:
        args = connection.scalar(select(jobs.c.args).filter_by(id=1))
        args |= {"next": first, "opens": "2026-12-08"}
        connection.execute(jobs.update().filter_by(id=1).values(args=args, due_at=0))
    waiting = (MAKE.name, "waiting")
    until(lambda: not intake.work() and waiting not in intake.rows(jobs, "kind", "state"))


@ON_SQLITE
@pytest.mark.timeout(400)
@pytest.mark.parametrize("first", [pytest.param(0, marks=pytest.mark.long), len(samples()) - 5])
def test_the_worker_makes_each_once_and_issues_most(intake: Intake, first: int) -> None:
    add_demo_documents(intake.site)
    assert not intake.rows(renditions, "id"), "the start itself makes none"
    for _ in range(2):  # the second time as after a kill
        run_from(intake, first)
    made = samples()[first:]
    assert intake.rows(renditions, "name", "state") == [(one.name, "ready") for one in made]
    assert intake.rows(intake_files, "stage") == [
        ("review" if one.waits else "filed",) for one in made
    ]
    states = [("issued" if one.issued else "draft",) for one in made if not one.waits]
    assert intake.rows(versions, "state") == states
    with intake.office.connect() as connection:
        counts = connection.scalars(
            select(func.count(openings.c.id)).group_by(openings.c.version)
        ).all()
    assert len(counts) == states.count(("issued",))
    assert all(30 < count <= 85 for count in counts)
