"""Work on Vietnamese text: the official layout, finding personal data, and comparing by meaning.

It may import `kit` and `council`.
"""
