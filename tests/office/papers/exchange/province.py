"""A province and its communes on one exchange folder, each with its own database."""

from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import msgspec
import pytest
from sqlalchemy import Engine

from db.engine import OFFICE_FILE
from hub.clock import localtime
from office.administration.profile.forms import ProfileForm
from office.administration.profile.operations import save_profile, switch_modules
from office.casework.petitions import store
from office.kit.database.engine import open_office
from office.papers.exchange.ends.folder import DIRECTORY
from office.papers.exchange.ends.port import Agency
from tests.office.casework.petitions.sending.desk import Desk
from tests.office.papers.exchange.councils import Council
from tests.support.migrated import lay_out

PROVINCE = Agency(code="H5", name="Hội đồng nhân dân tỉnh Sông Xanh")
TAN_PHU = Agency(
    code="H5.001", name="Hội đồng nhân dân xã Tân Phú", pcode="H5", portal="https://tan-phu.example"
)
AN_HOA = Agency(code="H5.002", name="Hội đồng nhân dân phường An Hòa", pcode="H5")
STRANGER = Agency(code="H6.001", name="Hội đồng nhân dân xã Xa Xôi", pcode="H6")
ROAD = "Đường tỉnh 12 <b>hỏng</b> nặng, đề nghị sửa."


class Level(Council):
    def __init__(
        self, folder: Path, office: Engine, agency: Agency, post: Path, **end: str
    ) -> None:
        super().__init__(folder, office, agency.code, **end or {"exchange_folder": str(post)})
        self.tray = post / agency.code
        form = ProfileForm("vi", {"name": agency.name})
        assert form.validate()
        with self.change() as tx:
            save_profile(tx, form)
            switch_modules(tx, on=["exchange"])
        self.desk = Desk(self)
        self.round()

    def add_petition(self, text: str = ROAD) -> int:
        with self.change() as tx:
            today = localtime(self.now).date()
            return store.add(tx, text=text, received=today, source="counter", place="thôn Ba")

    def pass_up(self, petition: int, **typed: str) -> None:
        self.press(f"{store.PATH}/{petition}/pass-up", **typed)
        self.round()

    def shows(self, path: str) -> str:
        self.clerk.open(path).raise_for_status()
        return self.clerk.text()

    def take_post(self) -> list[bytes]:
        """Take the waiting packages out of the tray, in order."""
        files = sorted(self.tray.iterdir())
        packages = [file.read_bytes() for file in files]
        for file in files:
            file.unlink()
        return packages

    def get(self, *packages: bytes) -> None:
        for package in packages:
            (self.tray / "1.edxml").write_bytes(package)
            self.round()


class Province:
    """The first council to be opened gets the test's database."""

    def __init__(self, folder: Path, office: Engine, stack: ExitStack) -> None:
        self._folder, self._offices, self._stack = folder, [office], stack
        self.post = folder / "post"
        self.post.mkdir()
        self.list(PROVINCE, TAN_PHU, AN_HOA, STRANGER)

    def list(self, *agencies: Agency) -> None:
        (self.post / DIRECTORY).write_bytes(msgspec.json.encode(agencies))

    def open(self, agency: Agency, **end: str) -> Level:
        if self._offices:
            folder, office = self._folder, self._offices.pop()
        else:
            (folder := self._folder / agency.code).mkdir()
            lay_out(folder / OFFICE_FILE)
            office = open_office(folder)
        council = Level(folder, office, agency, self.post, **end)
        self._stack.callback(council.close)
        return council


@pytest.fixture
def province(tmp_path: Path, office_db: Engine, bundled: None) -> Iterator[Province]:
    with ExitStack() as stack:
        yield Province(tmp_path, office_db, stack)
