"""What the leak test plants and allows for `delegate_messages` and its public pages."""

from office.public.delegate_messages import operations, queries
from office.public.delegate_messages.rules import TRACK
from office.public.publishing.sessions.public import delegate_key
from office.public.submissions import store
from office.public.submissions.codes import code_of

MARKED = {
    "delegate_message": "delegate name state question",
    "delegate_message_step": "kind name",
}
NOT_CRAWLED = {}
SENT = store.Content(text="Cầu hỏng zzthu", name="Lê zznguoigui", address="Xóm zzdiachi")


def plant(council):
    """One message is answered, one is a petition and one a question with a private draft."""
    settings, key = council.papers.settings, delegate_key("A5")
    with council.papers.change() as tx:
        operations.save_switches(tx, queries.Switches(takes_messages=True))
        rows = []
        for number in range(3):
            sent = {"key": f"message {number}", "content": SENT, "language": "vi", "at": tx.now}
            new = store.NewSubmission(track=TRACK, **sent)
            message = store.add(tx.connection, store.key_of(settings), new)
            operations.assign(tx, message, key, "Nguyễn Văn A5")
            rows.append(queries.find(tx.connection, message))
        operations.answer(tx, settings, rows[0], "Cầu đã sửa.")
        operations.take_up_as_petition(tx, settings, rows[1], "Sửa cầu zzkiennghimoi", "Xóm zznoi")
        operations.plan_question(tx, settings, rows[2], "Cầu zzvande", "Vì sao zzduthaohoi?")
    # The petition's text is for its sender alone: see tests/portal/contact/test_answers.py.
    receipts = [f"/look-up?code={code_of(settings, row.id)}" for row in (rows[0], rows[2])]
    return [f"/contact/delegate?to={key}", "/contact/delegate?place=van+a5", *receipts]
