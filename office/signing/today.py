"""Papers to sign and to issue on "Việc hôm nay"."""

from collections.abc import Iterator
from functools import partial

from hub.catalogue import text
from hub.web.asking import Ask
from office.kit.today import Todo
from office.signing.confirming import CERTIFICATES, unconfirmed
from office.signing.papers import PATH, SIGNERS, on_their_way


def today(ask: Ask) -> Iterator[Todo]:
    if not ask.here.roles & SIGNERS:
        return
    say, waiting = partial(text, ask.here.language), on_their_way(ask)
    if count := unconfirmed(ask):  # a signer is held up by each
        title = say("signing.todo_confirm", count=count)
        yield Todo(title=title, path=CERTIFICATES, act=say("signing.open_confirm"), urgent=True)
    to_sign = [one for one in waiting if one.may_sign]
    to_issue = [one for one in waiting if one.may_issue]
    for step, found in (("sign", to_sign), ("issue", to_issue)):
        if found:
            yield Todo(
                title=say(f"signing.todo_{step}", count=len(found)),
                detail=found[0].row.title + (" …" if found[1:] else ""),
                path=PATH if found[1:] else found[0].path,
                act=say(f"signing.open_{step}"),
                urgent=step == "sign",  # nobody else can do it, and the clerk waits
            )
