"""A scraper learns of a disk that takes no more, though nobody sends a command."""

from pathlib import Path

from db.trouble import Trouble
from hub.app.house import House
from hub.app.metrics import PREFIX, HouseFigures
from hub.cli import settings_in


def test_a_full_disk_shows_without_a_refused_command(tmp_path: Path) -> None:
    def told() -> tuple[float, ...]:
        samples = [one for metric in HouseFigures(house).collect() for one in metric.samples]
        values = {one.name.removeprefix(PREFIX): one.value for one in samples}
        return values["ready"], values["disk_full"], values["disk_unwritable"]

    house = House(settings_in(tmp_path))
    try:
        assert told() == (1, 0, 0)
        house.hindrance.disk = Trouble.FULL
        assert told() == (0, 1, 0)
        house.hindrance.disk = Trouble.UNWRITABLE
        assert told() == (0, 0, 1)
    finally:
        house.close()
