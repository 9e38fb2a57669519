"""The mail server's settings, with a test message."""

from sqlalchemy import Engine, select
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.administration.admin.connection_views import render_connection
from office.administration.admin.connections import require_testable, run_test
from office.administration.admin.log import log_action
from office.administration.admin.settings_form import SettingsForm
from office.kit.connections import ServiceConnection
from office.kit.forms.fields import normalize_email
from office.kit.notices.sender import mail_is_set_up
from office.kit.notices.tables import mailbox

MAX_ADDRESS_LENGTH = 254


def show(request: PageRequest) -> Response:
    return _render(request, SettingsForm(request, "mail"))


def save(request: PageRequest) -> Response:
    form = SettingsForm(request, "mail")
    recipient = request.form.get("recipient", "").strip()
    address = normalize_email(recipient) if len(recipient) <= MAX_ADDRESS_LENGTH else ""
    wants_test = "test" in request.form
    if wants_test and recipient and not address:
        form.errors["recipient"] = text(request.user.language, "parts.email_unreadable")
    try:
        if not form.save():
            return _render(request, form)
        if wants_test:
            _send_test(request, form.settings, address or form.settings.smtp_from)
    except UserError as error:
        return _render(request, form, error)
    return request.redirect(f"{request.user.path}?{'sent' if wants_test else 'saved'}")


def _send_test(request: PageRequest, settings: Settings, address: str) -> None:
    from office.kit.notices.mail_check import send_test  # loads the mail libraries

    if not settings.sends_mail:
        raise UserError("admin.mail_incomplete")
    require_testable(request)
    error = run_test(request, "mail", lambda: send_test(settings, address, request.user.language))
    log_action(request, "admin.mail_test_failed" if error else "admin.mail_tested", address)
    if error:
        raise error


def _check_server(_office: Engine, settings: Settings) -> None:
    from office.kit.notices.mail_check import check_server  # loads the mail libraries

    check_server(settings)


def _render(request: PageRequest, form: SettingsForm, error: UserError | None = None) -> Response:
    query = select(mailbox.c.address).where(mailbox.c.person == request.session.person)
    own_address = request.db.scalar(query) or ""
    recipient = request.form.get("recipient", own_address)
    return render_connection(request, form, error, "admin/mail.html", recipient=recipient)


CONNECTION = ServiceConnection(
    name="mail",
    title="admin.tab_mail",
    about="admin.mail_about",
    is_set_up=mail_is_set_up,
    test=_check_server,
)
