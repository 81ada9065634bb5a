// The client of the shop's HTTP API. It knows nothing of the page.
//
// - A request is retried after a network error, a timeout, 408, 429 or 5xx, with backoff, and never before Retry-After.
// - An order is stored with its Idempotency-Key before it is sent, until its outcome is known. So a retry, a double
//   click, a reload or a second tab sends the same key, and the shop places one order.
// - All tabs share the key of a product's next order, and know its latest order. So a form that was open in another tab
//   can tell that its purchase has been made.
// - Reads send the consistency token of the latest write, so they include that write.
//
// Each request takes the options { signal, onRetry }. It rejects with an ApiError, or with the signal's reason.

const TIMEOUT_MS = 15_000;
const FIRST_BACKOFF_MS = 500;
const LONGEST_BACKOFF_MS = 8_000;
const COMMAND_RETRY_MS = 5 * 60_000; // later, the customer may no longer want it
const KEY_LIFETIME_MS = 24 * 3600_000; // well below the seven days for which the shop remembers a key
const CONSISTENCY = "X-Consistency-Token";

export class ApiError extends Error {
  /** `status` is 0 if no complete response arrived. `problem` is the response's problem document (RFC 9457). */
  constructor(status, problem = {}, retryAfterMs = 0) {
    super(problem.detail ?? "The shop did not respond.");
    Object.assign(this, { name: "ApiError", status, problem, retryAfterMs });
  }

  /** Whether the same request may succeed later. If so, it may also have succeeded already. */
  get retryable() {
    return [0, 408, 429].includes(this.status) || this.status >= 500;
  }
}

export class Api {
  #session;
  #storage;
  #origin;

  /** `session` is { customer, token }, or null for a visitor who only browses. `origin` is the API's, if it is another. */
  constructor(session, { storage = localStorage, origin = "" } = {}) {
    this.#session = session;
    this.#storage = storage;
    this.#origin = origin;
  }

  products(cursor, options) {
    return this.#browse(`/products${query({ cursor, limit: 12 })}`, options);
  }

  product(sku, options) {
    return this.#browse(`/products/${encodeURIComponent(sku)}`, options);
  }

  stock(sku, options) {
    return this.#browse(`/products/${encodeURIComponent(sku)}/stock`, options);
  }

  paymentMode(options) {
    return this.#browse("/payments/mode", options);
  }

  orders(cursor, options) {
    return this.#read(`/orders${query({ cursor, limit: 10 })}`, options);
  }

  order(id, options) {
    return this.#read(`/orders/${encodeURIComponent(id)}`, options);
  }

  /** The order with its payments and emails. Either list is null while its service is down. */
  timeline(id, options) {
    return this.#read(`/orders/${encodeURIComponent(id)}/timeline`, options);
  }

  /** It needs no key: cancelling twice changes nothing. */
  cancel(id, options) {
    return this.#command(`/orders/${encodeURIComponent(id)}/cancel`, {}, options);
  }

  /** The customer's order whose outcome is unknown, as { key, body, context, createdAt }, or null. */
  get unfinishedOrder() {
    const stored = JSON.parse(this.#storage.getItem(this.#unfinishedName));
    return stored && Date.now() - stored.createdAt < KEY_LIFETIME_MS ? stored : null;
  }

  /**
   * The key of the latest order of this product that this browser may have placed, or null. Call it when a form opens,
   * and again before `prepareOrder`: if it has changed, another tab has made the purchase.
   */
  latestOrder(sku) {
    return this.#purchase(sku).latest;
  }

  /** Stores an order for `sendOrder`, unless one is unfinished. `context` is what the page needs to show it again. */
  prepareOrder(body, context) {
    const unfinished = this.unfinishedOrder;
    if (unfinished) return unfinished;
    const { sku } = body.items[0];
    const { next, latest } = this.#purchase(sku);
    const order = { key: next, follows: latest, body, context, createdAt: Date.now() };
    this.#storage.setItem(this.#unfinishedName, JSON.stringify(order));
    this.#setLatest(sku, order.key);
    return order;
  }

  /** Whether an unfinished order is recent enough to be sent without asking the customer again. */
  mayResume(order) {
    return Date.now() - order.createdAt < COMMAND_RETRY_MS;
  }

  /** Sends a prepared order, any number of times. It stays unfinished until the shop has accepted or rejected it. */
  async sendOrder(order, options) {
    const headers = { "Idempotency-Key": order.key, "Content-Type": "application/json" };
    try {
      const accepted = await this.#command("/orders", { headers, body: JSON.stringify(order.body) }, options);
      this.forgetOrder(order);
      return accepted;
    } catch (error) {
      // A 401 says nothing about earlier attempts: the key is needed again after the login.
      if (error instanceof ApiError && !error.retryable && error.status !== 401) {
        const { sku } = order.body.items[0];
        if (this.latestOrder(sku) === order.key) this.#setLatest(sku, order.follows ?? null);
        this.forgetOrder(order);
      }
      throw error;
    }
  }

  /** Gives up an unfinished order. The shop may have placed it. */
  forgetOrder(order) {
    if (this.unfinishedOrder?.key === order.key) this.#storage.removeItem(this.#unfinishedName);
  }

  // The next key exists before any click, because a tab sees another tab's writes only after a moment.
  #purchase(sku) {
    return JSON.parse(this.#storage.getItem(this.#purchaseName(sku))) ?? this.#setLatest(sku, null);
  }

  #setLatest(sku, latest) {
    const purchase = { latest, next: randomKey() };
    this.#storage.setItem(this.#purchaseName(sku), JSON.stringify(purchase));
    return purchase;
  }

