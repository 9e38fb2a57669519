"""What the package asks of the installed program: who is in a sitting, and backups."""

from pathlib import Path

import pytest

from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import CloseSitting, SuspendSitting
from hub.record.backups import complete_backups
from nghitruong.app.sleep import SITTING_FILE
from nghitruong.province.releases import release_in
from scripts.package_tasks import back_up, in_sitting
from tests.hub.meeting.sentences import CHAIR, plan
from tests.hub.served import a_hub
from tests.nghitruong.province.served import a_province
from tests.releases.opening_helpers import unpack
from tests.support.machine import needs

pytestmark = pytest.mark.slow

OPEN, CLOSE = (CHAIR, OpenSitting(sitting="B1")), (CHAIR, CloseSitting(sitting="B1"))
BREAK = (CHAIR, SuspendSitting(sitting="B1"))


def test_a_sitting_lasts_through_its_breaks_until_it_is_closed(tmp_path: Path) -> None:
    session = plan().session
    assert in_sitting(tmp_path) == []
    with a_hub(tmp_path) as hub:
        hub.prepare(plan())
        hub.prepare(plan(), OPEN, CLOSE)
        assert in_sitting(tmp_path) == []
        hub.prepare(plan(), OPEN, BREAK)
        hub.prepare(plan(), OPEN, CLOSE)
        assert in_sitting(tmp_path) == [f"{session.council} ({session.name})"]


@pytest.mark.parametrize("release", ["b858770", "80af6fd7", "0e26858e"])
def test_a_sitting_is_found_in_the_record_of_each_release(release: str, tmp_path: Path) -> None:
    [name] = in_sitting(unpack(release, "secret", tmp_path))
    assert plan().session.council in name


@needs("nginx")
async def test_todays_province_answers_the_next_package(tmp_path: Path) -> None:
    with a_province(tmp_path) as province:
        own, waiting = province.prepare(["Tân Phú"])
        waiting.update(must_restore=True)
        assert await back_up(tmp_path)
        assert (len(complete_backups(own.backups)), waiting.backups.exists()) == (1, False)
        assert in_sitting(tmp_path) == []
        (own.data / SITTING_FILE).touch()
        assert in_sitting(tmp_path) == ["Hội đồng nhân dân tỉnh Hương Giang"]


def test_a_later_package_of_the_same_version_is_a_newer_release(tmp_path: Path) -> None:
    (tmp_path / "lib/python3.11/site-packages/nghitruong-0.2.0.dist-info").mkdir(parents=True)
    assert not release_in(tmp_path).is_newer_than("0.2.0")
    (tmp_path / "package-version").write_text("0.2.0+20270102030405")
    newer = release_in(tmp_path).is_newer_than
    versions = ("0.2.0", "0.2.0+20270101000000", "0.2.0+20270102030405", "0.2.1")
    assert list(map(newer, versions)) == [True, True, False, False]
