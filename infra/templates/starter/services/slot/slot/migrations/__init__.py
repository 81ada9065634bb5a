CHECK_MODELS = True  # the service does not start if the database lacks a table or column of its models
