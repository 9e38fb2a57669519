"""Official papers in and out: wording, signing, numbering, registers and the exchange with others.

It may import `kit`, `council`, `text` and `sessions`.
"""
