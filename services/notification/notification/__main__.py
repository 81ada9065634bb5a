"""`python -m notification` runs the service, and `python -m notification resend` sends failed emails again."""

from quicksand_email import main

if __name__ == "__main__":
    main("notification")
