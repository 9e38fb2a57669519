"""Masks a sender who is being erased in others' texts, and reports what could not be masked."""

from collections.abc import Sequence
from datetime import timedelta

from msgspec.structs import replace
from sqlalchemy import Connection, Text, cast, or_, select

from hub.auth.audit import ActingUser
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR
from hub.meeting.sitting.names import fold
from hub.settings import Settings
from office.casework.feedback.rules import Step
from office.casework.feedback.tables import Reporter, cases, steps
from office.casework.letters.identity import Identities
from office.casework.letters.personal_data import is_kept
from office.casework.letters.tables import Letter
from office.kit.changes import Change, change, history
from office.kit.citizen_words import Fate, Part, Whose, declarations
from office.kit.jobs import Job, JobKind
from office.public.citizen_inbox.matters import (
    Matter,
    matter_around,
    matter_of,
    sender_of,
    submission_and_reporter,
)
from office.public.citizen_inbox.mentions import Mask, mask_matter, texts_of
from office.public.citizen_inbox.quotations import quotations_of
from office.public.citizen_inbox.trail import Trail, follow_case, follow_submission
from office.public.publishing.tables import editions
from office.public.submissions import data_requests, targets
from office.public.submissions.tables import erasure_requests
from office.public.submissions.targets import REPORTER, SUBMISSION
from office.text.privacy.detection import flagged_kinds
from office.text.privacy.readers import Reader
from office.text.privacy.redaction import Writer, names_of

# Every outcome has one of these two. One that has neither was made by an earlier release.
SEARCHED, UNKNOWN = "citizen_inbox.kept_unrecognised", "citizen_inbox.kept_unknown"
# Letters are not searched: anybody could ask under a name to learn whether one mentions it.
_SEARCHED_ELSEWHERE = (Whose.PETITION, Whose.CASE, Whose.TASK, Whose.ANSWER, Whose.ANYBODY)


def erasing_sender(tx: Change, settings: Settings, kind: str, id: int) -> list[str]:
    """Mask a sender in their matter's texts, and return the catalogue keys of the outcome.

    It runs before the erasure itself, while their contact is still known.
    """
    connection = tx.connection
    submission, reporter = submission_and_reporter(connection, kind, id)
    own_letters = _trail(connection, submission, reporter).own_letters
    stored = [sender_of(connection, settings, SUBMISSION, submission)] if submission else []
    stored += [sender_of(connection, settings, REPORTER, reporter.id)] if reporter else []
    sender = _merge_senders(
        [*stored, *(_writer_of(connection, settings, letter) for letter in own_letters)]
    )
    is_known, matter = sender != Reader(), _whole_matter(connection, kind, id)
    quotations = quotations_of(connection, settings, matter, submission, reporter, sender.words)
    if reporter and reporter.decides and not sender.words:
        sender = replace(sender, words=_centres_wordings(connection, reporter.feedback))
    mask = Mask.of_sender(sender)
    mask.quotations = quotations
    erasable = [letter.id for letter in own_letters if not is_kept(connection, letter)]
    of_files = mask_matter(tx, settings, matter, mask, erasable)
    remaining_texts = texts_of(connection, settings, matter, erasable)
    outcome = {
        "citizen_inbox.masked_mentions": mask.changed,
        "citizen_inbox.erased_quotations": any(
            quote in quotations for quote in quotations.sentences
        ),
        **dict.fromkeys(of_files, True),
        "citizen_inbox.kept_papers": matter.petitions or matter.cases or mask.changed,
        "citizen_inbox.kept_unmatched": flagged_kinds(remaining_texts),
        "citizen_inbox.kept_elsewhere": _is_named_anywhere(connection, sender.own),
        SEARCHED if is_known else UNKNOWN: True,
    }
    return [key for key, applies in outcome.items() if applies]


