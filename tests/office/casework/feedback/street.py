"""Citizens who report, the centre's clerk, and two departments with an official each."""

import secrets
from datetime import date

from hub.auth import service
from hub.auth.keys import load_key
from hub.clock import localtime
from nghitruong.demo.office.feedback_pictures import picture
from office.casework.feedback import answers, dispatch, identity, store
from office.casework.feedback.intake import CITIZEN, Report, add_photos, receive
from office.casework.feedback.rules import Mark, mark_of
from office.kit.files.content import save_file
from tests.hub.auth.hall import SON
from tests.office.backoffice import BackOffice
from tests.office.casework.tasks.workshop import Workshop

SCHOOL = (16.41, 107.3)


class Street(Workshop):
    def __init__(self, house: BackOffice) -> None:
        super().__init__(house)
        load_key(house.doors.settings.keys_dir)
        self.seal = identity.key_of(house.doors.settings)

    def pass_days(self, days: int) -> date:
        self.house.now += days * service.DAY
        self.today = localtime(self.house.now).date()
        return self.today

    def photo(self, *, mended: bool = False) -> str:
        house = self.house
        return save_file(
            house.office, house.doors.settings, picture("road", mended=mended), house.now
        )

    def reported(self, **more) -> int:
        values = {"key": secrets.token_hex(16), "kind": "road", "at": SCHOOL, "said": "Hố <b>sâu"}
        with self.change(CITIZEN.actor) as tx:
            return receive(tx, self.seal, Report(**values | more)).id

    def routed(self, **more) -> int:
        case = self.reported(**more)
        with self.change() as tx:
            store.amend(tx, case, title="Ổ gà <i>", public=True)
            dispatch.route(tx, case, self.health)
        return case

    def answer(self, case: int, person: str = SON, *, proof: bool = True, **more) -> None:
        """Send an answer, with a photo that counts as passed."""
        photo = self.photo(mended=True)
        with self.change(person) as tx:
            answer = answers.draft(tx, case, "Đã vá.", **more)
            add_photos(tx, case, (photo,) if proof else (), answer=answer, covered=photo)
            answers.send(tx, answer)

    def do(self, act, case: int, *args, **more) -> None:
        with self.change() as tx:
            act(tx, case, *args, **more)

    def case(self, case: int):
        with self.house.office.connect() as connection:
            return store.get_case(connection, case)

    def mark(self, case: int) -> Mark:
        return mark_of(self.case(case), self.today)
