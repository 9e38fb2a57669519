"""What the leak test plants and allows for `office.public.voter_questions` and its public pages."""

from datetime import date

from office.public.submissions import store
from office.public.submissions.codes import code_of
from office.public.voter_questions import operations, queries
from office.public.voter_questions.rules import TRACK, Decision, Reason, State

MARKED = {"voter_question": "topic state recipient reason"}
NOT_CRAWLED = {}
SENT = store.Content(text="Vì sao zzcauhoi?", name="Lê zznguoihoi")
# A reply reaches the voter only with a final decision.
DECISIONS = (
    (Decision(State.NEW), "Nháp zztraloi"),
    (Decision(State.WRITING, recipient="Sở Y tế", due=date(2090, 1, 2)), "Nháp zztraloi"),
    (Decision(State.REJECTED, reason=Reason.UNCLEAR), ""),
    (Decision(State.ANSWERED), "Thuốc đã về trạm."),
)


def plant(council):
    settings, receipts = council.papers.settings, []
    seal = store.key_of(settings)
    with council.papers.change() as tx:
        operations.open_until(tx, 1, date(2090, 1, 2))
        for decision, reply in DECISIONS:
            sent = {"key": f"question {decision.state}", "language": "vi", "at": tx.now}
            new = store.NewSubmission(track=TRACK, content=SENT, **sent)
            question = store.add(tx.connection, seal, new)
            operations.add(tx, question, 1, "", by_hotline=False)
            group = queries.group_of(tx.connection, seal, 1, question)
            edited = group._replace(wording="Đã sửa zzbientap", reply=reply)
            operations.decide(tx, settings, edited, decision)
            receipts.append(f"/look-up?code={code_of(settings, question)}")
    return receipts
