"""What `test_decisions.py` shares with other tests."""

ONE = "/office/tasks/1"


def fill(visitor, step: str, **typed):
    visitor.open(f"{ONE}/decide/{step}")
    answer = visitor.fill_in(f"{ONE}/decide/{step}", **typed)
    if answer.status_code == 303:
        visitor.follow(answer)
    return answer.status_code
