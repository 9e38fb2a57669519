"""The stages and relations of legal acts, such as resolutions and laws.

A relation is what one act does to another, such as amending or repealing it. It is a proposal until
a clerk confirms it, and a link if it is a row of `links`. A place is an article, a clause or a
point. An act is recorded (or kept) if a session here adopted it, and has a key such as `12`. An
entered act was typed or imported, and has a key such as `n12`. Their pages are in
`office.oversight.supervision.life`.
"""
