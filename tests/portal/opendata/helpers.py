"""What `test_files.py` shares with other tests."""

from office.public.publishing import editions


def publish(public, kind: str, key: str, content: object) -> None:
    draft = editions.EditionDraft(title="x", day=public.street.today, content=content)
    with public.street.change() as tx:
        editions.publish(tx, kind, key, draft)
