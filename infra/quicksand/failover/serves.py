"""The health check of a Postgres container: `python -m quicksand.failover.serves http://127.0.0.1:8008`.

Exits with 0 on the primary and on a synchronous standby. So once both pass, either can fail without data loss.
"""

import sys

from quicksand.failover.node import Node

if __name__ == "__main__":
    node = Node(sys.argv[1])
    sys.exit(0 if node.leads() or node.follows_synchronously() else 1)
