"""The page on which an administrator installs the speech and similarity models.

A model's purpose is what it is used for, such as "speech". One model is installed for each.
"""
