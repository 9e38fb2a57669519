"""The to-dos on the home page for papers to sign and to issue, and certificates to confirm."""

from collections.abc import Iterator
from functools import partial

from hub.catalogue import text
from hub.web.access import InAnySession
from hub.web.requests import PageRequest
from office.kit.today import Todo
from office.papers.outgoing.ink import needing_ink
from office.papers.signing.certificate_views import CERTIFICATES, count_unconfirmed
from office.papers.signing.papers import ISSUERS, PATH, SIGNERS, awaiting_signature


def today(request: PageRequest) -> Iterator[Todo]:
    if not request.user.may(InAnySession(SIGNERS)):
        return
    t, waiting = partial(text, request.user.language), awaiting_signature(request)
    if count := count_unconfirmed(request):  # a signer is held up by each
        title = t("signing.todo_confirm", count=count)
        yield Todo(title=title, path=CERTIFICATES, act=t("signing.open_confirm"), urgent=True)
    to_sign = [paper for paper in waiting if paper.may_sign]
    to_issue = [paper for paper in waiting if paper.may_issue]
    others = [paper for paper in waiting if paper.roles & ISSUERS and not paper.may_sign]
    in_ink = needing_ink(request, (paper.row for paper in others))
    to_issue += [paper for paper in others if paper.row.id in in_ink]
    for step, papers in (("sign", to_sign), ("issue", to_issue)):
        if papers:
            yield Todo(
                title=t(f"signing.todo_{step}", count=len(papers)),
                detail=papers[0].title + (" …" if papers[1:] else ""),
                path=PATH if papers[1:] else papers[0].path,
                act=t(f"signing.open_{step}"),
                urgent=step == "sign",  # nobody else can do it, and the clerk waits
            )
