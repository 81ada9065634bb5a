"""Finds what is wrong with a stack, worst first, each with its runbook. It only reads, as `verifier` and `monitor`.

`examination.examine` collects the findings, and `quicksand doctor` prints them.
"""
