"""What `test_review.py` shares with other tests."""

from office.public.publishing import editions
from office.public.publishing.resolutions import offers


def publish_resolutions(shop):
    with shop.change() as tx:
        for draft in offers.drafts(tx.connection, shop.today):
            editions.publish(tx, "resolutions", draft.key, offers.draft_of(draft))
