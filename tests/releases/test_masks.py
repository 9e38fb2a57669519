"""The masks that 0.4.0 put into ordinary words are mended, or leave the portal and are listed."""

import json

import pytest
from sqlalchemy import func, select

from db.engine import write
from office.administration.admin.health.runner import check_site
from office.casework.letters.tables import letters, steps
from office.kit.database.tables import changed_rows
from office.kit.database.verify import verify_tables
from office.kit.jobs.queue import run_now
from office.papers.outgoing.tables import outgoing
from office.public.publishing.tables import editions
from office.public.rewording.jobs import REVIEW
from office.public.rewording.store import PATH
from office.public.rewording.tables import entries
from tests.office.public.publishing.council import portal_on
from tests.office.sessions.members.council import words_of
from tests.releases.opening_helpers import read_member, unpack
from tests.releases.serving import served
from tests.releases.writing.everyday import ADMINISTRATOR

RELEASE, WITHHELD = "6befadfa", "[Câu này tạm ẩn.]"
pytestmark = [pytest.mark.slow, pytest.mark.no_cover, pytest.mark.timeout(120)]


@pytest.fixture(scope="module")
def manifest():
    return json.loads(read_member(RELEASE, "everyday/kept/manifest.json"))


@pytest.fixture
def office(tmp_path, manifest, bundled):
    with served(unpack(RELEASE, "everyday/data", tmp_path), manifest["now"]) as office:
        yield office


def rows(office, query):
    with office.office.connect() as connection:
        return connection.execute(query).all()


def mend(office):
    with write(office.office) as connection:
        run_now(connection, REVIEW)
    office.work(REVIEW.name)


def health(office):
    [finding] = check_site(office.app.site, "en", ["masks"])["masks"]
    return finding.code, finding.values


def test_gaps_are_filled_or_withheld_and_listed_for_the_permit(office, manifest):
    assert health(office) == ("masks_pending", {})
    mend(office)

    summaries = dict(rows(office, select(letters.c.id, letters.c.summary)))
    assert summaries[manifest["denunciation"]] == f"Công trình kè bị rút ruột. {WITHHELD}"
    assert summaries[manifest["sealed"]] == WITHHELD
    assert "về […] sản bị" in summaries[manifest["complaint"]]  # its writer is no secret
    assert "Sở Giáo dục và Đào tạo" in office.read("/office/letters")
    stored = str(rows(office, select(changed_rows)) + rows(office, select(editions.c.content)))
    gaps = ("[…] an xã", "[…] khai", "[…] trình", "[…] tạo", "[…] sản công")
    assert [gap for gap in gaps if gap in stored] == []
    assert verify_tables(office.office, office.settings.data_dir).redacted

    code = manifest["erased"]["code"]
    [(mended_at,)] = rows(office, select(func.max(editions.c.shows_at)).filter_by(key=code))
    with portal_on(office.office, office.settings, mended_at) as citizen:
        assert f"đã gặp ông […]. {WITHHELD}" in citizen.get(f"/petitions/{code}").text

    listed = rows(office, select(entries).where(entries.c.kind != "doubt"))
    assert sorted(row.source for row in listed if row.kind == "gap") == [
        *["letter"] * 3,
        "petition_answer",
    ]
    assert health(office) == ("masks_telling", {"count": len(listed)})
    assert code in office.read(PATH)
    assert code not in office.read(PATH, ADMINISTRATOR)

    page = next(f"{PATH}/{row.id}" for row in listed if row.code == code)
    assert "Cầu thuộc […] sản công" in office.read(page)
    office.clerk.open(page)
    for refused in (WITHHELD, "Cầu thuộc […] sản công.", "Đã gặp ông Trần Văn Tài."):
        assert office.clerk.fill_in(page, act="save", text=refused).status_code == 400
    office.send(page, act="save", text="Cầu của Nhà nước đã được sửa.")
    petition = office.read(f"/office/petitions/{manifest['erased']['petition']}")
    assert "Cầu của Nhà nước đã được sửa." in petition
    assert health(office) == ("masks_telling", {"count": len(listed) - 1})


def test_an_issued_paper_stays_and_is_listed(office):
    query = select(steps.c.id, steps.c.letter, steps.c.paper).where(steps.c.body.contains("[…]"))
    [step] = rows(office, query)
    with write(office.office) as connection:
        issued = {"state": "issued", "notation": "99/PC-HĐND"}
        connection.execute(outgoing.update().filter_by(id=step.paper).values(issued))

    def paper():
        file = office.clerk.open(f"/office/letters/{step.letter}/papers/{step.id}/docx").content
        return words_of(file), rows(office, select(outgoing).filter_by(id=step.paper))

    before = paper()
    assert "Sở Giáo dục và […] tạo" in before[0]
    mend(office)
    assert paper() == before
    assert rows(office, query) == []
    assert rows(office, select(entries.c.row_id).filter_by(kind="issued")) == [(step.paper,)]
