"""Follows a matter from petition, question and promise to resolution, task and feedback."""
