"""The pages on which people agree to Zalo messages or stop them, and the one a message opens."""

from starlette.responses import Response

from db.engine import write
from hub.auth import accounts
from hub.auth.service import Door
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.rendering import render
from office.kit.zalo import consent
from office.kit.zalo.outbox import hourly, queue_message


def own_consent(request: PageRequest) -> Response:
    layout = "members/base.html" if request.session.door == Door.SEAT else "office/base.html"
    recipient = consent.person_recipient(request.session.person)
    return _consent_page(request, recipient, layout, request.user.path)


def link_consent(request: PageRequest, address: str) -> Response:
    """Show the consent page to the holder of a link that was mailed to `address`.

    The caller has checked the link's key.
    """
    if not address:
        raise UserError("zalo.no_address")
    recipient = consent.address_recipient(address)
    return _consent_page(request, recipient, "assignments/outside.html", "")


def message(request: PageRequest) -> Response:
    token = request.path["token"]
    opened = consent.open_message(request.site.office, token, request.form, on_portal=False)
    return render(request, "zalo/message.html", message=opened)


def _consent_page(request: PageRequest, recipient: str, layout: str, path: str) -> Response:
    """Save the form if one was sent, or else show the recipient's consent.

    `path` is where the test message leads. It is empty for the holder of a mailed link.
    """
    error = None
    if request.form:
        try:
            _save(request, recipient, path)
            return request.redirect(request.user.path)
        except UserError as refusal:
            error = refusal
    summary = consent.summarize(request.db, request.site.auth.settings, recipient)
    return render(
        request,
        "zalo/consent.html",
        refusal=error,
        layout=layout,
        by_link=not path,
        consent=summary,
        phone=request.form.get("phone", ""),
    )


def _save(request: PageRequest, recipient: str, path: str) -> None:
    # A mailed link does not say who holds it.
    name = accounts.name_of(request.site.auth, request.session.person) if path else ""
    with write(request.site.office) as connection:
        if "stop" in request.form:
            consent.stop(connection, [recipient])
            return
        phone = request.form.get("phone", "")
        consent.agree(
            connection, request.site.auth.settings, recipient, phone, request.now, name=name
        )
        queue_message(connection, recipient, path, hourly("trial", request.now))
