"""`quicksand check`: tests the connections and privileges that the services and the tools need on external servers."""
