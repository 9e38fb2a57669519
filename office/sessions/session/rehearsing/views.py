"""The page that starts a rehearsal, shows the QR code for tablets, and keeps the verdict."""

from starlette.responses import JSONResponse, Response

from db.engine import write
from hub.auth.audit import AuditAction, record_audit
from hub.catalogue.errors import describe_os_error
from hub.errors import NotFound, UserError
from hub.meeting.kinds import Stage
from hub.web.links import qr_data_uri
from hub.web.rehearsal import MAX_TABLETS
from hub.web.requests import PageRequest
from office.kit.download import download
from office.kit.navigation import has_own_machine
from office.kit.rendering import render
from office.sessions.session.rehearsing.process import REPORT, Rehearsals, folder_of

PATH = "/office/rehearsal"
PORT, PORTS = 8100, (1024, 65_535)


class RehearsalPages:
    def __init__(self) -> None:
        self._rehearsals = Rehearsals()

    def front(self, request: PageRequest, refusal: UserError | None = None) -> Response:
        _refuse_on_province_server(request)
        rehearsal_status = self._rehearsals.standing(request.site.auth.settings)
        return render(
            request,
            "rehearsing/front.html",
            refusal=refusal,
            standing=rehearsal_status,
            picture=qr_data_uri,
            form={"port": str(PORT), "tablets": "0"} | request.form,
        )

    def start(self, request: PageRequest) -> Response:
        """Start a rehearsal. It is refused during a real sitting, whose machine it would load."""
        _refuse_on_province_server(request)
        try:
            _refuse_beside_a_sitting(request)
            port, tablets = (
                _number(request, "port", *PORTS),
                _number(request, "tablets", 0, MAX_TABLETS),
            )
            self._rehearsals.start(request.site.auth.settings, request.user.language, port, tablets)
        except UserError as error:
            return self.front(request, error)
        except OSError as failure:
            text = describe_os_error(request.user.language, failure)
            return self.front(request, UserError("office.rehearsal_failed", said=text))
        with write(request.site.auth.engine) as connection:
            record_audit(connection, AuditAction.REHEARSED, request.acting_user, "", request.now)
        return request.redirect(PATH)

    def stop(self, request: PageRequest) -> Response:
        self._rehearsals.stop()
        return request.redirect(PATH)

    def progress(self, request: PageRequest) -> Response:
        now = self._rehearsals.standing(request.site.auth.settings)
        over = not now.running or bool(now.link) != ("linked" in request.query)
        return JSONResponse({"over": over, "said": now.said})

    def report(self, request: PageRequest) -> Response:
        file = folder_of(request.site.auth.settings) / REPORT
        if not file.is_file():
            raise NotFound
        name = "bao-cao-dien-tap.pdf" if request.user.language == "vi" else "rehearsal.pdf"
        return download(request, file, name)


def _refuse_on_province_server(request: PageRequest) -> None:
    if not has_own_machine(request):
        raise UserError("office.rehearsal_province")


def _refuse_beside_a_sitting(request: PageRequest) -> None:
    real = (
        meeting for meeting in request.site.sessions.meetings().values() if meeting.mark is None
    )
    stages = {sitting.stage for meeting in real for sitting in meeting.sittings.values()}
    if stages & {Stage.OPEN, Stage.SUSPENDED}:
        raise UserError("office.rehearsal_not_now")


def _number(request: PageRequest, name: str, least: int, most: int) -> int:
    """Return a whole number from the form, or raise UserError if it is out of range."""
    raw_value = request.form.get(name, "")
    if not (raw_value.isdecimal() and len(raw_value) < 9 and least <= int(raw_value) <= most):
        raise UserError("office.number_wrong", least=least, most=most)
    return int(raw_value)
