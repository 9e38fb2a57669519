"""Voters' messages to a delegate, tracked until answered or taken up.

A message is a submission to one delegate. To take it up is to make it a petition, or a question for
a session. A protected message is set aside as a possible denunciation.
"""
