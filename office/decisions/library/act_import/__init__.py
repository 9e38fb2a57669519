"""Brings files of acts into the library, from the shell or the browser, and has them reviewed."""
