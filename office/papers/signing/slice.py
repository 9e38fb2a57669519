"""Registers the pages on which papers are signed, issued and checked."""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import select

from hub.auth.posts import POST_HOLDERS
from hub.catalogue import text
from hub.web.access import ANYBODY, TECHNICAL, InAnySession
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.kit.connections import SERVICE_CONNECTIONS
from office.kit.roles import OFFICE_AND_DESK
from office.kit.slice import Area, Entry, Page, Slice
from office.papers.outgoing.operations import STANDING, State
from office.papers.outgoing.queries import hidden
from office.papers.outgoing.recipients import MOST_RECIPIENTS
from office.papers.outgoing.scans import SIGNED_UPLOAD
from office.papers.outgoing.tables import outgoing
from office.papers.registers.books import OUT, WAITING
from office.papers.registers.permissions import KEEP, OVERSEE
from office.papers.signing import actions, certificate_views, outside, paper_views, pictures, views
from office.papers.signing.connections import REMOTE, TIME
from office.papers.signing.papers import ISSUERS, PATH, SIGNERS
from office.papers.signing.plugin import views as plugin_views
from office.papers.signing.plugin import whole_file
from office.papers.signing.plugin.connection import PLUGIN
from office.papers.signing.today import today
from office.papers.signing.token import exchange
from office.sessions.session.access import SessionContext
from office.sessions.session.start.hooks import CHECKLIST, ChecklistItem, Phase

ONE, CHECK = f"{PATH}/{{id}}", f"{PATH}/check"
FIELDS = actions.AT_ONCE + 20
ANY_SIGNER = InAnySession(SIGNERS)  # each paper checks the roles in its own session

AUTHORITIES = "/office/admin/authorities"


def checklist(request: PageRequest, context: SessionContext) -> Iterator[ChecklistItem]:
    """Yield two items: whether papers are signed digitally, and whether all are issued."""
    t = partial(text, request.user.language)
    digital = any(request.site.auth.settings.signing_roots_dir.glob("*"))
    yield ChecklistItem(
        phase=Phase.PAPERS,
        title=t("signing.step_method"),
        detail=t("signing.step_digital" if digital else "signing.step_on_paper"),
        act=t("signing.step_authorities"),
        path=AUTHORITIES,
        done=True,  # paper always works
    )
    query = (
        select(*outgoing.c["id", "state"]).filter_by(session=context.number).where(~hidden(request))
    )
    papers = request.db.execute(
        query.where(outgoing.c.state.in_(STANDING)).order_by(outgoing.c.id)
    ).all()
    waiting = [paper for paper in papers if paper.state != State.ISSUED]
    on_paper = waiting and (not digital or waiting[0].state == State.NUMBERED)
    done = bool(papers) and not waiting
    yield ChecklistItem(
        phase=Phase.SIGNING,
        title=t("signing.step_sign"),
        detail=t("signing.step_issued" if done else "signing.step_waiting"),
        act=t("signing.step_sign"),
        path=f"/office/outgoing/{waiting[0].id}" if on_paper else PATH,
        done=done,
    )


def _lacks_register(request: PageRequest) -> bool:
    return not may_see(request.site, request.user, OUT)


def _lacks_lists(request: PageRequest) -> bool:
    return _lacks_register(request) and not may_see(request.site, request.user, PATH)


SLICE = Slice(
    pages=[
        # The list and a paper each have two addresses, for signers and for the register's readers.
        Page(PATH, ANY_SIGNER, get=views.list_waiting),
        Page(WAITING, OVERSEE.allowed, get=views.list_waiting),
        Page(ONE, ANY_SIGNER, get=paper_views.for_signer),
        Page(f"{OUT}/{{id}}", OVERSEE.allowed, get=paper_views.from_register),
        Page(
            f"{OUT}/{{id}}/do/{{step}}",
            KEEP.allowed,
            get=paper_views.from_register,  # a refused form leaves the browser at this address
            post=paper_views.act,
            fields=MOST_RECIPIENTS + 10,
        ),
        Page(f"{PATH}/sign", ANY_SIGNER, actions.show_form, actions.sign_chosen, FIELDS, file=True),
        Page(actions.ISSUE, ISSUERS, actions.show_form, actions.sign_chosen, FIELDS, file=True),
        Page(f"{PATH}/token/{{upload}}", ANY_SIGNER, post=exchange.continue_signing),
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
        Page(f"{ONE}/pdf", ANY_SIGNER, get=views.as_pdf),
        Page(f"{ONE}/page", ANY_SIGNER, get=views.as_picture),
        Page(f"{ONE}/check", ANY_SIGNER, get=views.check_own),
        Page(f"{ONE}/return", ANY_SIGNER, views.send_back, views.send_back),
    ],
    entries=[
        Entry(
            Area.DOCUMENTS,
            "outgoing.menu",
            OUT,
            views.count,
            also=PATH,
            order=2,
            keywords="outgoing.keywords",
        ),
        Entry(
            Area.DOCUMENTS, "outgoing.waiting", PATH, views.count, parent=OUT, shown=_lacks_register
        ),
        Entry(Area.DOCUMENTS, "outgoing.waiting", WAITING, parent=OUT, action=True),
        Entry(Area.DOCUMENTS, "signing.pictures", f"{PATH}/pictures", parent=OUT, action=True),
        Entry(Area.DOCUMENTS, "signing.check", CHECK, parent=OUT, action=True),
        # Its button is below the lists, so others need it in the menu.
        Entry(Area.DOCUMENTS, "signing.check", CHECK, parent=OUT, shown=_lacks_lists),
    ],
    today=today,
    manual="signing",
    hooks=[
        SERVICE_CONNECTIONS.implement([PLUGIN, REMOTE, TIME]),
        CHECKLIST.implement(checklist),
        SIGNED_UPLOAD.implement(outside.check_upload),
    ],
)
