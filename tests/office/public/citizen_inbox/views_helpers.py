"""What `test_views.py` shares with other tests."""

from office.kit.jobs import Job
from office.public.citizen_inbox.jobs import CLOSE_ENDED
from office.public.submissions import targets

KEY = "k" * 32


def erase(street, kind="submission") -> list[str]:
    with street.change() as tx:
        subject = targets.load(tx.connection, f"{kind}:1")
        return targets.erase(tx, street.house.doors.settings, subject)


def close_ended(house) -> None:
    more = {"office": house.office, "settings": house.doors.settings, "progress": lambda *_: None}
    CLOSE_ENDED.run(Job(id=0, args={}, owner=None, done=0, now=house.now, **more))
