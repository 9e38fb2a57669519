"""Triage: who is competent for a petition, guessed by the machine and decided by a person."""
