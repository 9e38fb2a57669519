"""The papers of a body's meeting, and the tasks, promises and agenda items that they lead to.

A body is a group that holds meetings, such as the Standing Committee or a committee.

A *note* is a remark, conclusion or promise in the meeting's journal. A *duty* is a conclusion or
promise as one edition states it. At a *hearing* officials must explain a matter; a *survey* is a
visit before a hearing or an appraisal.
"""
