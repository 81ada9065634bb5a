"""`python -m quicksand`: the same as the command `quicksand`."""

from quicksand.cli.program import main

__all__ = ["main"]

if __name__ == "__main__":
    main()