  #purchaseName(sku) {
    return `purchase:${this.#session?.customer ?? ""}:${sku}`;
  }

  get #unfinishedName() {
    return `unfinished-order:${this.#session?.customer ?? ""}`;
  }

  get #authorization() {
    return this.#session ? { Authorization: `Bearer ${this.#session.token}` } : {};
  }

  // Without the consistency token, which would bypass the edge's cache.
  async #browse(path, options) {
    return (await retrying(this.#origin + path, {}, options)).body;
  }

  async #read(path, options) {
    const token = this.#storage.getItem(CONSISTENCY);
    const headers = { ...this.#authorization, ...(token && { [CONSISTENCY]: token }) };
    return (await retrying(this.#origin + path, { headers, cache: "no-store" }, options)).body;
  }

  async #command(path, { headers, body }, options) {
    const request = { method: "POST", headers: { ...this.#authorization, ...headers }, body };
    const response = await retrying(this.#origin + path, request, options, Date.now() + COMMAND_RETRY_MS);
    if (response.headers.has(CONSISTENCY)) this.#storage.setItem(CONSISTENCY, response.headers.get(CONSISTENCY));
    return response.body;
  }
}

async function retrying(url, request, { signal, onRetry } = {}, deadline = Infinity) {
  for (let failures = 0; ; failures++) {
    try {
      return await attempt(url, request, signal);
    } catch (error) {
      if (!error.retryable) throw error;
      // The jitter is added to Retry-After, so that clients who were rejected together do not return together.
      const backoffMs = Math.min(LONGEST_BACKOFF_MS, FIRST_BACKOFF_MS * 2 ** failures);
      const delayMs = Math.max(error.retryAfterMs, backoffMs / 2) + (Math.random() * backoffMs) / 2;
      if (Date.now() + delayMs > deadline) throw error;
      onRetry?.(error, delayMs);
      await sleep(delayMs, signal);
      if (Date.now() > deadline) throw error; // the device was asleep
    }
  }
}

async function attempt(url, request, signal) {
  const limited = AbortSignal.any([AbortSignal.timeout(TIMEOUT_MS), ...(signal ? [signal] : [])]);
  let response;
  try {
    response = await fetch(url, { ...request, signal: limited });
    if (response.ok) return { headers: response.headers, body: await response.json() };
  } catch {
    signal?.throwIfAborted();
    throw new ApiError(0);
  }
  const problem = await response.json().catch(() => null); // a proxy's error page is not JSON
  signal?.throwIfAborted();
  throw new ApiError(response.status, problem ?? {}, retryAfterMs(response.headers.get("Retry-After")));
}

// The header has seconds or a date (RFC 9110).
function retryAfterMs(header) {
  const ms = /^\d+$/.test(header) ? header * 1000 : Date.parse(header) - Date.now();
  return ms > 0 ? ms : 0;
}

/** Rejects with the signal's reason when that aborts. */
export function sleep(ms, signal) {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const abort = () => {
      clearTimeout(timer);
      reject(signal.reason);
    };
    const timer = setTimeout(() => {
      signal?.removeEventListener("abort", abort);
      resolve();
    }, ms);
    signal?.addEventListener("abort", abort, { once: true });
  });
}

// crypto.randomUUID needs HTTPS or localhost.
function randomKey() {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");
}

function query(parameters) {
  return `?${new URLSearchParams(Object.entries(parameters).filter(([, value]) => value))}`;
}
