"""The committee judges an answer, and the voters say whether it is done.

The places of a petition are the communes whose voters raised it. A commune's People's Committee and
its group of delegates reply for it.
"""
