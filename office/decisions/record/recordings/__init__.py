"""What was said and voted on in a sitting, to be heard again.

A clip is the audio of one speech or vote, and the plan lists those to cut. A film is a recorded
video, and a shelf is the folder of one sitting's recording.
"""
