"""Sends the waiting messages and keeps the refresh token alive.

Zalo is not known to drop a repeated tracking id. So a message is marked unconfirmed before it is
posted, and waits again only if Zalo certainly has not taken it.
"""

from sqlalchemy import Connection, func, literal, select

from db.engine import write
from hub.auth.service import DAY, MINUTE
from office.kit.connections import ServiceError, record_error, record_success
from office.kit.database.records import fetch_all, fetch_first
from office.kit.jobs import Job
from office.kit.notices.mail import PATH, get_mailbox, is_outdated
from office.kit.notices.readers import can_follow_links
from office.kit.notices.rules import topic_of
from office.kit.notices.tables import Notice, notice
from office.kit.rights.closed_accounts import account_is_open
from office.kit.zalo import client, parameters, tokens
from office.kit.zalo.consent import PERSON, get_consent, has_account, read_name, read_phone
from office.kit.zalo.tables import State, ZaloConsent, ZaloMessage, consents, messages

BATCH = 100  # then other jobs get their turn
RETRY_SOON = 2 * MINUTE
RETRY_LATER = 20 * MINUTE
KEEP_ALIVE = 7 * DAY  # a refresh token lasts three months
MAX_WAIT = 7 * DAY
RETENTION = 90 * DAY
_WAITING = messages.c.next_at >= 0
_RECIPIENT_ERRORS = (client.BAD_RECIPIENT, client.UNDELIVERED)
_SKIP = messages.update().values(state=State.SKIPPED, next_at=None)


def send_waiting(job: Job) -> int | None:
    """Send a batch. Return when to run again, or None if there is nothing to wait for."""
    with write(job.office) as connection:
        _clean_up(connection, job)
        if not has_account(connection) and _next_time(connection) is None:
            return None
    try:
        if job.settings.uses_zalo:
            _send_batch(job)
    except ServiceError as error:
        if error.reason != tokens.BUSY:
            record_error(job.office, "zalo", job.now, error)
        return job.now + (RETRY_SOON if error.temporary else RETRY_LATER)
    with job.office.connect() as connection:
        next_time = _next_time(connection)
    return job.now + KEEP_ALIVE if next_time is None else max(next_time, job.now)


def _next_time(connection: Connection) -> int | None:
    at: int | None = connection.scalar(select(func.min(messages.c.next_at)))
    return at


def _clean_up(connection: Connection, job: Job) -> None:
    if not job.settings.uses_zalo:
        connection.execute(_SKIP.where(_WAITING))
    old = messages.update().where(_WAITING, messages.c.at < job.now - MAX_WAIT)
    connection.execute(old.values(state=State.EXPIRED, next_at=None))
    connection.execute(messages.delete().where(messages.c.at < job.now - RETENTION))


def _send_batch(job: Job) -> None:
    """Send a batch. If Zalo rejects the access token, refresh it and try once more."""
    token = tokens.access_token(job.office, job.settings)
    try:
        _send_with(job, token)
    except ServiceError as error:
        if error.reason != client.BAD_TOKEN:
            raise
        _send_with(job, tokens.access_token(job.office, job.settings, rejected=token))


def _send_with(job: Job, token: str) -> None:
    lengths = _read_parameter_lengths(job, token)
    due = select(messages).where(messages.c.next_at <= job.now)
    due = due.order_by(messages.c.next_at, messages.c.on_portal, messages.c.id).limit(1)
    for done in range(BATCH):
        job.progress(done, BATCH)
        with write(job.office) as connection:
            message = fetch_first(connection, ZaloMessage, due)
            if message is None:
                return
            is_postponed = _postpone_if_over_limit(connection, job, message)
            consent = None if is_postponed else _claim(connection, job, message)
        if is_postponed:
            record_error(job.office, "zalo", job.now, ServiceError("zalo.daily_limit"))
        if consent:
            _send(job, token, message, consent, lengths)


def _read_parameter_lengths(job: Job, token: str) -> dict[str, int] | None:
    """Return the lengths of the template's parameters, or None if they cannot be read.

    This also tests the connection: an outage found here leaves no message in doubt.
    """
    try:
        template = client.get_template(job.settings, token)
    except ServiceError as error:
        if error.temporary or error.reason == client.BAD_TOKEN:
            raise
        return None  # an app may be allowed to send without being allowed to read templates
    with job.office.connect() as connection:
        is_idle = _next_time(connection) is None
    if is_idle:  # otherwise the messages show whether it works
        record_success(job.office, "zalo", job.now)
    return parameters.lengths_in(template)


