"""What keeps a service from the broker is told in one sentence that says what to do."""

import pytest
from chassis_broker import SERVICE, Broker
from chassis_kit import Lost, Noted, SettingsOf, contract_of

from chassis.messaging.broker import EXCHANGE, NoBrokerError, Publisher, TopologyError, connect
from chassis.messaging.publishing import rights


async def test_a_wrong_password_is_told_at_once(settings: SettingsOf, broker: Broker) -> None:
    with pytest.raises(NoBrokerError, match=r"refuses user .* is the password in 'broker_password' right"):
        await connect(settings(broker_password="wrong").broker, broker.name, "consume")


async def test_a_vhost_that_is_not_there_or_not_ours_is_named(settings: SettingsOf, broker: Broker) -> None:
    for vhost in ("no-such-vhost", "orders"):
        with pytest.raises(NoBrokerError, match=f"no vhost '{vhost}' .*apply the topology|refuses user"):
            await connect(settings().broker, vhost, "consume")


async def test_a_broker_that_is_not_there_is_named(settings: SettingsOf) -> None:
    with pytest.raises(NoBrokerError, match=r"broker 127\.0\.0\.1:9 "):
        await connect(settings(broker_port=9).broker, "somewhere", "consume")


async def test_a_missing_exchange_is_named(settings: SettingsOf, broker: Broker) -> None:
    await broker.channel.exchange_delete(EXCHANGE)
    publisher = Publisher(settings().broker, broker.name)
    try:
        with pytest.raises(TopologyError, match=f"exchange '{EXCHANGE}' is missing in vhost .*: apply the topology"):
            await publisher.open()
    finally:
        await broker.channel.declare_exchange(EXCHANGE, "topic", durable=True)


async def test_a_publisher_knows_whether_it_is_connected(settings: SettingsOf, broker: Broker) -> None:
    publisher = Publisher(settings().broker, broker.name)
    seen = [publisher.connected]
    await publisher.open()
    seen.append(publisher.connected)
    await publisher.close()
    assert seen == [False, True]


async def test_a_type_that_may_not_be_published_is_named_before_the_relay_meets_it(
    settings: SettingsOf, broker: Broker
) -> None:
    own = f"topic-permissions/{broker.name}/{SERVICE}"
    await rights.check(settings().broker, contract_of(broker.name))
    only = {"exchange": EXCHANGE, "write": rf"^p\d+\.{Noted.type}$", "read": ""}
    try:
        await broker.call("PUT", own, only)
        with pytest.raises(TopologyError, match=f"may not publish {Lost.type} in vhost .*: apply the topology"):
            await rights.check(settings().broker, contract_of(broker.name))
    finally:
        await broker.call("DELETE", own)
