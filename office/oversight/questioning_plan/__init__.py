"""Before and after a session's questioning: choosing its topics, and drafting its resolution.

A *topic* (`group` in the journal) is a set of issues on which delegates will question office
holders, the *respondents*.
"""
