"""Citizens who follow a subject by e-mail or Zalo, and their daily digest.

A subject is something on the portal, such as a petition, a delegate or a commune. Zalo is a
messaging app, and a digest is one message with the day's news.
"""
