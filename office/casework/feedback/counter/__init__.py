"""Reports taken down at a counter or on the telephone, and the slip that the person keeps.

A slip is the printed receipt, with a look-up code and a secret number. Codes are reserved in
advance, so that slips can be printed offline.
"""
