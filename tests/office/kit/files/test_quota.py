"""A council's disk quota."""

from types import SimpleNamespace

import pytest
from msgspec.structs import force_setattr

from hub import quota
from hub.auth.service import Door
from hub.errors import UserError
from hub.settings import Settings
from office.administration.admin.health.checks import check_disk
from office.casework.feedback.photos.storage import prepare_photo
from office.kit.files.quota import require_quota, used_mb
from office.papers.exchange.tables import inbox, link
from office.public.submissions.files import save_sealed
from office.text.ml_models.files import require_space
from tests.hub.auth.hall import ADMIN
from tests.office.kit.files.sending import PDF, add_guest, announce, patch
from tests.office.kit.register.stock import on_sqlite
from tests.office.papers.exchange.councils import rounds, two_councils

MB = 1 << 20


def fill(file, megabytes):
    file.parent.mkdir(parents=True, exist_ok=True)
    with file.open("wb") as sparse:
        sparse.truncate(megabytes * MB)


@pytest.fixture
def uncached(monkeypatch):
    monkeypatch.setattr(quota, "CACHE_SECONDS", 0)


def test_the_size_is_cached_and_leaves_out_what_a_restore_set_aside(tmp_path, monkeypatch):
    settings = Settings(data_dir=tmp_path)
    fill(tmp_path / "files" / "before-lunch", 2)
    fill(tmp_path / "before-2027-01-05" / "old", 50)
    (tmp_path / "link").symlink_to("before-2027-01-05")
    assert used_mb(settings) == 2
    fill(tmp_path / "new", 1)
    assert used_mb(settings) == 2
    monkeypatch.setattr(quota, "CACHE_SECONDS", 0)
    assert used_mb(settings) == 3


def test_a_burst_does_not_slip_past_the_cache_and_what_never_came_does_not_count(tmp_path):
    settings = Settings(data_dir=tmp_path, quota_mb=10)
    require_quota(settings, 6 * MB)
    require_quota(settings, 6 * MB)
    fill(tmp_path / "upload", 6)
    with pytest.raises(UserError) as refusal:
        require_quota(settings, 6 * MB)
    assert refusal.value.values == {"used": 6, "quota": 10}


def test_models_and_citizens_files_are_refused_each_in_their_words(tmp_path):
    settings = Settings(data_dir=tmp_path, quota_mb=1)
    fill(tmp_path / "full", 1)
    for reason, refused in (
        ("files.over_quota", lambda: require_space(settings, 1)),
        ("files.over_quota_citizen", lambda: prepare_photo(settings, b"x", for_citizen=True)),
        ("files.over_quota_citizen", lambda: save_sealed(None, settings, PDF, 0)),
    ):
        with pytest.raises(UserError) as refusal:
            refused()
        assert refusal.value.reason == reason


@on_sqlite
@pytest.mark.slow
def test_uploads_are_refused_while_sign_ins_and_forms_go_on(backoffice, uncached):
    settings, clerk = backoffice.doors.settings, backoffice.clerk
    force_setattr(settings, "quota_mb", 100)
    add_guest(clerk)
    address = announce(clerk, len(PDF)).headers["location"]
    fill(settings.data_dir / "full", 100)
    for answer in (announce(clerk, 5, "khác.pdf"), patch(clerk, address, 0, PDF)):
        assert answer.status_code == 507
        assert "MB trong hạn mức 100 MB" in answer.text
    assert backoffice.signed_in(ADMIN, Door.DESK).open("/office").status_code == 200
    (settings.data_dir / "full").unlink()
    assert patch(clerk, address, 0, PDF).status_code == 204


@pytest.mark.slow
@on_sqlite
def test_a_package_waits_in_the_folder_until_there_is_room(tmp_path, office_db, uncached):
    (post := tmp_path / "post").mkdir()
    with two_councils(tmp_path, office_db, exchange_folder=str(post)) as (first, second):
        rounds(second)
        first.send(first.issue("một"))
        force_setattr(second.doors.settings, "quota_mb", 100)
        fill(full := second.doors.settings.data_dir / "full", 100)
        rounds(first, second)
        assert second.rows(inbox, "state") == []
        assert second.rows(link, "fault")[0][0]["key"] == "files.over_quota"
        full.unlink()
        rounds(second)
        assert second.rows(inbox, "state") == [("waiting",)]


@pytest.mark.parametrize(
    ("used", "expected"),
    [(89, "ok quota_ok"), (90, "warning quota_low"), (100, "problem quota_full")],
)
def test_the_health_page_warns_from_ninety_percent(tmp_path, used, expected):
    fill(tmp_path / "file", used)
    *_, finding = check_disk(SimpleNamespace(settings=Settings(data_dir=tmp_path, quota_mb=100)))
    assert f"{finding.status} {finding.code}" == expected
    assert f"{used} MB" in finding.message("vi")
    assert bool(finding.cure("en")) == finding.is_bad
