"""Voters' petitions (kiến nghị cử tri), from the meeting to the confirmation of the result.

A petition's place is the voters' commune, its field is a policy area such as transport, and its
level is the tier of government that is competent. A round is the series of meetings with voters
before or after one session. A petition is counted unless it was merged, split or moved to the
register of letters. An archived one was imported long after it was sent, and nobody is chased for
it.
"""
