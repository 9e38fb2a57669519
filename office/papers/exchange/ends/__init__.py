"""The transports ("ends") by which packages leave and arrive. All implement `port.End`.

To *settle* a package is to tell the other side that it was fetched, so that it leaves the list of
those that wait.
"""
