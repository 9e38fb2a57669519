"""The administrator's pages, which replace the shell and the settings file.

A connection is the link to an outside service, such as the mail server.
"""
