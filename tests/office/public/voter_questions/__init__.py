"""Tests of `office.public.voter_questions`."""
