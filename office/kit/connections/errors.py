"""The error of an outside service."""

import json
from collections.abc import Iterable
from urllib.parse import quote, quote_plus

from hub.errors import UserError

MAX_ANSWER_LENGTH = 300


class ServiceError(UserError):
    """A failure in plain words (`reason`) and in the service's own (`{answer}` in that text).

    `temporary` means that the same request may succeed later. `maybe_done` means that the service
    may have acted on it, so that repeating it could do the work twice. `secrets` are removed from
    the answer.
    """

    def __init__(
        self,
        reason: str,
        answer: str = "",
        *,
        temporary: bool = False,
        maybe_done: bool = False,
        status: int = 0,
        secrets: Iterable[str] = (),
        **values: str | int,
    ) -> None:
        self.answer = clean_answer(answer, secrets)
        self.temporary = temporary
        self.maybe_done = maybe_done
        self.status = status  # of HTTP; 0 without a response
        super().__init__(reason, answer=self.answer, status=status, **values)


def clean_answer(answer: str, secrets: Iterable[str] = ()) -> str:
    """Return a service's error text as one short, printable line without the secrets."""
    for secret in sorted(filter(None, secrets), key=len, reverse=True):
        in_json = json.dumps(secret)[1:-1]
        in_url = (quote(secret, safe=""), quote_plus(secret))
        for form in (secret, in_json, in_json.replace("/", r"\/"), *in_url):
            answer = answer.replace(form, "…")
    line = " ".join(answer.split())[:MAX_ANSWER_LENGTH]
    return "".join(filter(str.isprintable, line))
