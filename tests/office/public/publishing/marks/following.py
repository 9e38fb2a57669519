"""Follows the marks on a copy of a data folder.

It needs a process of its own, because it sets the product's clock.
"""

import os
from pathlib import Path

from tests.office.public.publishing.marks.judging import faults_in
from tests.office.public.publishing.marks.office import Office
from tests.simulation.council import Council
from tests.simulation.runs import Runs


def follow(council: Council) -> list[str]:
    office, disk = Office(council), council.server.settings.data_dir.with_name("usb")
    office.add_pictures()
    office.hold_open_session()
    office.plan_session()
    office.hold_session()
    office.set_up_backups(disk)  # before columns get marks that the log does not explain
    office.issue_papers()
    office.plan_committee()
    office.hold_committee()
    office.issue_committees_papers()
    office.publish_meetings()
    office.publish_the_rest()
    office.fill_tables()
    office.reader.read_all(disk)
    council.report_errors()
    failures = [f"{fault.title}: {fault.detail}" for fault in council.faults.values()]
    return failures + faults_in(office.reader.seen)


def main(data: Path) -> str | None:
    """Return the faults, as the status with which the process exits."""
    programs = os.environ["PATH"]
    runs = Runs(data.parent)
    os.environ["PATH"] = programs  # it hides LibreOffice, which the Word file needs
    return "\n".join(runs.call(data.name, follow)) or None
