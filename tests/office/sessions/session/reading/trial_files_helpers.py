"""What `test_trial_files.py` shares with other tests."""

SAME = """5000-bordered-empty-rows chair-of-a-city-council day-headings-between-items day-in-words
day-on-first-row-only day-written-in-buoi group-by-name guests-below-delegates guests-without-role
hours-from-to hours-under-thoi-gian letterhead-date name-heading-over-two-columns names-in-vni
old-hidden-copy-first one-item-without-number one-sheet-per-group signatures-below-list
strict-open-xml template-example-typed-over two-row-headings unit-headings-in-list"""
