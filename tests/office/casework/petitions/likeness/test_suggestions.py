"""Suggestions with the real model, without one and with a damaged one. Texts are model-labelled."""

import json

import pytest
from sqlalchemy import select

from hub.settings import Settings
from office.casework.feedback.similar import rank_reports
from office.casework.petitions import store
from office.casework.petitions.likeness import lineage, vector_store
from office.casework.petitions.likeness.jobs import sweep_by_meaning, undecided_twin
from office.casework.petitions.likeness.places import place_named_in
from office.casework.petitions.likeness.suggestions import suggest
from office.casework.petitions.likeness.tables import vectors
from office.casework.petitions.tables import answers, petitions
from office.kit.changes import change
from office.kit.council.workspace import DELEGATION_WORK, call_in_workspace
from office.kit.derived_columns import empty_text_values
from office.text.similarity import process
from tests.hub.auth.hall import THE_HUB
from tests.hub.forked import run_command
from tests.office.casework.petitions.likeness.helpers import BRIDGE, swept
from tests.office.casework.petitions.likeness.said import raised
from tests.support.real_models import install_real_model

WATER = "Đề nghị đầu tư công trình cấp nước sinh hoạt."
WELLS = "Giếng cạn, dân không có nước ăn uống, tắm giặt."
JOBS = "Đề nghị giải quyết việc làm cho sinh viên tốt nghiệp."


@pytest.fixture
def with_model(tmp_path, office_url, monkeypatch):
    monkeypatch.setattr(process, "PAGE_SECONDS", process.CALL_SECONDS)
    install_real_model(tmp_path, "similarity")
    yield Settings(data_dir=tmp_path, database_url=office_url)
    process.MODEL_PROCESS.close()


@pytest.mark.exhaustive
@pytest.mark.timeout(600)
def test_the_real_model_finds_other_wording_and_follows_changes(office_db, with_model):
    def found(text, place="Ưu Lộc"):
        with office_db.connect() as connection:
            return [it.row.id for it in suggest(connection, with_model, text, place=place)]

    bridge, water, jobs = (raised(office_db, text) for text in (BRIDGE, WATER, JOBS))
    far = raised(office_db, WATER, "Khe Sến")
    delegated = call_in_workspace(DELEGATION_WORK, raised, office_db, WATER)
    assert found(WELLS)[0] == water  # before any vector is stored
    sweep_by_meaning(office_db, with_model)
    assert not {far, delegated} & set(found(WELLS))
    assert call_in_workspace(DELEGATION_WORK, found, WELLS) == [delegated]
    assert found("xa khe sen gieng can, khong co nuoc an", "") == [far]
    assert found("Có bằng đại học mà không ai thuê")[0] == jobs  # no shared word or topic
    assert bridge not in found("Cầu treo thôn 6 mục ván.")
    assert not found("% _ \0")

    pipes = raised(office_db, "Cần xây hệ thống đường ống cung cấp nước uống.")
    assert swept(office_db) == set()
    with office_db.connect() as connection:
        twin = undecided_twin(connection, with_model, store.load_petition(connection, pipes))
    assert twin.row.id == water
    sweep_by_meaning(office_db, with_model)
    assert swept(office_db) == {(pipes, water)}
    with change(office_db, THE_HUB, 0) as tx:
        lineage.merge(tx, pipes, water)
        store.amend(tx, jobs, text="Đề nghị nâng cấp hệ thống truyền thanh.")
    assert pipes not in found(WELLS)
    assert found("Loa rè, không nghe được")[0] == jobs
    assert rank_reports(with_model, WELLS, {1: BRIDGE, 2: WATER, 3: ""})[0].id == 2


def test_vectors_follow_edits_deletion_and_the_model(office_db, tmp_path):
    def missing(model):
        with office_db.connect() as connection:
            return vector_store.missing(connection, tmp_path / model)

    kept, edited, deleted = (raised(office_db, text) for text in (BRIDGE, WATER, JOBS))
    rows = missing("old")
    vector_store.save(office_db, tmp_path / "old", rows, [b"1"] * 3)
    assert (missing("old"), missing("new")) == ([], rows)
    with change(office_db, THE_HUB, 0) as tx:
        store.amend(tx, edited, text=WELLS)
        tx.delete(petitions, deleted)
    assert [row.id for row in missing("old")] == [edited]
    vector_store.delete_outdated(office_db)
    with office_db.connect() as connection:
        assert connection.scalars(select(vectors.c.petition)).all() == [kept]
    vector_store.save(office_db, tmp_path / "old", rows, [b"1"] * 3)  # a job that began earlier
    with office_db.connect() as connection:
        assert connection.scalars(select(vectors.c.petition)).all() == [kept]


def test_a_commune_is_found_in_the_text_without_a_list_of_places(office_db):
    for place in ("Xã Kim Lư, huyện Na Rì", "Thành Công", "Tân Lập"):
        raised(office_db, "Mương thôn Tân Lập vỡ.", place)
    expected = {
        "duong xa kim lu hong": "kim lu",
        "Dân Kim Lư thiếu nước": "kim lu",
        "Đường thôn Tân Lập, xã Thành Công": "thanh cong",
        "Đường ở xã Hoa Mơ": "hoa mo",
        "Nộp hồ sơ không thành công": "",
        "Hợp tác xã Thành Công thiếu vốn": "",
        "Ruộng ở Tân Lập khô": "",
        "Đường từ xã Kim Lư đi xã Tân Lập": "",
    }
    with office_db.connect() as connection:
        assert {text: place_named_in(connection, text).key for text in expected} == expected


def test_the_clerk_sees_the_reason_and_the_earlier_answer_but_no_draft(backoffice):
    old = raised(backoffice.office, BRIDGE, state="answered")
    new = raised(backoffice.office, "Đề nghị sửa cầu treo thôn 5.")
    with change(backoffice.office, THE_HUB, 0) as tx:
        for state, text in (("sent", "Đã thay <ván>."), ("draft", "Bản nháp riêng")):
            own = {"petition": old, "state": state, "text": text}
            tx.insert(answers, **empty_text_values(answers) | own)
    swept(backoffice.office)
    for path in ("", "/triage", f"/compare/{old}"):
        page = backoffice.clerk.open(f"/office/petitions/{new}{path}").text
        assert "cầu qua sông suối" in page
        assert "Đã thay &lt;ván&gt;." in page
        assert "Bản nháp riêng" not in page


@pytest.mark.slow
def test_the_command_compares_words_without_a_working_model(tmp_path):
    data, file = tmp_path / "data", tmp_path / "petitions.csv"
    rows = (f'2026-01-05,{place},"{BRIDGE}"' for place in ("Ưu Lộc", "Khe Sến"))
    file.write_text("\n".join(("ngay_nhan,xa,noi_dung", *rows)), encoding="utf-8")
    assert run_command("petitions", "import", file, "--data", data).returncode == 0

    def warning():
        words = ("petitions", "similar", "cau treo thon 5 xa khe sen", "--json", "--data", data)
        done = run_command(*words, NGHITRUONG_LANGUAGE="en")
        (match,) = json.loads(done.stdout)
        assert (match["text"], match["place"]) == (BRIDGE, "Khe Sến")
        assert 0 < match["score"] <= 1
        return done.stderr

    assert "models install similarity" in warning()
    (data / "models/similarity/empty").mkdir(parents=True)
    (data / "models/similarity/current").write_text("empty")
    assert "The model did not run" in warning()
