"""Open-loop load tests: generates load with Locust, judges the run, and writes an HTML report."""
