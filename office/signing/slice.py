"""Registers the pages on which papers are signed, issued and checked."""

from hub.auth.posts import POST_HOLDERS
from office.kit.roles import TRYING
from office.kit.slice import Area, Entry, Page, Slice
from office.signing import acts, confirming, pages, pictures
from office.signing.demo import DEMO_NOTICE, add_demo_notice
from office.signing.papers import ISSUERS, PATH, SIGNERS
from office.signing.today import today
from office.signing.token import exchange

ONE, CHECK = f"{PATH}/{{id}}", f"{PATH}/check"
FIELDS = acts.AT_ONCE + 20

SLICE = Slice(
    pages=[
        Page(PATH, SIGNERS, get=pages.every),
        Page(f"{PATH}/sign", SIGNERS, acts.question, acts.answer, FIELDS, file=True),
        Page(acts.ISSUE, ISSUERS, acts.question, acts.answer, FIELDS, file=True),
        Page(f"{PATH}/token/{{upload}}", SIGNERS, post=exchange.go_on),
        Page(f"{PATH}/pictures", SIGNERS, pictures.front, pictures.save, file=True),
        Page(confirming.CERTIFICATES, SIGNERS, confirming.front, confirming.decide),
        Page(CHECK, TRYING | POST_HOLDERS, pages.check_any, pages.check_any, file=True),
        Page(ONE, SIGNERS, get=pages.one),
        Page(f"{ONE}/pdf", SIGNERS, get=pages.as_pdf),
        Page(f"{ONE}/page", SIGNERS, get=pages.as_picture),
        Page(f"{ONE}/check", SIGNERS, get=pages.check_own),
        Page(f"{ONE}/return", SIGNERS, pages.send_back, pages.send_back),
    ],
    entries=[
        Entry(Area.MINUTES, "signing.title", PATH, count=pages.count),
        Entry(Area.MINUTES, "signing.check", CHECK),
    ],
    jobs=[DEMO_NOTICE],
    today=today,
    manual="signing",
    demo=add_demo_notice,
)
