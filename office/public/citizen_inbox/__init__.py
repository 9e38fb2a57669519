"""The clerk's inbox of petitions, complaints and other letters that citizens send online.

An item is a submission as it lies in the inbox. A matter is all the petitions, reports and
submissions that are connected with it, in whichever register.
"""
