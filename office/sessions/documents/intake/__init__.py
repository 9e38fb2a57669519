"""Takes in uploaded files and archives, guesses what each file is, and lets the clerk decide.

Sorting is the job's decision to file an upload by itself, or to send it to the clerk's review with
a doubt.
"""
