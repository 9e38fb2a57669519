"""Every byte that the portal sends follows from what is marked public, and from nothing else.

The portal is crawled on the council's office, and asked the same on a twin that has only the public
editions with their files. The answers must be equal, and hold no planted word.
"""

import html
import io
import re
from collections.abc import Iterator
from datetime import date
from itertools import product
from urllib.parse import urljoin, urlsplit
from zipfile import ZipFile

import httpx
import pytest
from sqlalchemy import select

from db.engine import OFFICE_FILE, write
from office.kit.files.content import read_kept, save_file
from office.ledger.following import follow
from office.letters.identity import Writer
from office.letters.records import NewLetter, receive
from office.publishing.kinds import kinds
from office.publishing.sessions.public import delegate_key
from office.publishing.tables import edition_files, editions
from portal.application import pages
from tests.days import day_ahead
from tests.migrated import lay_out
from tests.office.documents.papers import Papers, papers_in
from tests.office.letters.counter import WRITER
from tests.office.petitions.likeness.said import raised
from tests.office.publishing.council import Council, portal_on, soon
from tests.office.publishing.published import ASKED, PLANTED, PROMISED
from tests.office.record.archive.issued import issue_all
from tests.office.record.archive.sessions import RESOLUTION

pytestmark = [pytest.mark.timeout(240), pytest.mark.heavy]
EMBARGOED = "Báo cáo zzchuadengio"
SEARCHES = ("ky luat", "phong thu", "bao cao", "nham", "nuoc sach")  # stand beside planted words
LINK = re.compile(r'(?:href|src|action)="([^"#]+)|(https?://[^\s"<>#,\\]+)')
WORD = re.compile(rf"\b{PLANTED}[a-z]{{3,}}\b".encode(), re.I)
DELEGATES = [delegate_key(one) for one in ("A5", "A7", "A8", "A30", "A85", "C1")]
ALIKE = ("/static/", "/choose", "/delegates/")  # of these routes, the guesses are enough


def plant_papers(papers: Papers) -> None:
    """Give the office a promise in its ledger, a petition and a denunciation."""
    follow(papers.office, papers.settings)
    raised(papers.office, "Thiếu nước sạch zzkiennghi")
    writer = Writer(**WRITER | {"name": "Lê zznguoiviet"})
    said = {"kind": "denunciation", "summary": "Báo cáo zztocao", "received": date(2026, 1, 5)}
    with papers.change() as c:
        receive(c, papers.settings, NewLetter(writer=writer, **said))


def publish_session(council: Council) -> None:
    """A careless clerk ticks everything, and even what the form does not offer."""
    papers, items = council.papers, list(council.record.meeting.agenda)
    papers.add(["zznhap"], item="nq", title="Báo cáo zznhap", issued=False)
    papers.add(["zzrieng"], item="nq", title="Báo cáo zzrieng", to=["A5"])
    papers.withdraw(papers.add(["zzthuhoi"], item="nq", title="Báo cáo zzthuhoi"))
    later = papers.add([EMBARGOED], item="nq", title=EMBARGOED)
    unread = papers.add(["zzxemtruoc"], title="Báo cáo zzxemtruoc")

    def upto(last: int) -> str:
        ticked = [str(one) for one in range(1, last + 1)]
        return council.previews(item=items, document=ticked, unchecked="on")

    council.publishes(upto(later - 1))
    council.publishes(upto(later), day=day_ahead(3), hour="8h")
    upto(unread)


def publish_other_kinds(council: Council) -> None:
    for kind in kinds():
        page = council.clerk.open(f"/office/publishing?kind={kind}").text
        if chosen := re.findall(r'name="chosen" value="([^"]+)', page):
            action = html.unescape(re.search(r'id="publish".*?action="([^"]+)', page)[1])
            assert council.clerk.fill_in(action, chosen=chosen).status_code == 303


