"""The exchange of documents with other bodies.

The *axis* is the government's service that carries them. A *package* is one edXML message: a
document with its files, or a *status* that reports on one. A *copy* tracks a sent paper at one
body. A *recall* asks for a document back. A *round* is one run of the job that fetches and posts.
"""
