CHECK_MODELS = "all"  # the service does not start if the database lacks a table or column of its models
