import os
from urllib.parse import urlsplit

url = urlsplit(os.environ["DATABASE_URL"])
login = {"HOST": url.hostname, "PORT": url.port, "USER": url.username, "PASSWORD": url.password}

DATABASES = {"default": {"ENGINE": "django.db.backends.postgresql", "NAME": url.path[1:], **login}}
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
ALLOWED_HOSTS = ["127.0.0.1"]
INSTALLED_APPS = ["loans"]
ROOT_URLCONF = "loans.urls"
SECRET_KEY = "only-for-tests"
