"""Scales a service up while it has a backlog, and down again later: docs/how-to/autoscaling.md.

`readings` queries Prometheus, `decision` decides, `engines` starts or stops an instance, and `scaler` is the loop.
"""
