"""Triage: who is competent for a petition, guessed by the machine and decided by a person.

A decision is the level, field and body that a clerk chose for a petition. A kind of evidence is one
way to suggest them, such as by keywords or by similar petitions.
"""
