# Amends services/payment/quicksand_payment/drills/answers-lost.yml.
button: Lose the responses
seen: Charges are retried. No card is charged twice.
