// The purchases and cancellations that the customer has asked for, in one record that all tabs of the browser share.
//
// An intention is stored before it is sent. Every tab sends what is unfinished, whichever view it shows: the requests are
// idempotent. The record is in IndexedDB, because localStorage has no transactions, and tabs would overwrite each other.
//
// An intention's `state` is `sending` until the time `until`, and then `unknown`. Its outcome is `done` with the `order`, or
// `rejected` with the `error`. A purchase has a `body` and a `product`. A cancellation's `key` is its order's id.
import { ApiError } from "./api.js";

const PURCHASE_RETRY_MS = 5 * 60_000; // later, the customer may no longer want it
const LIFETIME_MS = 24 * 3600_000; // well below the seven days for which the shop remembers a key
const STORE = "intentions";

/** Dispatches `change` whenever `all` or `attempts` may have changed. */
export class Intentions extends EventTarget {
  all = new Map(); // by key
  attempts = new Map(); // what this tab is sending, by key: the latest error, or null
  #database = openDatabase();
  #tabs = new BroadcastChannel(STORE);

  /** Reads the customer's record, and follows it from now on. */
  async start(api, customer) {
    Object.assign(this, { api, customer });
    this.#tabs.onmessage = document.onvisibilitychange = () => this.sync(); // a frozen tab gets no messages
    const old = JSON.parse(localStorage.getItem(`unfinished-order:${customer}`)); // as the page of 1.5.0 has left it
    await this.sync((all) => old && all.set(old.key, newPurchase(old.body, old.context, old.key, old.createdAt)));
    localStorage.removeItem(`unfinished-order:${customer}`);
  }

  /** The purchases of a product that the shop has placed, or may have. */
  purchases(sku, all = this.all) {
    return [...all.values()].filter(({ product, state }) => product?.sku === sku && state !== "rejected");
  }

  /** Records a `newPurchase` once, unless its product has a purchase whose key is not among the `known` ones. */
  buy(purchase, known) {
    return this.sync((all) => {
      const isIntended = this.purchases(purchase.product.sku, all).every(({ key }) => known.includes(key));
      if (isIntended && !all.has(purchase.key)) all.set(purchase.key, purchase);
    });
  }

  cancel(key) {
    return this.sync((all) => all.set(key, { key, state: "sending", createdAt: Date.now(), until: Infinity }));
  }

  retry(key) {
    return this.#update(key, ["unknown"], { state: "sending", until: Date.now() + PURCHASE_RETRY_MS });
  }

  /** Marks an intention as `seen` by the customer, until its state changes. */
  dismiss({ key, state }) {
    return this.#update(key, [state], { seen: true });
  }

  // It does nothing if another tab has moved the intention out of these states.
  #update(key, states, fields) {
    return this.sync((all) => states.includes(all.get(key)?.state) && Object.assign(all.get(key), { seen: false }, fields));
  }

  /** Reads the record, lets `change` change it in the same transaction, and sends what is unfinished. */
  async sync(change) {
    const transaction = (await this.#database).transaction(STORE, "readwrite", { durability: "strict" });
    const all = (await result(transaction.objectStore(STORE).get(this.customer))) ?? new Map();
    change?.(all);
    for (const one of all.values()) {
      if (Date.now() >= one.createdAt + LIFETIME_MS) all.delete(one.key);
      if (Date.now() >= one.until && one.state === "sending") one.state = "unknown";
      // The record outlives the visit and the login, so it keeps the address and the card only while they may be sent.
      if (one.body && ["done", "rejected"].includes(one.state)) one.body = { ...one.body, email: "", payment_token: "" };
    }
    if (change) transaction.objectStore(STORE).put(all, this.customer);
    await result(transaction);
    if (change) this.#tabs.postMessage(null);
    this.all = all;
    for (const one of all.values()) if (one.state === "sending" && !this.attempts.has(one.key)) this.#send(one);
    this.dispatchEvent(new Event("change"));
  }

  async #send({ key, body }) {
    const onRetry = (error) => {
      this.attempts.set(key, error);
      this.dispatchEvent(new Event("change"));
    };
    const options = { onRetry, mayRetry: () => this.all.get(key)?.state === "sending" && Date.now() < this.all.get(key).until };
    this.attempts.set(key, null);
    try {
      const { email, ...order } = await (body ? this.api.place(body, key, options) : this.api.cancel(key, options));
      await this.#update(key, ["sending", "unknown", "rejected"], { state: "done", order }); // it outranks another tab's rejection
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      if (error.status === 401) return onRetry(error); // it says nothing of earlier attempts, so a tab with a login must go on
      if (!error.retryable) await this.#update(key, ["sending", "unknown"], { state: "rejected", error: { ...error } });
    }
    this.attempts.delete(key);
    await this.sync();
  }
}

export function newPurchase(body, product, key = randomKey(), createdAt = Date.now()) {
  return { key, body, product, state: "sending", createdAt, until: createdAt + PURCHASE_RETRY_MS };
}

function openDatabase() {
  const request = indexedDB.open("storefront");
  request.onupgradeneeded = () => request.result.createObjectStore(STORE);
  return result(request);
}

function result(requestOrTransaction) {
  return new Promise((resolve, reject) => {
    requestOrTransaction.onsuccess = requestOrTransaction.oncomplete = ({ target }) => resolve(target.result);
    requestOrTransaction.onerror = requestOrTransaction.onabort = ({ target }) => reject(target.error);
  });
}

// crypto.randomUUID needs HTTPS or localhost.
function randomKey() {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");
}
