"""Voters' petitions (kiến nghị cử tri), from the meeting to the confirmation of the result."""
