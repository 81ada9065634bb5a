"""The shop's extensions to the `quicksand` tools, with its demo, benchmarks and experiments."""