def guesses(council: Council) -> Iterator[str]:
    """Yield every route, also with the ids of things to which nothing links."""
    meeting = council.record.meeting
    keys = [f"1-{one}" for one in (*meeting.agenda, *meeting.questioning.promises)]
    values = {
        "vote": meeting.votes,
        "speech": council.record.speeches,
        "document": range(1, 10),
        "key": ["1", "KN-0001", *keys, *DELEGATES],
    }
    for page in pages():
        parts = re.split(r"\{(.*?)\}", page.path)
        filled = (values.get(it, ["1"]) if at % 2 else [it] for at, it in enumerate(parts))
        for path in ("".join(map(str, one)) for one in product(*filled)):
            yield path
            if "{session}" in page.path:
                yield from (f"{path}?version={version}" for version in (0, 2))
    yield from (f"/search?q={words}" for words in SEARCHES)
    yield from (f"/look-up?code={code}" for code in ("KN-0001", "1/2026"))


def crawl(citizen: httpx.Client, paths: list[str]) -> dict[str, tuple[int, bytes]]:
    found = {}
    while paths:
        if (path := paths.pop()) not in found:
            found[path] = answer_to(citizen, path)
            paths += links_in(str(citizen.base_url.join(path)), found[path][1])
            assert len(found) < 3000
    return found


def links_in(address: str, content: bytes) -> Iterator[str]:
    for groups in LINK.findall(content.decode(errors="ignore")):
        link = urlsplit(urljoin(address, html.unescape("".join(groups))))
        own = link.netloc == urlsplit(address).netloc
        if own and not link.path.startswith(ALIKE):
            yield f"{link.path}?{link.query}".rstrip("?")


def answer_to(citizen: httpx.Client, path: str) -> tuple[int, bytes]:
    answer = citizen.get(path)
    content = answer.content
    if content.startswith(b"PK"):
        with ZipFile(io.BytesIO(content)) as packed:
            content = b"\n".join(name.encode() + packed.read(name) for name in packed.namelist())
    named = (answer.headers.get(it, "") for it in ("content-disposition", "location"))
    return answer.status_code, " ".join(named).encode() + b"\n" + content


def copy_public(papers: Papers, twin: Papers, now: int) -> None:
    public = (editions.c.state == "published") & (editions.c.shows_at <= now)
    with papers.office.connect() as connection:
        rows = connection.execute(select(editions).where(public)).mappings().all()
        files = connection.scalars(select(edition_files.c.file).join(editions).where(public)).all()
    for file in files:
        save_file(twin.office, twin.settings, io.BytesIO(read_kept(papers.settings, file)), now)
    with write(twin.office) as connection:
        connection.execute(editions.insert(), [dict(row) for row in rows])


def sent_without_planted_words(council: Council, now: int) -> dict[str, tuple[int, bytes]]:
    with portal_on(council.papers.office, council.papers.settings, now) as citizen:
        sent = crawl(citizen, list(guesses(council)))
    assert {path: WORD.findall(it) for path, (_, it) in sent.items() if WORD.search(it)} == {}
    assert [path for path, (status, _) in sent.items() if status == 500] == []
    return sent


@pytest.mark.long
def test_nothing_planted_comes_out_with_all_that_is_on_offer(council) -> None:
    """No twin here: these pages also tell how far the work has come today."""
    plant_papers(council.papers)
    issue_all(council.office.hub.data)
    publish_session(council)
    publish_other_kinds(council)
    sent = sent_without_planted_words(council, soon())
    assert PROMISED.encode() in sent["/promises"][1]
    assert b"<entry" in sent["/feeds/resolutions.atom"][1]


def test_the_portal_sends_what_is_public_and_nothing_else(council, tmp_path_factory) -> None:
    plant_papers(council.papers)
    publish_session(council)
    papers, now, folder = council.papers, soon(), tmp_path_factory.mktemp("twin")
    sent = sent_without_planted_words(council, now)
    for words in (ASKED, PROMISED, RESOLUTION, "%PDF", "RIFF"):
        assert any(words.encode() in content for _, content in sent.values()), words
    lay_out(folder / OFFICE_FILE)
    with papers_in(folder) as twin:
        copy_public(papers, twin, now)
        with portal_on(twin.office, twin.settings, now) as citizen:
            assert [path for path in sent if answer_to(citizen, path) != sent[path]] == []
    after_its_hour = council.reads("/sessions/1/documents", days_later=5).content
    assert set(WORD.findall(after_its_hour)) == {b"zzchuadengio"}
