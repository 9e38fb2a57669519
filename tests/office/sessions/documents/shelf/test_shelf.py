"""What a tablet gets from a real hub, and what it does not."""

import pytest

from hub.auth.service import Door
from office.sessions.documents.rules import Kind
from tests.office.secretariat import Secretariat, Visitor
from tests.office.sessions.documents.papers import TEXT, Papers, drawn


def listed(visitor: Visitor, query: str = "") -> list[int]:
    shelf = visitor.browser.get(f"/shelf{query}").json()
    return [one["id"] for document in shelf["documents"] for one in document["versions"]]


def statuses(visitor: Visitor, version: object) -> set[int]:
    parts = ("", "/pdf", "/pages/1", "/pages/1/words", "/pages/1/thumbnail")
    return {visitor.browser.get(f"/shelf/versions/{version}{part}").status_code for part in parts}


def test_a_delegate_reads_what_is_issued_and_it_counts_as_opened_once_they_say_so(
    office: Secretariat, papers: Papers
) -> None:
    annex = papers.add(kind=Kind.ANNEX)
    draft = papers.add(kind=Kind.DRAFT_RESOLUTION)
    delegate = office.opens().visitor("A5", Door.SEAT)
    assert listed(delegate) == [draft, annex]
    at = f"/shelf/versions/{draft}"
    assert [page["number"] for page in delegate.browser.get(at).json()["pages"]] == [1, 2, 3]
    assert delegate.browser.get(f"{at}/pages/2").content[8:12] == b"WEBP"
    words = delegate.browser.get(f"{at}/pages/2/words").json()
    assert "\n".join(" ".join(word[0] for word in one) for one in words) == TEXT[1]
    assert delegate.browser.get(f"{at}/pages/4").status_code == 404
    token = delegate.browser.get("/shelf").json()["token"]
    for _ in range(2):
        assert delegate.browser.post(f"{at}/opened", data={"token": token}).status_code == 204
    shelf = delegate.browser.get("/shelf").json()
    assert [document["versions"][0]["opened"] for document in shelf["documents"]] == [True, False]


@pytest.mark.slow
def test_the_tiles_of_a_map_go_to_its_readers_only(office: Secretariat, papers: Papers) -> None:
    own, theirs = papers.add(), papers.add(TEXT[:1], to=["A2"])
    papers.tile(own, 2)
    papers.tile(theirs, 1)
    get, at = office.opens().visitor("A5", Door.SEAT).browser.get, f"/shelf/versions/{own}"
    grids = [page.get("tiles") for page in get(at).json()["pages"]]
    assert grids == [None, {"columns": 3, "rows": 2}, None]
    assert get(f"{at}/pages/2/tiles/3-1").content == drawn("Ô 3-1")[0]
    assert get(f"{at}/pages/2/tiles/1-3").status_code == 404
    assert get(f"/shelf/versions/{theirs}/pages/1/tiles/1-1").status_code == 404
    pack = get(f"{at}/packs/1").content
    assert (pack.count(b'name="2/tiles/'), b'name="3/picture"' in pack) == (6, False)


@pytest.mark.slow
def test_only_whoever_had_a_withdrawn_version_learns_why_and_which_one_stands(
    office: Secretariat, papers: Papers
) -> None:
    first, theirs, draft = papers.add(), papers.add(to=["A2"]), papers.add(issued=False)
    second = papers.revise(first, TEXT[:2])
    papers.revise(first, TEXT[:1], issued=False)
    for version in (first, theirs):
        papers.withdraw(version)
    get = office.opens().visitor("A5", Door.SEAT).browser.get
    told = {"title": "Mức hỗ trợ sau bão", "reason": "Trang 2 mờ"}
    current = {"id": second, "number": 2}
    assert get(f"/shelf/versions/{first}").json()["withdrawal"] == told | {"current": current}
    assert len({get(f"/shelf/versions/{one}").text for one in (theirs, draft, 999, "x")}) == 1
    papers.withdraw(second)
    assert get(f"/shelf/versions/{first}").json()["withdrawal"] == told | {"current": None}


@pytest.mark.slow
def test_the_first_version_that_was_issued_is_told_as_such(
    office: Secretariat, papers: Papers
) -> None:
    second = papers.revise(papers.add(issued=False), TEXT)
    third = papers.revise(second, TEXT[:2])
    tablet = office.opens().visitor("A5", Door.SEAT).browser
    (document,) = tablet.get("/shelf").json()["documents"]
    assert (document["first"], [one["number"] for one in document["versions"]]) == (2, [2, 3])
    assert tablet.get(f"/shelf/versions/{third}").json()["document"]["first"] == 2


@pytest.mark.slow
def test_a_draft_another_groups_a_withdrawn_version_and_a_guess_all_look_like_nothing(
    office: Secretariat, papers: Papers
) -> None:
    draft, theirs, first = papers.add(issued=False), papers.add(to=["A2"]), papers.add()
    second, earlier = papers.revise(first, TEXT[:2]), papers.add(session=7)
    papers.withdraw(first)
    delegate = office.opens().visitor("A5", Door.SEAT)
    assert listed(delegate) == [second]
    papers.withdraw(others := papers.add(to=["A2"]))
    assert delegate.browser.get("/shelf").json()["withdrawn"] == {str(first): "Trang 2 mờ"}
    for version in (draft, theirs, first, others, 999, "1 OR 1", "9" * 30):
        assert statuses(delegate, version) == {404}, version
    assert listed(office.visitor("A2", Door.SEAT)) == [theirs, second]
    assert statuses(office.visitor("C1"), draft) == {200}
    guest = office.visitor("I1", Door.SEAT)
    assert (listed(delegate, "?session=7"), listed(guest, "?session=7")) == ([earlier], [])
    assert statuses(office.visitor("O1", Door.SEAT), second) == {403}
    assert statuses(office.stranger(), second) == {303}


def test_a_version_and_its_words_are_compressed_but_not_the_shelf_with_its_token(
    office: Secretariat, papers: Papers
) -> None:
    at = f"/shelf/versions/{papers.add()}"
    browser = office.opens().visitor("A5", Door.SEAT).browser
    for path, encoding in ((at, "gzip"), (f"{at}/pages/1/words", "gzip"), ("/shelf", None)):
        usual, plain = browser.get(path), browser.get(path, headers={"accept-encoding": "identity"})
        assert usual.headers.get("content-encoding") == encoding
        assert "content-encoding" not in plain.headers
        assert encoding is None or usual.json() == plain.json()
