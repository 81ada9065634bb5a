"""`quicksand bench`: the end-to-end throughput, CPU cost and latency of orders."""
