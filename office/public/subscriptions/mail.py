"""Writes and sends the e-mails to subscribers.

`key` decrypts their addresses and signs their private links.
"""

from collections.abc import Sequence
from functools import partial
from urllib.parse import quote

from hub.auth.keys import Key
from hub.catalogue import text
from hub.errors import UserError
from office.kit.council.profile import current_profile
from office.kit.jobs import Job, Retry
from office.kit.notices.sender import UNREACHABLE, deliver_mail
from office.public.subscriptions import rules, store
from office.public.subscriptions.events import Event
from office.public.subscriptions.sending import count_mail
from office.public.subscriptions.tables import Subscriber

MAX_LINES = 30  # the digest's page has the rest


def send_invitation(job: Job, key: Key, subscriber: Subscriber) -> None:
    """Mail the link with which a subscriber confirms.

    It quotes nothing from the form, or a stranger could send their words in our name.
    """
    t = partial(text, subscriber.language)
    body = t(
        "subscriptions.invitation_body",
        url=job.settings.portal_url + store.path_of(key, subscriber),
        count=rules.UNCONFIRMED_DAYS,
    )
    subject = t("subscriptions.invitation_subject", council=_council(subscriber.language))
    _send(job, key, subscriber, subject, body, f"invitation {subscriber.invited_at}")


def send_digest(
    job: Job, key: Key, subscriber: Subscriber, digest: int, events: Sequence[Event]
) -> None:
    """Mail the daily digest with id `digest`: its first events, and a link to the rest."""
    t, origin = partial(text, subscriber.language), job.settings.portal_url
    private_url = origin + store.path_of(key, subscriber)
    paragraphs = [
        "\n".join(filter(None, (event.title, event.summary, origin + quote(event.path, "/#?="))))
        for event in events[:MAX_LINES]
    ]
    if more := len(events[MAX_LINES:]):
        paragraphs.append(t("subscriptions.more", count=more, url=f"{private_url}/{digest}"))
    paragraphs.append(f"-- \n{t('subscriptions.footer', url=private_url)}")
    council = _council(subscriber.language)
    subject = t("subscriptions.digest_subject", council=council, count=len(events))
    _send(job, key, subscriber, subject, "\n\n".join(paragraphs), f"digest {digest}")


def _council(language: str) -> str:
    return current_profile().name or text(language, "opendata.council")


def _send(job: Job, key: Key, subscriber: Subscriber, subject: str, body: str, name: str) -> None:
    """Send one mail with the headers for unsubscribing, and count it.

    Raise `Retry(UNREACHABLE)` for any fault of the server, which is not held against anybody.
    """
    from office.kit.notices.mail_check import server_failure  # loads the mail libraries

    # A crash between sending and recording repeats a mail. Mailboxes merge those with one id.
    message_id = key.digest("message", subscriber.address + name.encode()).hex()[:32]
    headers = {
        "Message-ID": f"<{message_id}@{job.settings.smtp_from.partition('@')[2]}>",
        "List-Unsubscribe": f"<{job.settings.portal_url}{store.path_of(key, subscriber)}>",
        "List-Unsubscribe-Post": "List-Unsubscribe=One-Click",  # RFC 8058
    }
    address = store.read_address(key, subscriber)
    try:
        deliver_mail(
            job, address, subject, body, headers=headers, sender=_council(subscriber.language)
        )
    except UserError as error:
        if server_failure(job.settings, error):
            raise Retry(UNREACHABLE) from error
        raise
    count_mail(job)
