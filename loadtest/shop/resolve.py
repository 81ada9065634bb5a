"""`quicksand resolve-refund`: the entry point of `payment_ops.resolve`."""

from payment_ops.resolve import main

if __name__ == "__main__":
    main()
