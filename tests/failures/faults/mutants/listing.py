"""`python -m faults.mutants.listing`: all mutants that harm chosen customers, and which invariants may name them."""

from collections.abc import Iterator

from faults.mutants.catalogue import MUTANTS_OF
from faults.mutants.mutant import Mutant
from faults.mutants.traceless import is_traceless


def lines() -> Iterator[str]:
    """A section for each module of mutants, headed by its docstring."""
    for module, mutants in MUTANTS_OF.items():
        assert module.__doc__ is not None
        yield from ("", module.__doc__.splitlines()[0], *map(_line, mutants))


def _line(mutant: Mutant) -> str:
    named = ", ".join(map(str, mutant.named)) + "*" * is_traceless(mutant)
    return f"  {mutant.name:<46} {mutant.service:<13} {mutant.scenario:<23} {named:<10} {mutant.harm}"


if __name__ == "__main__":
    print("  mutant, service, what the order goes through, the invariants of `verify` that may name it, the harm")
    print("  * only with a client history; `verify --live` finds all others without one")
    print("\n".join(lines()))
