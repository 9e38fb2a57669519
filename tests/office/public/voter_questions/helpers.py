"""What `test_views.py` shares with other tests."""

from tests.office.public.delegate_messages.council import HOLDER, TOPIC, submit

QUEUE = "/office/sessions/1/voter-questions"
OWN = "/my/questions"


def opened(council):
    submit(council.start(HOLDER, TOPIC).clerk, QUEUE, act="open")
    return council.clerk
