"""The council's name is typed once, and its modules are switched in the browser."""

import re

import pytest

from office.administration.profile.rules import NEEDS
from office.casework.petitions.triage.suggestions import Guesser
from office.council.places.tables import communes
from office.kit.council.profile import MODULES_PAGE, PROFILE_PAGE
from office.kit.council.store import load_profile
from office.kit.jobs import JobKind, enqueue
from office.kit.jobs.worker import Worker
from office.kit.notices import notify
from office.text.official.texts import place_of
from tests.office.administration.profile.helpers import NAME, save_profile, switch
from tests.office.backoffice import CLERK
from tests.office.casework.feedback.conftest import street
from tests.portal.conftest import public

__all__ = ["public", "street"]


def modules_on(backoffice):
    return NEEDS.keys() - load_profile(backoffice.office).modules_off


@pytest.mark.both_databases
def test_a_commune_gets_its_name_place_and_modules(backoffice):
    clerk = backoffice.clerk
    assert modules_on(backoffice) == set(NEEDS)
    assert "khi lưu, máy chỉ giữ bật" in clerk.open(PROFILE_PAGE).text
    clerk.follow(save_profile(clerk, "phường tân phu"))
    assert "đã tắt các phân hệ: Trung tâm điều hành; Liên thông" in clerk.text()
    clerk.follow(save_profile(clerk, level="commune"))
    assert load_profile(backoffice.office).name == NAME
    assert backoffice.rows(communes, "kind", "name") == [("commune", "Tân Phú")]
    assert modules_on(backoffice) == {"petitions", "tasks"}
    assert clerk.open("/office/supervision").status_code == 404
    assert "“Giám sát và lời hứa” đang tắt" in clerk.page
    assert clerk.fill_in(MODULES_PAGE).headers["location"] == "/office/supervision"
    assert clerk.open("/office/supervision").status_code == 200
    assert "“Giám sát và lời hứa” cần phân hệ này" in switch(clerk, off="tasks").text
    assert modules_on(backoffice) == {"petitions", "tasks", "supervision"}
    clerk.fill_in(MODULES_PAGE)
    assert modules_on(backoffice) == {"petitions"}


@pytest.mark.slow
def test_an_unclear_name_is_refused(backoffice):
    for name, level, reason in (
        ("Tân Phú", "", "Chọn cấp"),
        ("HĐND xã", "", "Ghi cả tên"),
        ("huyện Tân Phú", "commune", "không còn cấp này"),
        ("phường Tân Phú", "commune", "khác với cấp"),
    ):
        assert reason in save_profile(backoffice.clerk, name, level=level).text
    assert switch(backoffice.clerk, on="nothing").status_code in (400, 404)
    assert load_profile(backoffice.office).level is None


@pytest.mark.slow
@pytest.mark.both_databases
def test_open_work_warns_and_is_hidden_but_kept(backoffice, street, public):
    clerk = backoffice.clerk
    citizen = public.guest()
    case = street.case(street.reported())
    page = f"/office/feedback/{case.id}"
    clerk.follow(save_profile(clerk))
    assert modules_on(backoffice) == {"petitions", "tasks", "feedback", "letters"}
    with street.change() as tx:
        notify(tx.connection, CLERK, "feedback.anything", tx.now, link=page)

    def shown():
        return [
            clerk.open(page).is_success,
            'href="/office/feedback' in clerk.open("/office").text,
            page in clerk.open(f"/office/search?q={case.code}").text,
            bool(re.search(r"/office/notices/\d", clerk.open("/office/notices").text)),
            citizen.open(f"/feedback/{case.code}").is_success,
            "/feedback" in citizen.open("/").text,
            "feedback.csv" in citizen.open("/data").text,
        ]

    assert "còn 1 việc chưa xong" in switch(clerk, off="feedback").text
    clerk.fill_in(MODULES_PAGE)
    assert shown() == [False] * 7
    switch(clerk, on="feedback")
    assert shown() == [True] * 7
    clerk.follow(save_profile(clerk, "Nghệ An", level="province"))
    assert "supervision" not in modules_on(backoffice)


@pytest.mark.slow
def test_jobs_have_the_profile_and_rest_with_their_module(backoffice):
    save_profile(backoffice.clerk, place="Phú Lâm")
    seen = []

    def run(job):
        with job.office.connect() as connection:
            guess = Guesser(connection).guess("Đề nghị xã sửa mặt đường", {})
        body = guess.bodies[guess.level]
        seen.append((place_of(NAME), place_of("HĐND xã Ưu Lộc"), guess.level, body))

    kinds = [JobKind(module, run, module=module) for module in ("petitions", "exchange")]
    with backoffice.office.begin() as connection:
        for kind in kinds:
            enqueue(connection, kind)
    assert Worker(backoffice.office, backoffice.doors.settings, kinds).run_due() == 2
    assert seen == [("Phú Lâm", "Ưu Lộc", "commune", "UBND xã Tân Phú")]
