"""What the how-to guides switch on, as they print it, on one Compose stack in a copy of the checkout."""
