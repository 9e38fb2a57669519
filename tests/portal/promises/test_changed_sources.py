"""What is published follows its corrected or annulled source."""

import pytest

from hub.meeting.questioning.promises import RewordPromise
from office.decisions.record.life.rules import LIFE
from office.public.publishing.tables import editions
from tests.office.casework.tasks.review import sources
from tests.office.casework.tasks.review.helpers import publish_resolutions
from tests.office.oversight.supervision.helpers import said, send
from tests.portal.outcomes import publish, read, sweep

pytestmark = pytest.mark.slow


def assert_marked_until_kept(public, path: str, mark: str) -> None:
    guest = public.guest()
    assert f"{mark}. Nhiệm vụ này đang chờ quyết định" in read(guest, path)
    sources.decide(public.street, 1, "keep")
    assert mark not in read(guest, path)


def test_the_task_of_a_corrected_promise_is_marked(public, street):
    subject = sources.promise(street)
    id = subject.rpartition(":")[2]
    sources.give_all(street, subject)
    publish(public, "promises", f"1-{id}")
    sources.at_the_desk(street, RewordPromise(promise=id, text="Kè", body="Sở Y tế", reason="Nhầm"))
    assert_marked_until_kept(public, f"/promises/1-{id}", "Căn cứ đã đổi nơi thực hiện")


def test_the_task_of_a_repealed_resolution_is_marked(public, street):
    sources.give_all(street, sources.resolution(street))
    publish_resolutions(street)
    [(key,)] = street.house.rows(editions, "key")
    sources.relate(street, sources.later_resolution(street))
    assert_marked_until_kept(public, f"/resolutions/{key}", "Căn cứ đã bị bãi bỏ hoặc thay thế")


def test_an_edition_that_lost_its_number_is_not_called_a_state_secret(public, street):
    clerk = street.house.clerk
    path = f"{LIFE}/{sources.later_resolution(street, '58/NQ-HĐND')}/edit"
    publish_resolutions(street)
    send(clerk, path, notation="85/NQ-HĐND")
    sweep(public)
    send(clerk, path, notation="58/NQ-HĐND")
    [(key, state)] = street.house.rows(editions, "key", "state")
    assert state == "erased"
    for page in ("?kind=resolutions", f"/editions/resolutions/{key}"):
        assert "Đã gỡ" in said(clerk, f"/office/publishing{page}")
        assert "bí mật nhà nước" not in clerk.text()
