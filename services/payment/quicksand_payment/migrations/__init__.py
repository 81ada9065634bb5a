"""Each release's changes to the payment service's tables. One that has landed is never edited."""

FIRST_FORMAT = "0004"  # the last migration in databases of the first released format (chassis.schema.first_format)
