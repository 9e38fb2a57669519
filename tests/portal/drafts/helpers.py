"""What `test_comments.py` shares with other tests."""


def act(who, it, view: str, ids, **fields):
    who.open(f"{it.office_path}?view={view}")
    action = f"{it.office_path}?view={view}&page=1"
    return who.fill_in(action, chosen=list(map(str, ids)), **fields)
