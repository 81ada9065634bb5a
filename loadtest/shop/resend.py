"""`quicksand resend`: the entry point of `notification_ops.resend`."""

from notification_ops.resend import main

if __name__ == "__main__":
    main()
