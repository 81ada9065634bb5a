"""The service that `quicksand bench handlers` measures. It debits wallets, and is no part of the shop."""
