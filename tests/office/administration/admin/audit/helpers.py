"""What `test_forwarding.py` shares with other tests."""

from db.engine import write
from office.administration.admin.audit import forwarding
from office.administration.admin.audit.queries import LogFilter, read_log
from office.kit.jobs.queue import run_now
from office.kit.jobs.worker import Worker


def forward(house) -> str:
    """Run the job, and return the state afterwards."""
    with write(house.office) as connection:
        run_now(connection, forwarding.FORWARD)
    assert Worker(house.office, house.doors.settings, [forwarding.FORWARD]).run_due() == 1
    return state(house)


def state(house) -> str:
    auth = house.doors
    return forwarding.forwarding_state(auth.engine, house.office, auth.settings, house.now)


def logged_ids(house) -> list[str]:
    return sorted(it.place.id for it in read_log(house.doors.engine, house.office, LogFilter()))
