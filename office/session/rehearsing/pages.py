"""The page of the rehearsal: one key starts it, tablets join by a code, the verdict stays."""

from __future__ import annotations

from typing import TYPE_CHECKING

from starlette.responses import JSONResponse, Response

from db.engine import write
from hub.auth.audit import Act, note
from hub.catalogue.errors import reason
from hub.meeting.base import Refused
from hub.meeting.kinds import Stage
from hub.web.links import picture
from hub.web.rehearsing import MOST
from office.kit.download import download
from office.kit.rendering import show
from office.session.rehearsing.running import REPORT, Rehearsals, folder_of

if TYPE_CHECKING:
    from hub.web.asking import Ask

PATH = "/office/rehearsal"
PORT, PORTS = 8100, (1024, 65_535)


class RehearsalPages:
    """The pages share the process that they started."""

    def __init__(self) -> None:
        self._rehearsals = Rehearsals()

    def front(self, ask: Ask, refusal: Refused | None = None) -> Response:
        """Show the rehearsal under way, or the last verdict and the key for another."""
        standing = self._rehearsals.standing(ask.site.doors.settings)
        return show(
            ask,
            "rehearsing/front.html",
            400 if refusal else 200,
            refusal=refusal,
            standing=standing,
            picture=picture,
            form={"port": str(PORT), "tablets": "0"} | ask.form,
        )

    def start(self, ask: Ask) -> Response:
        """Start one; never beside a real sitting, whose machine it would load."""
        try:
            _refuse_beside_a_sitting(ask)
            port, tablets = _number(ask, "port", *PORTS), _number(ask, "tablets", 0, MOST)
            self._rehearsals.start(ask.site.doors.settings, ask.here.language, port, tablets)
        except Refused as refusal:
            return self.front(ask, refusal)
        except OSError as failure:
            said = reason(ask.here.language, failure)
            return self.front(ask, Refused("office.rehearsal_failed", said=said))
        with write(ask.site.doors.engine) as connection:
            note(connection, Act.REHEARSED, ask.by, "", ask.now)
        return ask.go(PATH)

    def stop(self, ask: Ask) -> Response:
        """End the one under way."""
        self._rehearsals.stop()
        return ask.go(PATH)

    def progress(self, ask: Ask) -> Response:
        """Say how far it is, and whether the page that asks is out of date."""
        now = self._rehearsals.standing(ask.site.doors.settings)
        over = not now.running or bool(now.link) != ("linked" in ask.query)
        return JSONResponse({"over": over, "said": now.said})

    def report(self, ask: Ask) -> Response:
        """Hand out the page that the last rehearsal wrote."""
        file = folder_of(ask.site.doors.settings) / REPORT
        if not file.is_file():
            raise Refused("doors.no_page")
        name = "bao-cao-dien-tap.pdf" if ask.here.language == "vi" else "rehearsal.pdf"
        return download(ask, file, name)


def _refuse_beside_a_sitting(ask: Ask) -> None:
    real = (one for one in ask.site.sessions.meetings().values() if one.mark is None)
    stages = {sitting.stage for one in real for sitting in one.sittings.values()}
    if stages & {Stage.OPEN, Stage.SUSPENDED}:
        raise Refused("office.rehearsal_not_now")


def _number(ask: Ask, name: str, least: int, most: int) -> int:
    typed = ask.form.get(name, "")
    if not (typed.isdecimal() and len(typed) < 9 and least <= int(typed) <= most):
        raise Refused("office.number_wrong", least=least, most=most)
    return int(typed)
