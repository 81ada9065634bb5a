"""The composition root of the order service: it assembles the service from its components."""

from chassis.cache import Cache, Redis
from chassis.data import Every, OnCommit
from chassis.http import Http
from chassis.messaging import Consumers, PartitionDepths
from chassis.overload import LoadShedding, RateLimit, StandingQueue
from chassis.reads import ReplicaReads
from chassis.service import Clients, Service
from order import api, metrics, products, staff, timeline
from order.events import CONTRACT
from order.handlers import consumer, erasures
from order.models import PENDING, UNFINISHED
from order.samples import SampleProducts
from order.settings import Settings
from order.sweeper import INTERVAL_SECONDS, Sweeper

settings = Settings.load()
redis = Redis(settings.redis)

service = Service(
    settings,
    CONTRACT,
    Clients(timeline.Peers(settings.payment_url, settings.notification_url)),
    Http(api.router, api.erasures, timeline.router, products.router, staff.router),
    Consumers(consumer),
    erasures,
    PartitionDepths(PENDING),
    Every(INTERVAL_SECONDS, Sweeper().expire_orders, "expiry"),
    Every(metrics.INTERVAL_SECONDS, metrics.update_pending_gauges, "waiting orders"),
    OnCommit(metrics.count),
    SampleProducts(),
    ReplicaReads(),
    Cache(redis, products.PRODUCTS),
    RateLimit(redis, settings.rate),
    LoadShedding(settings.shedding, StandingQueue(UNFINISHED, settings.max_pending_seconds)),
)
