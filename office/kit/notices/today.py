"""The to-dos about mail that has finally failed: one for each matter, such as a task."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from sqlalchemy import literal, select, union_all
from starlette.responses import Response

from db.engine import write
from hub.auth import accounts
from hub.catalogue import text
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.kit.database.records import Record
from office.kit.formats import parse_id
from office.kit.notices.failures import FAILED, MAIL_KINDS, MailKind, clear_failures
from office.kit.notices.mail import OWN_PATH, PATH
from office.kit.registry import implementations_of
from office.kit.slice import MY
from office.kit.today import Todo

DISMISS, OWN_DISMISS = f"{PATH}/undelivered", f"{OWN_PATH}/undelivered"
MOST_NAMED = 3  # recipients in one to-do
_KINDS_FAILED = select(FAILED.kind).distinct()


class _FailedMail(Record, frozen=True):
    id: int
    place: int  # of its kind, among those that were asked
    person: str
    status: str
    matter: int
    about: str
    recipient: str


class _Failure(NamedTuple):
    """The failed mails about one matter, oldest first."""

    kind: MailKind
    path: str
    mails: list[_FailedMail]


def todos(request: PageRequest, home: str = "/office") -> list[Todo]:
    """Return the user's to-dos that lead to pages below `home`."""
    failures = list(_failures(request, home))
    to_people = any(mail.person for failure in failures for mail in failure.mails)
    names = accounts.names(request.site.auth) if to_people else {}
    action = OWN_DISMISS if home == MY else DISMISS
    return [_todo(request.user.language, failure, names, action) for failure in failures]


def dismiss(request: PageRequest) -> Response:
    """Remove one of the user's to-dos for everybody. A mail that has failed since then stays."""
    home = MY if request.user.path == OWN_DISMISS else "/office"
    last = parse_id(request.query.get("mail", ""))
    failures = list(_failures(request, home))
    for failure in failures:
        if last in (ids := [mail.id for mail in failure.mails]):
            with write(request.site.office) as connection:
                clear_failures(connection, failure.kind.name, FAILED.id.in_(ids), FAILED.id <= last)
    return request.redirect(home)


def _failures(request: PageRequest, home: str) -> Iterator[_Failure]:
    """Yield what concerns the user. All kinds are asked in one query, if any mail has failed."""
    failed = set(request.db.scalars(_KINDS_FAILED))
    kinds = [
        kind
        for declared in implementations_of(MAIL_KINDS)
        for kind in declared()
        if kind.name in failed and any(path.startswith(home) for path in kind.paths)
    ]
    if not kinds:
        return
    queries = (
        kind.query(request)
        .where(FAILED.kind == kind.name)
        .add_columns(literal(place).label("place"))
        for place, kind in enumerate(kinds)
    )
    query = union_all(*queries)
    found: dict[int, dict[int, list[_FailedMail]]] = defaultdict(lambda: defaultdict(list))
    for mail in sorted(map(_FailedMail.from_row, request.db.execute(query)), key=lambda it: it.id):
        found[mail.place][mail.matter].append(mail)
    for place, matters in found.items():
        kind = kinds[place]
        shown = kind.readable(request, request.db, matters) if kind.readable else matters
        for matter in shown:
            paths = (path.format(matter) for path in kind.paths if path.startswith(home))
            if path := next((it for it in paths if may_see(request.site, request.user, it)), ""):
                yield _Failure(kind, path, matters[matter])


def _todo(language: str, failure: _Failure, names: Mapping[str, str], action: str) -> Todo:
    """Word a failure. `names` has the accounts' names, and `action` the path that dismisses it."""
    last = failure.mails[-1]
    to = [*dict.fromkeys(it.recipient or names.get(it.person, it.person) for it in failure.mails)]
    named = ", ".join(to[:MOST_NAMED]) + (f" +{len(to) - MOST_NAMED}" if to[MOST_NAMED:] else "")
    why = "notices.failed_refused" if last.status else "notices.failed_given_up"
    return Todo(
        title=text(
            language, failure.kind.title, about=failure.kind.format_about(last.about), to=named
        ),
        detail=text(language, why, status=last.status),
        path=failure.path,
        act=text(language, "notices.failed_look"),
        urgent=failure.kind.blocks_work and bool(last.status),
        dismiss=f"{action}?mail={last.id}",
    )
