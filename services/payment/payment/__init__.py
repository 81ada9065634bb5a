ENGINE = "quicksand_payment"
