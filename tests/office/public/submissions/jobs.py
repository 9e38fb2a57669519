"""Runs only the jobs that a test is about."""

from office.kit.jobs.worker import Worker


def run_jobs(house, *kinds) -> None:
    Worker(house.office, house.doors.settings, kinds).run_due()
