# The intended breaks since the last release: the message of `make compatibility`, and what users gain by it.
# Each needs a step under "When you upgrade" in the changelog. A release empties this file.
