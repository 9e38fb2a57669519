"""What the office makes public on the portal.

An offer is something that the office could publish now, and its draft is the content of the edition
that would be stored. Free texts are the parts that people wrote, which may hold personal data. The
overview is the page that lists the offers.
"""
