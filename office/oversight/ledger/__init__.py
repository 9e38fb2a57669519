"""Follows a matter from petition, question and promise to resolution, task and feedback.

One such matter is a *thread*. A *link* ties a question to a petition, or a promise to an article. A
*verdict* says whether a promise was kept. Work is *disputed* if it counts as done and voters deny
that.
"""
