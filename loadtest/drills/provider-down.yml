# Amends services/payment/quicksand_payment/drills/provider-down.yml.
question: What happens to orders while no card can be charged?
button: Stop the card provider
seen: Charges are retried for 30 s, and then their orders are cancelled, unpaid. Meanwhile most new orders are shed.
short: true
