"""Finds personal data in a text that is about to be published.

To *flag* is to mark as likely personal data, and to *mask* is to replace with `[…]`. A *span* is a
start and an end in a text, and `at` the index of a word. A *spelling* is a word's letters and its
accents, apart. A quoted name such as "families" is a word list in `vocabulary.toml` or
`contexts.toml`. A *protected* writer is a denouncer.
"""
