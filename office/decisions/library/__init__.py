"""The texts of the acts in the register: import, search, and checks of drafts against them.

A passage is a few paragraphs of one section, and is what a search finds. A doubt is a code, such as
`no_number`, for something that a clerk should check. An "other text" was imported under the number
of a known act, and waits for a clerk to choose between the two.
"""
