"""Work on Vietnamese text: the official layout, finding personal data, and comparing by meaning.

- `ml_models`: installing and loading the models for speech and similarity
- `official`: the layout of a paper as PDF and DOCX
- `privacy`: finding and masking personal data
- `similarity`: comparing texts by meaning

It may import `kit` and `council`.
"""
