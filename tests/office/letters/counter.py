"""What a clerk does with letters, for tests. The hall's day is Monday 30 November 2026."""

from hub.auth.service import Door
from office.letters.rules import PROTECTED
from tests.hub.auth.hall import ADMIN, CLERK
from tests.office.registers.desk import fill

PATH = "/office/letters"
WRITER = {
    "name": "Kiều Thị Xuyến",
    "address": "Số 77 ngõ Quạt, xã Ưu Lộc",
    "phone": "0987650321",
    "id_number": "040188776655",
}
WHY = "Gọi để hỏi thêm chứng cứ"


def receive(clerk, kind="complaint", **more):
    typed = {"kind": kind, "summary": "Chậm cấp giấy chứng nhận.", **WRITER, **more}
    if kind in PROTECTED:
        typed.setdefault("neutral", typed["summary"])
    return fill(clerk, f"{PATH}/new", **typed)


def do(clerk, letter: int, act: str, **typed):
    return fill(clerk, f"{PATH}/{letter}/do?act={act}", **typed)


def did(clerk, letter: int, act: str, **typed) -> str:
    clerk.follow(do(clerk, letter, act, **typed))
    return clerk.text()


def permit(backoffice, person=CLERK):
    """Let the administrator grant a permit, and return the administrator."""
    administrator = backoffice.signed_in(ADMIN, Door.DESK)
    administrator.open(f"{PATH}/looks")
    administrator.follow(administrator.fill_in(f"{PATH}/permits", person=person))
    return administrator
