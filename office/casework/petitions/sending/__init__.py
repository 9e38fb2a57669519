"""Letters that transfer petitions to the bodies that answer them, and letters that urge.

A letter is submitted for signing, and then issued. A central body belongs to the national
government. A mark is a fingerprint of what a letter says about a petition.
"""
