"""Registers the pages on which papers are signed, issued and checked."""

from hub.auth.posts import POST_HOLDERS
from hub.web.access import ANYBODY, TECHNICAL, InAnySession
from office.kit.roles import OFFICE_AND_DESK
from office.kit.slice import Area, Entry, Page, Slice
from office.signing import actions, certificate_views, pictures, views
from office.signing.checklist import checklist
from office.signing.connections import REMOTE, TIME
from office.signing.papers import ISSUERS, PATH, SIGNERS
from office.signing.plugin import views as plugin_views
from office.signing.plugin import whole_file
from office.signing.plugin.connection import PLUGIN
from office.signing.today import today
from office.signing.token import exchange

ONE, CHECK = f"{PATH}/{{id}}", f"{PATH}/check"
FIELDS = actions.AT_ONCE + 20
ANY_SIGNER = InAnySession(SIGNERS)  # each paper checks the roles in its own session

SLICE = Slice(
    pages=[
        Page(PATH, ANY_SIGNER, get=views.every),
        Page(f"{PATH}/sign", ANY_SIGNER, actions.question, actions.answer, FIELDS, file=True),
        Page(actions.ISSUE, ISSUERS, actions.question, actions.answer, FIELDS, file=True),
        Page(f"{PATH}/token/{{upload}}", ANY_SIGNER, post=exchange.go_on),
        Page(
            f"{PATH}/plugin",
            InAnySession(SIGNERS | TECHNICAL),
            plugin_views.show,
            plugin_views.report,
        ),
        Page(whole_file.FINISH, ANY_SIGNER, post=whole_file.finish),
        # The plug-in has no cookies; these two check the key in their path.
        Page(whole_file.DOWNLOAD, ANYBODY, get=whole_file.download, doors=()),
        Page(whole_file.UPLOAD, ANYBODY, raw={"POST": whole_file.upload}, file=True, doors=()),
        Page(f"{PATH}/pictures", ANY_SIGNER, pictures.index, pictures.save, file=True),
        Page(
            certificate_views.CERTIFICATES,
            ANY_SIGNER,
            certificate_views.index,
            certificate_views.decide,
        ),
        Page(CHECK, OFFICE_AND_DESK | POST_HOLDERS, views.check_any, views.check_any, file=True),
        Page(ONE, ANY_SIGNER, get=views.one),
        Page(f"{ONE}/pdf", ANY_SIGNER, get=views.as_pdf),
        Page(f"{ONE}/page", ANY_SIGNER, get=views.as_picture),
        Page(f"{ONE}/check", ANY_SIGNER, get=views.check_own),
        Page(f"{ONE}/return", ANY_SIGNER, views.send_back, views.send_back),
    ],
    entries=[
        Entry(Area.DOCUMENTS, "signing.title", PATH, count=views.count, parent="/office/outgoing"),
        Entry(Area.DOCUMENTS, "signing.check", CHECK, parent="/office/outgoing"),
    ],
    connections=[PLUGIN, REMOTE, TIME],
    today=today,
    checklist=checklist,
    manual="signing",
)
