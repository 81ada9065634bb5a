"""`quicksand resend`, which the notification service brings."""

from notification_ops.resend import main

if __name__ == "__main__":
    main()
