"""Questioning (chất vấn): questions, rounds, answers and promises."""
