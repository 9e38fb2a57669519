"""Finds the body that does today what an earlier decision gave to another."""

from datetime import date

from sqlalchemy import Connection, select

from office.casework.petitions.directory import Directory, body_key
from office.council.units.tables import mergers
from office.kit.council.profile import current_profile

# Every province merged these in 2025. Imported lists name them, though they were never units here.
_FORMER_DEPARTMENTS = {
    body_key(former): successor
    for former, successor in (
        ("Sở Giao thông vận tải", "Sở Xây dựng"),
        ("Sở Nông nghiệp và Phát triển nông thôn", "Sở Nông nghiệp và Môi trường"),
        ("Sở Tài nguyên và Môi trường", "Sở Nông nghiệp và Môi trường"),
        ("Sở Lao động - Thương binh và Xã hội", "Sở Nội vụ"),
        ("Sở Kế hoạch và Đầu tư", "Sở Tài chính"),
        ("Sở Thông tin và Truyền thông", "Sở Khoa học và Công nghệ"),
    )
}


class CurrentBodies:
    def __init__(self, connection: Connection, directory: Directory, day: date) -> None:
        self._directory, self._day = directory, day
        merged = connection.execute(select(mergers).where(mergers.c.day <= day))
        self._heirs = {row.unit: row.heir for row in merged}

    def name(self, written: str, unit: int | None = None) -> str:
        """Return a body's present name after renamings and mergers.

        Return "" if it ended without an heir, and the name as written if it is unknown.
        """
        unit = unit or self._unit(written)
        if not unit and (successor := _FORMER_DEPARTMENTS.get(body_key(written))):
            unit = self._unit(successor)
        if not unit:
            return written
        for _ in self._heirs:  # no chain is longer
            unit = self._heirs.get(unit, unit)
        row = self._directory.units[unit]
        return row.name if (row.last_day or self._day) >= self._day else ""

    def of_field(self, usual_body: str) -> str:
        """Return the present name of a field's usual body.

        In a commune where that body is not a unit, it is the People's Committee.
        """
        profile = current_profile()
        if profile.is_commune and not self._unit(usual_body):
            return self.name(f"UBND {profile.territory}")
        return self.name(usual_body)

    def of_place(self, commune: int | None, place: str) -> str:
        places = self._directory.places
        known = places.by_id.get(commune or 0)
        title = places.on(known, self._day).title if known else place
        return self.name(f"UBND {title}") if title else ""

    def _unit(self, name: str) -> int | None:
        unit: int | None = self._directory.body(name)["unit"]
        return unit
