"""Official papers in and out: wording, signing, numbering, registers and the exchange with others.

- `exchange`: sending and receiving through the government axis
- `incoming`: the incoming register
- `outgoing`: the outgoing register: numbers, recipients, recalls
- `paperwork`: editing and submitting a paper that a module words
- `registers`: what both registers share
- `signing`: signatures, and checking a signed PDF

It may import `kit`, `council`, `text` and `sessions`.
"""
