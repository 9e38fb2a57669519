"""Three made-up subscribers. Their first digest, on the simulated Zalo, has all that is public."""

from db.engine import write
from hub.web.users import Site
from nghitruong.demo.zalo import APP
from office.council.places.queries import commune_names
from office.public.subscriptions import store
from office.public.subscriptions.topics import Kind, Topic


def add_demo_data(site: Site) -> None:
    settings, now = site.auth.settings, site.now()
    if settings.zalo_app_id != APP:  # a real Zalo would write to whoever owns these numbers
        return
    key = store.key_of(settings)
    with write(site.office) as connection:
        communes = [Topic(Kind.COMMUNE, str(id)) for id in commune_names(connection)]
        followers = {
            "0900000001": [Topic(Kind.WORDS, "nước"), *communes[:1]],
            "0900000002": [
                Topic(Kind.CATEGORY, "sessions"),
                Topic(Kind.FIELD, "Y tế"),
            ],
            "0900000003": [Topic(Kind.CATEGORY, "notices"), *communes[1:3]],
        }
        for phone, subjects in followers.items():
            request = store.Request(form_key="", address=phone, topics=subjects, language="vi")
            store.add_request(connection, settings, request, now)
            subscriber = store.find_by_address(connection, key, phone)
            assert subscriber
            own = store.subscriptions_of(connection, key, [subscriber.id])[subscriber.id]
            store.confirm(connection, key, subscriber.id, [it.id for it in own])
