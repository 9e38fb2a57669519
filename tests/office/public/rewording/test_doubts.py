"""Only a holder of the permit learns that a word may be a denouncer's name, and can reword it."""

import pytest

from office.administration.admin.health.runner import check_site
from office.casework.letters.tables import letters, looks, steps
from office.kit.changes import change
from office.kit.database.verify import verify_tables
from office.kit.derived_columns import derived_values
from office.kit.rights.tables import unit
from office.public.rewording.store import PATH
from office.public.rewording.tables import entries
from tests.hub.auth.hall import THE_HUB
from tests.office.casework.letters.counter import PATH as LETTERS
from tests.office.casework.letters.counter import WHY, did, permit, receive_unchecked
from tests.office.casework.letters.identity_helpers import written
from tests.office.kit.register.stock import on_sqlite
from tests.office.public.rewording.helpers import review

SUMMARY = "Thu tiền sai ở Công ty Hòa Phát. Biên lai do Trường giữ."
TODO = "có thể làm lộ tên"


def look(clerk, entry=1):
    clerk.open(f"{PATH}/{entry}")
    return clerk.fill_in(f"{PATH}/{entry}", reason=WHY)


@pytest.fixture
def clerk(backoffice):
    for name in ("Bùi Xuân Trường", "Đỗ Văn Công"):
        receive_unchecked(backoffice, SUMMARY, name=name)
    review(backoffice)
    return backoffice.clerk


@pytest.mark.slow
@on_sqlite
def test_without_the_permit_nothing_tells_of_a_doubt(backoffice, clerk):
    assert backoffice.rows(entries, "code") == [("1/2026",)]
    assert backoffice.rows(letters, "summary") == [(SUMMARY,), (SUMMARY,)]
    assert backoffice.rows(looks, "id") == []
    assert TODO not in clerk.open("/office").text
    assert "1/2026" not in clerk.open(PATH).text
    assert [clerk.open(f"{PATH}/{id}").status_code for id in (1, 2)] == [400, 400]
    [finding] = check_site(backoffice.site, "en", ["masks"])["masks"]
    assert finding.code == "masks_ok"


@pytest.mark.slow
@pytest.mark.both_databases
def test_a_holder_rewords_the_sentence_and_its_history(backoffice, clerk):
    permit(backoffice)
    assert TODO in clerk.open("/office").text
    assert "Biên lai" not in clerk.open(f"{PATH}/1").text
    assert "Biên lai" not in clerk.fill_in(f"{PATH}/1", reason="xem").text
    assert "do <mark>Trường</mark> giữ" in look(clerk).text
    assert backoffice.rows(looks, "field") == [("rewording",)]
    assert clerk.fill_in(f"{PATH}/1", act="save", text=" ").status_code == 400
    assert clerk.fill_in(f"{PATH}/1", act="save", text="x", seen="old").status_code == 400
    clerk.follow(clerk.fill_in(f"{PATH}/1", act="save", text="Ông Trường  giữ biên lai."))
    assert backoffice.rows(letters, "summary")[0] == ("Ông […] giữ biên lai.",)
    assert "do Trường" not in clerk.open(f"{LETTERS}/1").text
    review(backoffice)
    assert "1/2026" not in clerk.open(PATH).text
    assert "Ông Trường" not in written(backoffice)
    assert verify_tables(backoffice.office, backoffice.doors.settings.data_dir).redacted


@pytest.mark.slow
def test_a_kept_text_stays_off_the_list_and_a_new_one_comes(backoffice, clerk):
    permit(backoffice)
    look(clerk)
    clerk.follow(clerk.fill_in(f"{PATH}/1", act="keep"))
    did(clerk, 1, "transfer", body="Sở Y tế", text="Hỏi Trường cho rõ.", signer="Lê Văn An")
    review(backoffice)
    assert backoffice.rows(entries, "source", "settled") == [
        ("letter", True),
        ("letter_step", False),
    ]


@pytest.mark.slow
def test_the_councils_own_body_is_never_masked(backoffice):
    clerk, body = backoffice.clerk, "Ban quản lý Nguyễn Văn Huyên"
    receive_unchecked(backoffice, f"Về {body}.", name="Nguyễn Văn Huyên")
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        row = {"kind": "department", "name": body, "first_day": None}
        tx.insert(unit, **row, **derived_values(unit, row))
    did(clerk, 1, "transfer", body=body, signer="Lê Văn An")
    assert backoffice.rows(letters, "summary") == [("Về Ban quản lý […].",)]
    assert backoffice.rows(steps, "body") == [(body,)]
