"""`quicksand new-service`, `quicksand remove-service` and `quicksand export-service`.

Every change is tried in a copy of the checkout first. A rejected or failed command leaves the tree unchanged.
"""
