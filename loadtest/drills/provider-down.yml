# Amends services/payment/quicksand_payment/drills/provider-down.yml.
question: What happens to orders while no card can be charged?
button: Stop the card provider
seen: >-
  New orders are soon shed. A charge is given up after 30 s, and its order is cancelled when the provider is back.
short: true
