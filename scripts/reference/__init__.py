"""Makes the reference pages of docs/ from the code; `make check` proves them current.

Each page has its prose in a mould (`NAME.md`), and in `NAME.toml` the meanings no code knows.
The Vietnamese editions of commands and settings take their translations from `vietnamese.toml`.
"""
