"""The limits and periods of subscriptions."""

from hub.auth.service import MINUTE

DIGEST_HOUR = 7
UNCONFIRMED_DAYS = 7  # also in the text `subscribe.privacy_kept`
DIGEST_DAYS = 30  # for which a digest's page opens
MAX_FAILURES = 30  # undeliverable digests in a row; then the address is erased
MAX_INVITATIONS = 3  # unanswered ones to one mailbox, within `UNCONFIRMED_DAYS`
INVITATION_GAP = 60 * MINUTE
MAX_SUBSCRIPTIONS = 30  # of one address
MAX_PENDING = 10  # of one address
MAX_PENDING_IN_ALL = 20_000
MIN_WORDS, MAX_WORDS = 3, 60  # characters
# Zalo's daily limit also serves people who have sent a report. These parts of it may be used up.
DIGEST_SHARE, INVITATION_SHARE = 0.7, 0.9
# The same for the mailbox's limit. The rest is kept for convening notices and other office mail.
DIGEST_MAIL_SHARE, INVITATION_MAIL_SHARE = 0.5, 0.6


def mailbox_of(address: str) -> str:
    """Return one spelling for addresses that usually reach one person, such as `a.b+c@…`."""
    name, _, domain = address.partition("@")
    return f"{name.partition('+')[0].replace('.', '')}@{domain.replace('googlemail', 'gmail')}"


def may_invite(unanswered: int, last_at: int, now: int) -> bool:
    """Return whether a mailbox with so many unanswered invitations may get another now."""
    return not unanswered or (unanswered < MAX_INVITATIONS and abs(now - last_at) >= INVITATION_GAP)
