"""The signing pages in this process, with a secretary, a chair and a clerk."""

from html import unescape
from re import findall

from msgspec.structs import replace

from hub.auth.service import Door
from hub.meeting.people import Role
from office.kit.files.content import read_stored_file
from tests.hub.auth.hall import HA, SON
from tests.office.papers.outgoing.papers import row_of
from tests.office.papers.signing import papers
from tests.office.papers.signing.authority import PASSWORD

SECRETARY, CHAIR = replace(papers.SECRETARY, person=SON), replace(papers.CHAIR, person=HA)
SIGN, ISSUE = "/office/signing/sign", "/office/signing/issue"


class Bureau:
    def __init__(self, backoffice, authority) -> None:
        self.house, self.authority, self.office = backoffice, authority, backoffice.office
        backoffice.go_to_today()
        backoffice.roles[SON] = frozenset({Role.SECRETARY})
        self.set(signing_roots_at=str(authority.roots), signing_seal_name=papers.COUNCIL)
        self.secretary, self.chair = (backoffice.signed_in(one, Door.DESK) for one in (SON, HA))
        self.clerk = backoffice.clerk

    def set(self, **changes: object) -> None:
        self.house.set(**changes)
        self.settings = self.house.doors.settings
        self.house.app.state.site = replace(self.house.site, auth=self.house.doors)

    def submit(self, *signers, **changes: object) -> int:
        return papers.submitted(self.office, self.settings, *signers, session=None, **changes)

    def row(self, paper: int):
        return row_of(self.office, paper)

    def pdf(self, paper: int) -> bytes:
        return read_stored_file(self.settings, self.row(paper).pdf)


def shown(visitor) -> list[str]:
    """Return the papers that the question on the page is about."""
    return findall(r'name="paper" value="([^"]+)"', visitor.page)


def with_file(visitor, path: str, content: bytes, password: str = PASSWORD, **fields):
    """Open the question and answer it with a certificate file."""
    visitor.open(path)
    answer = {"way": "file", "password": password, "paper": shown(visitor)} | fields
    return visitor.hand_in(unescape(path), "key.p12", content, **answer)
