"""A clerk who publishes from the overview, and a citizen who reads."""

import re
from html import unescape

from office.casework.tasks.passages import Origin
from office.kit.jobs import enqueue
from office.kit.jobs.worker import Worker
from office.public.publishing.outcomes.erasure import SWEEP


def publish(public, kind: str, key: str) -> None:
    clerk, page = public.street.house.clerk, f"/office/publishing/editions/{kind}/{key}"
    assert clerk.open(page).status_code == 200
    seen = re.search(r'name="seen" value="(\w+)"', clerk.page)[1]
    clerk.follow(clerk.fill_in(page, seen=seen))


def sweep(public) -> None:
    house = public.street.house
    with public.street.change() as tx:
        enqueue(tx.connection, SWEEP)
    Worker(house.office, house.doors.settings, [SWEEP]).run_due()


def read(guest, path: str, status: int = 200) -> str:
    answer = guest.open(path)
    assert answer.status_code == status, path
    return " ".join(unescape(re.sub("<[^>]*>", "", answer.text)).split())


def give(public, subject: str, title: str, days: int = 30) -> int:
    origin = Origin(source=subject.partition(":")[0], subject=subject, source_title="Nguồn")
    return public.street.give(title, days, origin)
