"""What the leak test plants and allows for `office.public.subscriptions` and its public pages."""

from db.engine import write
from office.public.news.public import CATEGORIES
from office.public.subscriptions import store
from office.public.subscriptions.tables import State, digests, subscriptions
from office.public.subscriptions.timeline import last_event, number_new_events
from office.public.subscriptions.topics import Kind, Topic
from tests.office.public.publishing.council import soon
from tests.office.public.publishing.crawling import DELEGATES, SEARCHES

MARKED = {
    "subscriber": "channel",
    "subscription": "kind",
    "subscription_event": "key",
    "petition_field": "name",
}
NOT_CRAWLED = {}


def plant(council):
    """One reader's own pages are crawled. They follow private things too, and have all events."""
    office, settings, now = council.papers.office, council.papers.settings, soon()
    followed = [
        *(Topic(Kind.PETITION, f"KN-000{number}") for number in (1, 2)),
        *(Topic(Kind.DRAFT, str(number)) for number in (1, 2, 3)),
        *(Topic(Kind.DELEGATE, key) for key in DELEGATES),
        *(Topic(Kind.CATEGORY, name) for name in CATEGORIES),
        *(Topic(Kind.WORDS, words) for words in SEARCHES),
        Topic(Kind.COMMUNE, "1"),
    ]
    readers = {
        "zznguoidoc@example.test": followed,
        "zzkhac@example.test": [Topic(Kind.WORDS, "zztukhoa")],
    }
    number_new_events(office, now)
    key = store.key_of(settings)
    with write(office) as connection:
        for address, topics in readers.items():
            request = store.Request(form_key="", address=address, topics=topics, language="vi")
            store.add_request(connection, settings, request, now)
        connection.execute(subscriptions.update().values(since=0))
        everything = {"first_event": 1, "last_event": last_event(connection)}
        connection.execute(
            digests.insert().values(subscriber=1, state=State.SENT, at=now, **everything)
        )
        own = store.path_of(key, store.get(connection, 1))
    links = (f"/subscribe?kind={kind}&key={name}" for kind, name in followed)
    return [own, f"{own}/1", *links]
