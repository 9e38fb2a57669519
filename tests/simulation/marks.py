"""Every typed text and name carries its step's mark, so a leak can be traced to its source.

The marks are those of `tests/office/public/citizen_inbox/matters.py`: words that no masking knows.
"""

import re
from dataclasses import dataclass
from urllib.parse import urlsplit

from sqlalchemy import Engine, text

MARK = re.compile("zz(?:ten|loi)[a-z]{4}")
STAFF_ONLY = re.compile(r"/office/|/my/")
# A denunciation stays in its register, for those with a permit, and in papers that were issued.
REGISTER = re.compile(
    r"/office/(letters|papers/letter-step|reception|outgoing|signing|erasure/\d+/(data|grant))"
)
OWN_COPY = "Bản sao dữ liệu của ông/bà"  # the heading of the one portal page with a sender's name
# A sender's name is stored for at least this long, in microseconds. Later nothing can find it.
KNOWN_FOR = 89 * 24 * 3600 * 10**6
NOWHERE = re.compile(r"(?!)")
# The forms that hide the row in their address, and the table that it is in.
DENOUNCING = {
    "/office/petitions/{id}/letter": "petition",
    "/office/feedback/{id}/letter": "feedback_case",
    "/office/inbox/{id}": "submission",
    "/office/letters/{id}/edit": "letter",
    "/office/letters/new": "",
}
ANSWER_FIELDS = ("text", "remark")
WITHHOLDING = {"/office/feedback/{id}/secret": "feedback_case"}


def text_mark(step: int) -> str:
    return f"zzloi{_letters(step)}"


def name_mark(step: int) -> str:
    return f"zzten{_letters(step)}"


def senders_of(words: str) -> set[str]:
    """Return the name marks of the steps that typed these texts."""
    return {mark.replace("zzloi", "zzten") for mark in marks_in(words) if "zzloi" in mark}


def _letters(number: int) -> str:
    return "".join(chr(ord("a") + number // 26**place % 26) for place in (3, 2, 1, 0))


def marks_in(words: object) -> set[str]:
    return set(MARK.findall(str(words).lower()))


@dataclass(frozen=True)
class Restriction:
    reason: str
    pages: re.Pattern[str]  # the paths that may still show it
    is_deleted: bool = False  # no table may hold it in plain text


A_NAME = Restriction("a citizen's name", STAFF_ONLY)


class Secrets:
    """Which marks are hidden, and from whom."""

    def __init__(self) -> None:
        self.hidden: dict[str, Restriction] = {}
        self._created_in: dict[tuple[str, int], int] = {}  # the step, by table and id
        self.receipts: dict[str, int] = {}  # the step, by code
        self._erasures: dict[int, int] = {}  # the sender's step, by the request's id
        self.quoted: set[str] = set()  # senders' names that somebody else has typed
        self._named_at: dict[str, int] = {}  # when each name was first typed
        self._now = 0

    def note_typed(self, step: int, now: int, values: dict[str, list[str]]) -> None:
        """Remember the names in a form. Even a refused one may be kept as a draft."""
        self._now = now
        for mark in marks_in(values):
            if mark == name_mark(step):
                self._named_at.setdefault(mark, now)
            elif self.hidden.get(mark) == A_NAME and set(ANSWER_FIELDS) & set(values):
                self.quoted.add(mark)

    def known_names(self, now: int) -> set[str]:
        """Return the senders' names that the product still has, and need not hide from staff."""
        recent = (mark for mark, at in self._named_at.items() if now - at < KNOWN_FOR)
        return {mark for mark in recent if self.hidden.get(mark) == A_NAME}

    def note_rows(self, step: int, before: dict[str, int], after: dict[str, int]) -> None:
        """Remember the step that made a row, unless it made several, which then share its mark."""
        for table, last in after.items():
            if last == before.get(table, 0) + 1:
                self._created_in.setdefault((table, last), step)

    def hide_sender(self, step: int) -> None:
        self.hidden.setdefault(name_mark(step), A_NAME)

    def hide_sitting(self, step: int) -> None:
        self.hidden[text_mark(step)] = Restriction("a closed sitting", STAFF_ONLY)

    def follow(self, step: int, route: str, action: str, values: dict[str, list[str]]) -> None:
        """Hide what an accepted form has made secret."""
        ids = [int(id) for id in re.findall(r"/(\d+)", urlsplit(action).path)]
        if route in DENOUNCING and {"denunciation", "mixed"} & {*values.get("kind", ())}:
            source = self._created_in.get((DENOUNCING[route], ids[0])) if ids else step
            self._hide(source, Restriction("a denunciation", REGISTER), name_mark, text_mark)
        elif route in WITHHOLDING:
            source = self._created_in.get((WITHHOLDING[route], ids[0]))
            self._hide(source, Restriction("a state secret", NOWHERE, is_deleted=True), text_mark)
        elif route == "/office/erasure":
            self._erasures[step] = self.receipts.get("".join(values.get("code", ())), 0)
        elif route == "/office/erasure/{id}/erase":
            source = self._erasures.get(self._created_in.get(("erasure_request", ids[0]), 0))
            self._hide(source, Restriction("an erased name", REGISTER, is_deleted=True), name_mark)

    def _hide(self, step: int | None, restriction: Restriction, *kinds) -> None:
        # A name that has expired stays in an answer, and the erasure's page says so.
        expired = {it for it in self.quoted if self._now - self._named_at.get(it, 0) >= KNOWN_FOR}
        marks = {kind(step) for kind in kinds if step} - expired
        self.hidden |= dict.fromkeys(marks, restriction)

    def leaked(self, words: str, path: str) -> list[tuple[str, str]]:
        """Return each mark that this page must not show, with the reason."""
        found = ((mark, self.hidden.get(mark)) for mark in sorted(marks_in(words)))
        if path == "/privacy" and OWN_COPY in words:
            found = ((mark, it) for mark, it in list(found) if it != A_NAME)
        # Its writer reads a quoted name, and a clerk may publish it. `mentions.py` checks receipts.
        unquoted = ((mark, it) for mark, it in found if it != A_NAME or mark not in self.quoted)
        return [(mark, it.reason) for mark, it in unquoted if it and not it.pages.match(path)]

    def stored(self, office: Engine) -> list[tuple[str, str, str]]:
        """Return each deleted mark that a table still holds, with the reason and the table."""
        deleted = {mark for mark, restriction in self.hidden.items() if restriction.is_deleted}
        if not deleted:
            return []
        with office.connect() as connection:
            names = connection.scalars(text("SELECT name FROM sqlite_master WHERE type = 'table'"))
            tables = [name for name in names.all() if not name.startswith("search_fts")]
            return [
                (mark, self.hidden[mark].reason, table)
                for table in tables
                for mark in deleted
                & marks_in(connection.execute(text(f'SELECT * FROM "{table}"')).all())
            ]