def _postpone_if_over_limit(connection: Connection, job: Job, message: ZaloMessage) -> bool:
    """Postpone the due messages if the daily limit is reached, and return whether it is.

    Citizens are counted separately, so that they cannot use up the delegates' messages.
    """
    same_group = messages.c.on_portal == message.on_portal
    sent = select(func.count()).where(same_group, messages.c.sent_at > job.now - DAY)
    if connection.execute(sent).scalar_one() < job.settings.zalo_per_day:
        return False
    due = messages.update().where(same_group, messages.c.next_at <= job.now)
    connection.execute(due.values(next_at=job.now + RETRY_LATER))
    return True


def _claim(connection: Connection, job: Job, message: ZaloMessage) -> ZaloConsent | None:
    """Take a message out of the queue. Return its consent, or None if it is skipped."""
    consent = get_consent(connection, message.recipient)
    path = _merge_notices(connection, job, message) if message.notice else message.path
    if consent is None or path is None or not _is_reachable(connection, job, consent, path):
        connection.execute(_SKIP.filter_by(id=message.id))
        return None
    claim = messages.update().filter_by(id=message.id).values(path=path, notice=None)
    connection.execute(
        claim.values(state=State.UNCONFIRMED, next_at=None, sent_at=job.now, consent=consent.id)
    )
    return consent


def _is_reachable(connection: Connection, job: Job, consent: ZaloConsent, path: str) -> bool:
    """Return whether the recipient can open the link, and Zalo can send it to their number."""
    person = consent.recipient.removeprefix(PERSON)
    if consent.recipient.startswith(PERSON) and not path.startswith("/account"):
        is_open = can_follow_links(connection, job.settings, person, job.now)
    else:
        is_open = bool(connection.scalar(select(account_is_open(literal(person)))))
    return bool(is_open and not consent.refused and read_phone(job.settings, consent))


def _merge_notices(connection: Connection, job: Job, message: ZaloMessage) -> str | None:
    """Let one message stand for all of a person's due notices, and return the path to link to.

    Return None if all of them are read, muted or outdated.
    """
    due = _SKIP.filter_by(recipient=message.recipient)
    due = due.where(messages.c.next_at <= job.now, messages.c.notice.is_not(None))
    ids = connection.scalars(due.returning(messages.c.notice)).all()
    unread = select(notice).where(notice.c.id.in_(ids)).filter_by(read_at=None)
    box = get_mailbox(connection, message.recipient.removeprefix(PERSON))
    muted = box.muted.split() if box else []
    paths: list[str] = [
        pending.link
        for pending in fetch_all(connection, Notice, unread.order_by(notice.c.id))
        if topic_of(pending.key) not in muted and not is_outdated(connection, pending, job.now)
    ]
    if len(set(paths)) > 1 and any(path.startswith("/office") for path in paths):
        return PATH
    return paths[-1] if paths else None  # a delegate has no list of notices


def _send(
    job: Job, token: str, message: ZaloMessage, consent: ZaloConsent, lengths: dict[str, int] | None
) -> None:
    """Post one message and record the result.

    Raise `ServiceError` if the next message would fail too.
    """
    settings = job.settings
    origin = settings.portal_url if message.on_portal else settings.public_origins[0]
    link = f"{origin}/zalo/{message.token}"
    values = parameters.fill(lengths, message, read_name(settings, consent)) if lengths else None
    try:
        client.send(settings, token, read_phone(settings, consent), link, message.token, values)
    except ServiceError as error:
        if not error.maybe_done:
            _record_refusal(job, message, consent, error)
        if error.reason == client.REFUSED:
            record_error(job.office, "zalo", job.now, error)
        elif error.reason not in _RECIPIENT_ERRORS:
            raise
        return
    with write(job.office) as connection:
        sent = messages.update().filter_by(id=message.id)
        connection.execute(sent.values(state=State.SENT, next_at=None))
    record_success(job.office, "zalo", job.now)


def _record_refusal(
    job: Job, message: ZaloMessage, consent: ZaloConsent, error: ServiceError
) -> None:
    """Mark a message as refused if its recipient is the cause, or else queue it again."""
    update = messages.update().filter_by(id=message.id).values(sent_at=None)
    with write(job.office) as connection:
        if error.reason == client.BAD_RECIPIENT:
            connection.execute(consents.update().filter_by(id=consent.id).values(refused=True))
        if error.reason in _RECIPIENT_ERRORS:
            connection.execute(update.values(state=State.REFUSED))
            return
        # Either time puts it behind the others, in case the fault is its own.
        next_at = job.now + (RETRY_LATER if error.reason == client.REFUSED else 0)
        connection.execute(update.values(state=State.WAITING, next_at=next_at))
