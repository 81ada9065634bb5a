"""The client for RabbitMQ's management API."""

import gc
import ssl

from quicksand.topology.management import Management


def tls_contexts():
    return sum(type(each) is ssl.SSLContext for each in gc.get_objects())


def test_further_clients_do_not_load_the_systems_certificates_again():
    """The control room creates a client every 15 s, and each copy of the certificates takes about 700 kB."""
    clients = [Management("http://127.0.0.1", "user", "first")]
    before = tls_contexts()
    clients += [Management("http://127.0.0.1", "user", str(number)) for number in range(10)]
    assert tls_contexts() <= before
