"""What the portal may read of resolutions: words as published, force and progress as of now."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.clock import hall_time
from office.publishing import editions
from office.publishing.outcomes.work import current
from office.publishing.resolutions.drafting import Register
from office.publishing.resolutions.shapes import RESOLUTIONS, Relation, Resolution, Wording

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator
    from datetime import date

    from sqlalchemy import Connection

__all__ = ["Relation", "Resolution", "resolution", "resolutions", "versions"]


def resolutions(connection: Connection, now: int) -> list[Resolution]:
    """Return the public ones, the latest first."""
    found = editions.every(connection, RESOLUTIONS, now, Resolution)
    if not found:
        return []
    register = Register(connection, hall_time(now).date())
    found.sort(key=lambda it: (it.day, it.key.partition("-")[0].zfill(6)), reverse=True)
    return [_current(it, register) for it in found if it.key in register.open]


def resolution(connection: Connection, key: str, now: int, version: int = 0) -> Resolution | None:
    """A version that is named is frozen whole, with the force and the figures of its day."""
    found = editions.one(connection, RESOLUTIONS, key, now, Resolution, version)
    if found is None or key not in (register := Register(connection, hall_time(now).date())).open:
        return None
    today = _current(found, register)
    return replace(_frozen(found), wordings=today.wordings) if version else today


def versions(connection: Connection, key: str, now: int) -> dict[int, date]:
    found = editions.versions(connection, RESOLUTIONS, key, now)
    return {version: hall_time(at).date() for version, at in found.items()}


def _frozen(edition: editions.Edition[Resolution]) -> Resolution:
    return replace(edition.content, version=edition.version, published_at=edition.shows_at)


def _current(edition: editions.Edition[Resolution], register: Register) -> Resolution:
    standing = register.heading(edition.key)
    return replace(
        _frozen(edition),
        force=standing.force,
        effective=standing.effective,
        expires=standing.expires,
        relations=standing.relations,
        wordings=tuple(_standing(edition.content.wordings, standing)),
        tasks=current(register.work(edition.key), edition.content.tasks),
    )


def _standing(published: Iterable[Wording], it: Resolution) -> Iterator[Wording]:
    """A text holds all earlier amendments, so it goes with the first of them that is void."""
    days = {"": it.effective} | {one.key: one.since for one in it.amendments}
    for one in published:
        if one.key not in days:
            return
        yield replace(one, since=days[one.key])
