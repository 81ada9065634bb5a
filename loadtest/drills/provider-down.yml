# Amends services/payment/quicksand_payment/drills/provider-down.yml.
question: What happens to orders while no card can be charged?
button: Stop the card provider
seen: Charges wait at payment, and are made when the provider is back.
short: true
