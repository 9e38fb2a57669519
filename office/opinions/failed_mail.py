"""Says when a failed letter about an opinion form is shown to the organizers."""

from typing import Any

from sqlalchemy import Select, exists

from hub.web.requests import PageRequest
from office.kit.notices.failures import FAILED, MailKind, select_failed
from office.kit.notices.sender import RETRY_PERIOD
from office.opinions.mail import LETTERS, SHARED, SUBMITTED, WITHDRAWN
from office.opinions.tables import answers, forms
from office.opinions.views import PATH


def _failed(request: PageRequest) -> Select[*tuple[Any, ...]]:
    """Select the failed requests that can still be answered, and a month's other failed letters."""
    answered = exists().where(answers.c.form == forms.c.id, answers.c.person == FAILED.person)
    is_open = (forms.c.deadline > request.now) & forms.c.withdrawn_at.is_(None)
    is_news = FAILED.key.in_((SUBMITTED, SHARED, WITHDRAWN))
    query = select_failed(about=forms.c.question).join(forms, forms.c.id == FAILED.link)
    return query.where((is_news & (FAILED.at > request.now - RETRY_PERIOD)) | (is_open & ~answered))


FAILED_MAIL = MailKind(
    name=LETTERS.name, title="members.failed_mail", query=_failed, paths=(PATH + "/{}",)
)