def _writer_of(connection: Connection, settings: Settings, letter: Letter) -> Reader:
    """Return a letter's writer, who is all that is left of a report that became this letter."""
    try:
        identities = Identities(connection, settings)
        words = identities.originals(letter.writer)
        return Reader(identities.contact(letter.writer), "\n".join(words))
    except UserError:
        return Reader()


def _merge_senders(copies: Sequence[Reader]) -> Reader:
    own = next((copy.own for copy in copies if copy.own != Writer()), Writer())
    return Reader(own, "\n".join(copy.words for copy in copies if copy.words))


def _centres_wordings(connection: Connection, case: int) -> str:
    """Return the centre's wordings of a report, which stand in for an original that is gone."""
    past = [revision.after for revision in history(connection, cases, case) if revision.after]
    texts = [str(row[name]) for row in past for name in ("title", "text")]
    texts += connection.scalars(select(steps.c.text).filter_by(feedback=case, step=Step.RELAYED))
    return "\n".join(filter(None, dict.fromkeys(texts)))


def _whole_matter(connection: Connection, kind: str, id: int) -> Matter:
    """Return a sender's matter, with the reports into which theirs was merged for a time."""
    matter = matter_of(connection, kind, id)
    past = (
        revision.after for case in matter.cases for revision in history(connection, cases, case)
    )
    merged = {int(str(row["same_as"])) for row in past if row and row["same_as"]}
    whole = matter_around(connection, matter.petitions, matter.cases | merged)
    whole.submissions.update(matter.submissions)
    return whole


def _trail(connection: Connection, submission: int | None, reporter: Reporter | None) -> Trail:
    """Return where a sender's own matter is now. One who only joined a report has none."""
    if submission:
        return follow_submission(connection, submission)
    return follow_case(connection, reporter.feedback) if reporter and reporter.decides else Trail()


def _is_named_anywhere(connection: Connection, sender: Writer) -> bool:
    """Return whether a register or a published page still has the sender's name or contact.

    Only a whole name counts: two syllables may be an ordinary word.
    """
    names = [name for name in names_of(sender) if name.count(" ") > 1]
    # SQLite ignores the case of ASCII letters only.
    spellings = {
        form for name in names for form in (name, name.title(), name.upper(), name.lower())
    }
    spellings.update(map(fold, names), filter(None, (sender.phone, sender.email)))
    columns = [editions.c.content]
    for declared in declarations(Fate.MASKED):
        if declared.whose in _SEARCHED_ELSEWHERE:
            columns += (declared.key.table.c[name] for name in declared.names)
    for column in columns if spellings else ():
        named = or_(*(cast(column, Text).contains(form, autoescape=True) for form in spellings))
        if connection.scalar(select(1).where(named).limit(1)):
            return True
    return False


def _mend_earlier_erasures(job: Job) -> None:
    """Mask what earlier releases left of erased senders, and correct what their pages say."""
    outcome = cast(erasure_requests.c.kept, Text)
    earlier = select(erasure_requests.c.id).filter_by(state=data_requests.State.ERASED)
    earlier = earlier.where(~outcome.contains(SEARCHED), ~outcome.contains(UNKNOWN))
    with job.office.connect() as connection:
        ids = connection.scalars(earlier).all()
    for done, id in enumerate(ids, 1):
        with change(job.office, ActingUser(HUB_ACTOR, ""), job.now) as tx:
            data_request = data_requests.get(tx.connection, id)
            own = Part.SUBMISSION if data_request.subject.startswith(SUBMISSION) else Part.WORDS
            more = [UNKNOWN]
            if subject := targets.load(tx.connection, data_request.subject):
                more = erasing_sender(tx, job.settings, subject.kind, subject.id)
            tx.update(
                erasure_requests, id, kept=list(dict.fromkeys([own, *data_request.kept, *more]))
            )
        job.progress(done, len(ids))


MEND = JobKind("citizen_inbox.mending", _mend_earlier_erasures, every=timedelta(hours=1))
