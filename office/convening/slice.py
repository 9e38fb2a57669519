"""Registers the notice's pages for the office and for delegates, and the jobs that mail it."""

from hub.web.access import SEAT_DOOR, InAnySession
from office.convening import (
    amending,
    answer_views,
    delegate_views,
    draft,
    mail,
    session_deadlines,
    settings_views,
    views,
)
from office.convening.checklist import checklist
from office.convening.failed_mail import FAILED_CANCELLATIONS, FAILED_MAIL
from office.convening.today import today
from office.kit.hooks import Section, Slot
from office.kit.notices.failures import MAIL_KINDS
from office.kit.roles import DELEGATES, ORGANIZERS
from office.kit.slice import MY, SESSION, Area, Entry, Page, Period, Slice

NOTICE = f"{SESSION}/convening"
OWN = f"{MY}/convening/{{session}}"

SLICE = Slice(
    pages=[
        Page(NOTICE, ORGANIZERS, get=views.index, post=views.send),
        Page(f"{NOTICE}/details", ORGANIZERS, get=views.details, post=views.save_details),
        Page(f"{NOTICE}/preview", ORGANIZERS, get=views.preview),
        Page(f"{NOTICE}/file", ORGANIZERS, get=views.as_file),
        Page(f"{NOTICE}/copies", ORGANIZERS, get=views.copies),
        Page(f"{NOTICE}/number", ORGANIZERS, post=views.register),
        Page(f"{NOTICE}/trial", ORGANIZERS, post=views.trial),
        Page(f"{NOTICE}/answers", ORGANIZERS, get=answer_views.index, post=answer_views.remind),
        Page(
            f"{NOTICE}/answers/{{person}}",
            ORGANIZERS,
            get=answer_views.reply_form,
            post=answer_views.record,
        ),
        Page(settings_views.PATH, ORGANIZERS, get=settings_views.index, post=settings_views.save),
        Page(
            f"{settings_views.PATH}/template",
            ORGANIZERS,
            settings_views.template,
            settings_views.replace_template,
            file=True,
        ),
        Page(f"{MY}/convening", InAnySession(DELEGATES), get=delegate_views.index, doors=SEAT_DOOR),
        Page(
            OWN, DELEGATES, get=delegate_views.notice, post=delegate_views.answer, doors=SEAT_DOOR
        ),
        Page(f"{OWN}/file", DELEGATES, get=delegate_views.as_file, doors=SEAT_DOOR),
        Page(f"{OWN}/signed", DELEGATES, get=delegate_views.signed, doors=SEAT_DOOR),
        Page(f"{OWN}/calendar", DELEGATES, get=delegate_views.calendar, doors=SEAT_DOOR),
    ],
    entries=[
        Entry(
            Area.MEETINGS,
            "convening.title",
            NOTICE,
            period=Period.BEFORE,
            order=1,
            keywords="convening.keywords",
        ),
        Entry(
            Area.MEETINGS,
            "convening.record_absence",
            f"{NOTICE}/answers",
            action=True,
            keywords="convening.absence_keywords",
        ),
    ],
    hooks=[MAIL_KINDS.implement(lambda: [FAILED_MAIL, FAILED_CANCELLATIONS])],
    jobs=[mail.LETTERS, mail.CANCEL, mail.TRIAL, mail.REMIND],
    today=today,
    sections=[
        Section(Slot.PREPARATION, "deadlines/parts.html", "due_panel", session_deadlines.section)
    ],
    checklist=checklist,
    papers={"convening": draft.load_notice},
    made_secret=draft.withhold,
    paper_page=views.paper_page,
    manual="convening",
    before_signing=amending.check_signing,
    issued=amending.issued,
)
