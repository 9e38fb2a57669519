"""The administrator's page for models."""

import pytest
from msgspec.structs import replace

from office.kit.jobs.tables import jobs
from office.kit.jobs.worker import Worker
from office.kit.registry import job_kinds
from office.text.ml_models import store
from tests.office.administration.admin.health.health_helpers import result
from tests.office.administration.admin.settings_helpers import STALE, administrator
from tests.office.kit.files.sending import patch, post
from tests.office.text.ml_models.published import WEIGHTS, publishing
from tests.support.browsing import faults
from tests.support.pace import PATIENCE_MS

MODELS = "/office/admin/models"
SIMILARITY = f"{MODELS}/similarity"
sqlite_only = pytest.mark.parametrize("office_url", ["sqlite"], indirect=True)


@pytest.fixture
def server(monkeypatch):
    with publishing(monkeypatch) as server:
        yield server


@pytest.fixture
def admin(backoffice, server):
    return administrator(backoffice, MODELS)


@pytest.fixture
def work(backoffice, server):
    settings = replace(backoffice.doors.settings, models_url=server.url)
    return Worker(backoffice.office, settings, job_kinds().values()).run_due


def announce(admin, name, size):
    return post(admin, f"{SIMILARITY}/files", name=name, size=size, modified="1")


def upload(admin, name, content):
    address = announce(admin, name, len(content)).headers["location"]
    assert patch(admin, address, 0, content).status_code == 204


def installed(backoffice):
    return store.model_folder(backoffice.doors.settings, "similarity")


@pytest.mark.both_databases
def test_download_export_remove_and_upload(backoffice, admin, server, work):
    work()
    assert not server.sent
    assert admin.fill_in(SIMILARITY, model=server.choice.name).status_code == 303
    assert post(admin, SIMILARITY, model=server.choice.name).status_code == 400
    assert "data-busy" in admin.open(MODELS).text
    work()
    folder = installed(backoffice)
    assert "Đã cài, 1 MB" in admin.open(MODELS).text
    carried = admin.browser.get(f"{SIMILARITY}/export").content
    admin.open(f"{SIMILARITY}/remove")
    admin.fill_in(f"{SIMILARITY}/remove")
    assert not installed(backoffice)
    assert not folder.exists()
    upload(admin, "Mô hình.ZIP", carried)
    work()
    assert installed(backoffice) == folder
    log = admin.open("/office/audit?action=changes").text
    assert all(subject in log for subject in ("tests/tiny", folder.name, "Mô hình.ZIP"))


@sqlite_only
def test_only_the_bad_one_of_loose_files_is_asked_for_again(backoffice, admin, server, work):
    for name, content in (server.files | {WEIGHTS: b"cut"}).items():
        upload(admin, name.replace(".", " (1)."), content)
    work()
    page = admin.open(MODELS).text
    assert "model.safetensors sai mã kiểm tra" in page
    assert "Đã nhận: config.json, tokenizer.json." in page
    assert not [path for path in backoffice.doors.settings.files_dir.rglob("*") if path.is_file()]
    admin.fill_in(SIMILARITY, discard="1")
    assert "Đã nhận:" not in admin.open(MODELS).text


@sqlite_only
def test_what_may_be_uploaded(backoffice, admin):
    assert (
        announce(admin, WEIGHTS, (backoffice.doors.settings.file_limit_mb + 1) << 20).status_code
        == 201
    )
    assert announce(admin, WEIGHTS, 9 << 30).status_code == 413
    assert "tên gốc" in announce(admin, "a.pdf", 9).text
    assert post(admin, f"{MODELS}/other/files", name=WEIGHTS, size=9).status_code == 400
    backoffice.later(STALE)
    assert "xác nhận danh tính" in announce(admin, WEIGHTS, 9).text
    post(admin, SIMILARITY, model="multilingual-minilm")
    assert ("models.download_job",) not in backoffice.rows(jobs, "kind")
    assert "live-speech" in admin.open(f"{MODELS}/progress").text


@pytest.mark.slow
@pytest.mark.timeout(180)
@sqlite_only
def test_a_damaged_model_is_reported_and_repaired_in_a_browser(
    backoffice, admin, server, work, chromium
):
    with chromium.new_context(base_url=backoffice.origin) as context:
        context.set_default_timeout(PATIENCE_MS)
        cookies = admin.browser.cookies.items()
        context.add_cookies([{"name": n, "value": v, "url": backoffice.origin} for n, v in cookies])
        page = context.new_page()
        page.goto(MODELS)
        page.get_by_role("button", name="Tải về và cài: Tiny").click()
        page.locator("[data-busy]").wait_for()
        work()
        page.get_by_text("Đã cài, 1 MB").wait_for()
        (installed(backoffice) / "model.bin").write_bytes(b"cut")
        assert result(backoffice, "models") == "warning model_damaged"
        page.reload()
        page.get_by_text("Hãy cài lại mô hình").wait_for()
        files = [
            {"name": n, "mimeType": "text/plain", "buffer": b} for n, b in server.files.items()
        ]
        page.set_input_files("#similarity input[type=file]", files)
        page.get_by_text(f"Kiểm tra và cài {WEIGHTS}").wait_for()
        work()
        page.get_by_text("Đã cài, 1 MB").wait_for()
        assert result(backoffice, "models") == "ok models_ok"
        assert not faults(page)
