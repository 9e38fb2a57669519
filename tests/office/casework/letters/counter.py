"""What a clerk does with letters, for tests. The hall's day is Monday 30 November 2026."""

from datetime import date

from hub.auth.service import Door
from office.casework.letters import store
from office.casework.letters.rules import PROTECTED
from office.kit.changes import change
from office.text.privacy.redaction import Writer
from tests.hub.auth.hall import ADMIN, CLERK, THE_HUB
from tests.office.papers.registers.desk import fill

PATH, DAY = "/office/letters", date(2026, 11, 30)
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


def receive_unchecked(backoffice, summary: str, **writer) -> None:
    """Store a denunciation with a summary that the form refuses, as an earlier release took it."""
    new = store.NewLetter(
        writer=Writer(**WRITER | writer), kind="denunciation", summary=summary, received=DAY
    )
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        store.receive(tx, backoffice.doors.settings, new)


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
