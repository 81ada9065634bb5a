ENGINE = "quicksand_email"
