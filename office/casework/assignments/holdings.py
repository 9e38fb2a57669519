"""The links that somebody has copied, and those that were mailed to their own address."""

from collections.abc import Iterator
from datetime import date, timedelta
from functools import cache

from msgspec.structs import replace
from sqlalchemy import Connection, Select, func, literal, select

from hub.auth.audit import ActingUser
from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.base import HUB_ACTOR
from office.casework.assignments.kinds import assignment_kinds
from office.casework.assignments.links import Action, BodyLink, Links, holder_name
from office.casework.assignments.tables import events
from office.council.units.addresses import address_of
from office.kit.changes import Change, change
from office.kit.holdings import Departure, Held, Holding
from office.kit.jobs import Job, JobKind
from office.kit.notices.tables import mailbox
from office.kit.rights import Policy
from office.kit.rights.departures import has_left
from office.kit.rights.groups import COMMITTEES, DELEGATION_STAFF, LEADERS

_SENDERS = Policy(all=DELEGATION_STAFF | LEADERS | COMMITTEES)


def _links_by_kind() -> dict[str, Links]:
    declared = (kind.reminders.links for kind in assignment_kinds(with_off=True))
    return {links.kind: links for links in declared}


def _copies(links: Links) -> Select[int, str, int]:
    """Select `link`, `actor` and `at` for all who took a link since it was last handed over."""
    later = events.alias()
    handed_on = select(later.c.id).where(
        later.c.kind == events.c.kind,
        later.c.link == events.c.link,
        later.c.action == Action.HANDED_OVER,
        later.c.id > events.c.id,
    )
    return select(events.c.link, events.c.actor, events.c.at).where(
        events.c.kind == links.kind,
        events.c.action.in_((Action.GRANTED, Action.HANDED_OVER)),
        events.c.link.in_(select(links.table.c.id).filter_by(address="", revoked_at=None)),
        ~handed_on.exists(),
    )


def _find_copied(connection: Connection, departure: Departure) -> Iterator[Held]:
    """Yield the open links that the leaver has copied or taken over."""
    able = departure.able(_SENDERS)
    for links in _links_by_kind().values():
        their_copies = _copies(links).where(events.c.actor == departure.person)
        copied = links.table.c.id.in_(their_copies.with_only_columns(events.c.link))
        for row in links.open_now(connection, departure.request.now, copied):
            link = BodyLink.from_row(row)
            lost = not departure.keeps(_SENDERS.all)
            yield replace(_describe(departure, links, link, lost=lost), receivers=able)


def _find_mailed(connection: Connection, departure: Departure) -> Iterator[Held]:
    """Yield the links that were mailed to the leaver.

    An address that is also the body's own stays in use.
    """
    address = connection.scalar(select(mailbox.c.address).filter_by(person=departure.person))
    left = {post.unit_name for post in departure.before.posts if post.unit in departure.left_units}
    for links in _links_by_kind().values() if address else ():
        to_them = func.lower(links.table.c.address) == func.lower(address)
        for link in links.list_active(connection, to_them):
            held = _describe(
                departure, links, link, lost=departure.keeps_nothing or link.body in left
            )
            is_shared = address_of(connection, link.body) == link.address
            yield replace(held, otherwise="keep") if is_shared else held


def _describe(departure: Departure, links: Links, link: BodyLink, *, lost: bool) -> Held:
    kind = text(departure.request.user.language, f"assignments.held_kind_{links.kind}")
    title = f"{kind} · {holder_name(link)}"
    return Held(id=f"{links.kind}-{link.id}", title=title, lost=lost, otherwise="end")


def _hand_over(tx: Change, _: Departure, id: str, person: str) -> None:
    """Log that another person answers for a copied link from now on."""
    kind, link = id.split("-")
    _links_by_kind()[kind].log(tx.connection, int(link), Action.HANDED_OVER, tx.now, person)


def _revoke(tx: Change, _: Departure, id: str) -> None:
    kind, link = id.split("-")
    _links_by_kind()[kind].revoke(tx, int(link))


def _revoke_leavers_links(job: Job) -> None:
    """Revoke the copied links of those whose post has run out without a hand-over.

    An expired link is revoked too, because it would open again if its work were reopened.
    """
    today = localtime(job.now).date()
    with change(job.office, ActingUser(HUB_ACTOR, ""), job.now) as tx:

        @cache
        def is_gone(person: str, since: date) -> bool:
            return bool(tx.connection.scalar(select(has_left(literal(person), since, today))))

        for links in _links_by_kind().values():
            copies = tx.connection.execute(_copies(links)).all()
            left = {link for link, person, at in copies if is_gone(person, localtime(at).date())}
            for link in sorted(left):
                links.revoke(tx, link)


REVOKE_LEFT = JobKind("assignments.revoking_left", _revoke_leavers_links, every=timedelta(days=1))
HOLDINGS = (
    Holding(
        label="assignments.held_copied",
        find=_find_copied,
        columns=[events.c.actor],
        hand_over=_hand_over,
        end=_revoke,
        is_access=True,
    ),
    Holding(
        label="assignments.held_mailed",
        find=_find_mailed,
        end=_revoke,
        unowned="assignments.held_stays",
    ),
)
