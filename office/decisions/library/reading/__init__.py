"""Reads an act from its text. Nothing here touches a file or the database.

A lead-in is the sentence that introduces a list. The bases are the opening "Căn cứ …" paragraphs. A
closing article is the one about the act's own entry into force.
"""
