// The client of the shop's HTTP API. It knows nothing of the page.
//
// - A request is retried after a network error, a timeout, 408, 429 or 5xx, with backoff, and never before Retry-After.
// - Reads send the consistency token of the latest write, so they include that write.
//
// Each request takes the options { signal, onRetry, mayRetry }. It rejects with an ApiError, or with the signal's reason.

const TIMEOUT_MS = 15_000;
const FIRST_BACKOFF_MS = 500;
const LONGEST_BACKOFF_MS = 8_000;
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

  /** The shop places one order for each key. Store the key first, as intentions.js does. */
  place(body, key, options) {
    const headers = { "Idempotency-Key": key, "Content-Type": "application/json" };
    return this.#command("/orders", { headers, body: JSON.stringify(body) }, options);
  }

  /** It needs no key: cancelling twice changes nothing. */
  cancel(id, options) {
    return this.#command(`/orders/${encodeURIComponent(id)}/cancel`, {}, options);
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
    const response = await retrying(this.#origin + path, request, options);
    if (response.headers.has(CONSISTENCY)) this.#storage.setItem(CONSISTENCY, response.headers.get(CONSISTENCY));
    return response.body;
  }
}

async function retrying(url, request, { signal, onRetry, mayRetry = () => true } = {}) {
  for (let failures = 0; ; failures++) {
    try {
      return await attempt(url, request, signal);
    } catch (error) {
      if (!error.retryable) throw error;
      // The jitter is added to Retry-After, so that clients who were rejected together do not return together.
      const backoffMs = Math.min(LONGEST_BACKOFF_MS, FIRST_BACKOFF_MS * 2 ** failures);
      const delayMs = Math.max(error.retryAfterMs, backoffMs / 2) + (Math.random() * backoffMs) / 2;
      onRetry?.(error, delayMs);
      await sleep(delayMs, signal);
      if (!mayRetry()) throw error;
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

function query(parameters) {
  return `?${new URLSearchParams(Object.entries(parameters).filter(([, value]) => value))}`;
}
