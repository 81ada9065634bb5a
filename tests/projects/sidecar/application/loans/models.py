from django.db import models


class Loan(models.Model):
    book = models.TextField()
    status = models.TextField(default="requested")
