"""The stages and relations of resolutions. Their pages are in `office.oversight.supervision.life`.

A stage is a step from proposal to expiry. A relation is what one legal act does to another, such as
amending or repealing it.
"""
