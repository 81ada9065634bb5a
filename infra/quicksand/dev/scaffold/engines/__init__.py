"""`quicksand new-service --from`: a service that configures one of the pinned version's engines.

`recipe` reads the engine's template, `plan` checks the command's arguments, and `writing` applies both. Until 1.5.0 the
command copied the engine's source: `copies` finds such a copy for `upgrade`, and `moving` replaces it.
"""
