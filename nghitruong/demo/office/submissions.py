"""Made-up requests of reporters about their personal data."""

from sqlalchemy import select

from hub.web.users import Site
from office.casework.feedback.intake import CITIZEN
from office.casework.feedback.rules import State
from office.casework.feedback.tables import cases, reporters
from office.kit.changes import change
from office.public.submissions import data_requests, targets
from office.public.submissions.data_requests import Kind

NOTES = {
    Kind.ERASURE: "",
    Kind.COPY: "",
    Kind.OBJECTION: "Việc đã xong, đề nghị gỡ ảnh chụp trước nhà tôi khỏi cổng và ngừng nhắn tin.",
}


def add_demo_data(site: Site) -> None:
    answered = select(reporters.c.id).join(cases).where(cases.c.state == State.ANSWERED)
    first = answered.where(reporters.c.decides).order_by(reporters.c.id).limit(len(NOTES))
    with change(site.office, CITIZEN, site.now()) as tx:
        names = [targets.name_of(targets.REPORTER, id) for id in tx.connection.scalars(first)]
        for subject, kind in zip(
            targets.load_all(tx.connection, names).values(), NOTES, strict=False
        ):
            id = data_requests.ask(tx, subject, kind, in_person=False)
            if NOTES[kind]:
                data_requests.save_note(tx.connection, site.auth.settings, id, NOTES[kind])
