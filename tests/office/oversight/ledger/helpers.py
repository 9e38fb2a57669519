"""What `test_work.py` shares with other tests."""

from office.casework.tasks.passages import Origin


def done_for(shop, subject: str) -> int:
    origin = Origin(source=subject.partition(":")[0], subject=subject, source_title="Nguồn")
    task = shop.give(origin=origin, amount=2150, amount_of="m kè")
    shop.judge(shop.report(task, text="Đã làm <i>xong", amount_done=2150))
    return task
