"""`quicksand new-service --from`: a project's own copy of a service of the pinned version.

`recipe` reads how a copy differs from its source, `plan` checks the command's arguments, and `writing` applies both.
`origins` tells `upgrade` which corrections a copy lacks.
"""
