"""`python -m payment`: run the service, or an operator's command such as `settle DAY`."""

from quicksand_payment import main

if __name__ == "__main__":
    main("payment")
