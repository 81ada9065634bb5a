"""Why `messaging/underlay.py` goes below aio-pika: each part beside plain aio-pika, in the same process."""

import asyncio
import re
import socket
from pathlib import Path

import aio_pika
import pamqp.frame
import pytest
from aio_pika.connection import make_url
from aiormq.abc import DeliveredMessage
from chassis_broker import EXCHANGE, SECRET, SERVICE
from chassis_wire import wire_to_port
from pamqp.body import ContentBody
from pamqp.commands import Basic
from pamqp.exceptions import UnmarshalingException
from pamqp.header import ContentHeader
from pamqp.heartbeat import Heartbeat

import chassis
from chassis.messaging import underlay
from chassis.messaging.link import BROKER_ERRORS, Link

MESSAGES = 200


@pytest.fixture
async def link(settings, broker):
    link = await Link.opened(settings().broker, broker.name, "test")
    yield link
    await link.close()


def test_no_other_module_imports_aiormq_or_pamqp():
    sources = Path(chassis.__file__).parent.rglob("*.py")
    below = re.compile(r"^\s*(from|import) (aiormq|pamqp)|get_underlay_channel", re.MULTILINE)
    assert [path.name for path in sources if below.search(path.read_text())] == ["underlay.py"]


async def iterations(channel, send):
    """How many iterations of the event loop pass until concurrent messages are all in the write buffer."""
    below = await channel.get_underlay_channel()
    last, count = below.delivery_tag + MESSAGES, 0
    sending = asyncio.gather(*(send(channel, aio_pika.Message(b"")) for _ in range(MESSAGES)))
    while below.delivery_tag < last and not sending.done():
        await asyncio.sleep(0)
        count += 1
    await sending
    return count


async def test_a_batch_needs_both_pipelining_and_the_larger_buffer(link, broker):
    def pipelined(channel, message):
        return underlay.publish_pipelined(channel, "", message, "nowhere", mandatory=False)

    def plain(channel, message):
        return channel.default_exchange.publish(message, "nowhere", mandatory=False)

    channel = await link.channel(confirms=True)
    assert await iterations(channel, pipelined) < 10
    assert await iterations(channel, plain) > 2 * MESSAGES
    assert await iterations(broker.channel, pipelined) > MESSAGES / 2


async def test_a_cancelled_consumer_ends_the_link_although_its_channel_stays_open(link, broker):
    channel = await link.channel(confirms=False)
    queue = await channel.declare_queue("cancelled", durable=True)
    await queue.consume(asyncio.Queue().put)
    await broker.channel.queue_delete(queue.name)
    await link.over.wait()
    assert (link.reason, channel.is_closed) == ("cancelled", False)


async def test_a_lost_connection_is_not_reported_as_a_closed_channel(settings, broker):
    async with wire_to_port(settings().broker.port) as wire:
        link = await Link.opened(settings(broker_port=wire.port).broker, broker.name, "test")
        await link.channel(confirms=False)
        wire.cut()
        await link.over.wait()
        await link.close()
    assert link.reason == "closed"


async def test_abort_ends_a_close_that_waits_for_a_frozen_broker(settings, broker):
    async with wire_to_port(settings().broker.port) as wire:
        url = make_url(host="127.0.0.1", port=wire.port, login=SERVICE, password=SECRET, virtualhost=broker.name)
        connection = underlay.Connection(url.with_query(heartbeat=600), "test", None)
        await connection.connect()
        channel = await connection.channel(publisher_confirms=False)
        wire.stop()
        unsendable = aio_pika.Message(bytes(32 * 2**20))  # more than the sockets buffer
        await underlay.publish_pipelined(channel, EXCHANGE, unsendable, "nowhere", mandatory=False)
        closing = asyncio.ensure_future(connection.close())
        await asyncio.wait([closing], timeout=0.2)
        assert not closing.done()
        await connection.abort()
        await closing
        wire.forget()
    assert connection.is_closed


async def test_only_the_chassis_connections_have_their_log_filtered(caplog):
    with socket.socket() as deaf:
        deaf.bind(("127.0.0.1", 0))
        url = make_url(host="127.0.0.1", port=deaf.getsockname()[1])
        for connection, levels in (underlay.Connection(url, "test", None), []), (aio_pika.Connection(url), ["ERROR"]):
            with pytest.raises(BROKER_ERRORS):
                await connection.connect()
            await connection.close()
            assert [record.levelname for record in caplog.records] == levels


def content_header(name, encoded):
    """A frame of channel 7 for a body of 5 bytes, with this one property."""
    payload = ContentHeader(body_size=5).marshal()[:-2] + Basic.Properties.flags[name].to_bytes(2) + encoded
    return underlay.FRAME_START.pack(underlay.CONTENT_HEADER, 7, len(payload)) + payload + b"\xce"


def delivered(frame):
    _, channel, header = pamqp.frame.unmarshal(frame)
    assert (channel, header.body_size) == (7, 5)
    return aio_pika.IncomingMessage(DeliveredMessage(Basic.Deliver(delivery_tag=1), header, b"", None))


async def filtered(stream, chunk_bytes):
    reader = asyncio.StreamReader()
    protocol = underlay._FrameFilter(reader)
    for start in range(0, len(stream), chunk_bytes):
        protocol.data_received(stream[start : start + chunk_bytes])
    protocol.eof_received()
    return await reader.read()


def nested(depth):
    table = bytes(4)
    for _ in range(depth):
        table = (len(table) + 3).to_bytes(4) + b"\x01aF" + table
    return table


UNDECODABLE = {
    "timestamp": (2 * 10**18).to_bytes(8),
    "delivery_mode": b"\x03",
    "expiration": b"\x04soon",
    "correlation_id": b"\x01\xff",
    "headers": nested(5000),
}


@pytest.mark.parametrize("name", UNDECODABLE)
async def test_a_property_that_the_libraries_cannot_decode_is_replaced(name):
    frame = content_header(name, UNDECODABLE[name])
    with pytest.raises((ValueError, UnmarshalingException, RecursionError)):
        delivered(frame)
    assert delivered(await filtered(frame, 100)).headers[underlay.UNDECODABLE]


@pytest.mark.parametrize("name", Basic.Properties.flags)
async def test_aio_pika_delivers_whatever_passes_the_filter(name):
    """Fails if a release of aio-pika rejects more values, because it would skip such messages."""
    for encoded in b"", bytes(8), b"\x01x", b"\x02-1", b"\xff" * 256:
        assert delivered(await filtered(content_header(name, encoded), 100)).delivery_tag == 1


async def test_other_frames_pass_unchanged_however_the_stream_is_split():
    bad = content_header("delivery_mode", b"\x03")
    good = content_header("delivery_mode", b"\x02") + Heartbeat().marshal() + pamqp.frame.marshal(ContentBody(bad), 7)
    stream, expected = good + bad + good, good + await filtered(bad, len(bad)) + good
    for chunk_bytes in range(1, len(stream) + 1):
        assert await filtered(stream, chunk_bytes) == expected
