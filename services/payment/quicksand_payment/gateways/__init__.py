"""The clients of payment providers. `interface.py` says what each must do."""
