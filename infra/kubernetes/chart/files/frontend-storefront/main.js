// The page's frame: the session, the routes, and the notices above every view.
import { Api, sleep } from "./api.js";
import { copy, say, setText } from "./dom.js";
import { Intentions } from "./intentions.js";
import { Login } from "./login.js";
import { checkout } from "./views/checkout.js";
import { events } from "./views/events.js";
import { showNotices } from "./views/notices.js";
import { order } from "./views/order.js";
import { orders } from "./views/orders.js";

const ROUTES = [
  { pattern: /^(?:#\/?)?$/, view: events, section: "events", anonymous: true },
  { pattern: /^#\/checkout\/(\w[\w.-]*)(?:\/(\w+))?$/, view: checkout, section: "events" },
  { pattern: /^#\/orders$/, view: orders, section: "orders" },
  { pattern: /^#\/orders\/([\w-]+)$/, view: order, section: "orders" },
];

const element = (id) => document.getElementById(id);

/** What a view gets. Its requests and timers end when the customer leaves it. */
class Visit {
  #ended = new AbortController();
  #failing = new Set();
  #moveFocus;

  constructor(shop, { moveFocus }) {
    Object.assign(this, shop);
    this.signal = this.#ended.signal;
    this.#moveFocus = moveFocus;
  }

  end() {
    this.#ended.abort();
    element("outage").hidden = true;
  }

  /** Puts a copy of a template on the page, and returns its parts. */
  show(template, title) {
    this.signal.throwIfAborted();
    const parts = copy(template);
    element("view").replaceChildren(parts.root);
    getSelection().removeAllRanges(); // the second half of a double click on the last view would select this one
    document.title = `${title} · Quicksand Tickets`;
    if (this.#moveFocus) {
      scrollTo(0, 0);
      parts.root.querySelector("h1").focus({ preventScroll: true });
    }
    return parts;
  }

  /** Calls `request(options)`, and shows the outage notice for as long as it is being retried. */
  async load(request) {
    const onRetry = () => {
      this.#failing.add(request);
      element("outage").hidden = false;
    };
    try {
      return await request({ signal: this.signal, onRetry });
    } finally {
      if (this.#failing.delete(request) && !this.signal.aborted) element("outage").hidden = this.#failing.size === 0;
    }
  }

  /** Waits between two polls. A hidden tab does not poll. */
  async pause(ms) {
    do await sleep(ms, this.signal);
    while (document.hidden);
  }

  /** Calls `listener` now, and whenever the customer's intentions change. */
  follow(listener) {
    this.intentions.addEventListener("change", () => this.run(listener), { signal: this.signal });
    this.run(listener);
  }

  /** Runs work beside the view, such as a click's. Its failure replaces the view with an explanation. */
  async run(work) {
    try {
      await work();
    } catch (error) {
      if (this.signal.aborted) return;
      if (error.status === 401) askForLogin(this, "Please log in again", "The shop no longer accepts your login.");
      else if (error.status === 404 || error.status === 422) notFound(this);
      else {
        this.show("message", "Error").text.textContent = error.message;
        reportError(error);
      }
      this.end();
    }
  }
}

function notFound(visit) {
  const { heading, text } = visit.show("message", "Not found");
  setText(heading, "We could not find that");
  setText(text, "The link may be wrong, or belong to another account.");
}

function askForLogin(visit, title, reason) {
  const { heading, text, logIn, home } = visit.show("message", title);
  const { offered } = visit.login;
  setText(heading, offered ? title : "Ordering is not available");
  setText(text, offered ? reason : "This shop has no working login. You can still browse the events.");
  logIn.hidden = !offered;
  home.hidden = offered;
  logIn.onclick = () => beginLogin(visit.login);
}

function beginLogin(login) {
  login.begin().catch(loginFailed);
}

function loginFailed(error) {
  say(element("login-error"), `You are not logged in. ${error.message}`);
  return null;
}

function showAccount({ login, session }) {
  say(element("customer"), session?.name ?? "");
  element("log-in").hidden = !login.offered || Boolean(session);
  element("log-out").hidden = !login.offered || !session;
  element("log-in").onclick = () => beginLogin(login);
  element("log-out").onclick = () => {
    login.logOut();
    location.replace(location.pathname);
  };
}

// In development everybody expects it. The request is retried for as long as the payment service is down.
async function warnOfSimulatedPayments({ settings, api }) {
  if (settings.environment !== "development") element("simulated").hidden = !(await api.paymentMode()).simulated;
}

function open(shop, options) {
  const visit = new Visit(shop, options);
  const route = ROUTES.find(({ pattern }) => pattern.test(location.hash));
  for (const link of document.querySelectorAll("nav a")) {
    link.ariaCurrent = link.dataset.section === route?.section ? "true" : null;
  }
  shop.showNotices();
  visit.run(() => {
    if (!route) return notFound(visit);
    if (!route.anonymous && !shop.session) return askForLogin(visit, "Please log in", "Your tickets belong to your account.");
    element("view").replaceChildren(copy("loading").root);
    return route.view(visit, ...route.pattern.exec(location.hash).slice(1));
  });
  return visit;
}

async function start() {
  const settings = await (await fetch(new URL("settings.json", import.meta.url))).json();
  const login = new Login(settings);
  const session = await login.session().catch(loginFailed);
  const api = new Api(session);
  const intentions = new Intentions();
  await intentions.start(api, session?.customer ?? "");
  const shop = { settings, login, session, api, intentions };
  shop.showNotices = () => showNotices(element("intentions"), intentions);
  shop.reopen = (options) => {
    visit.end();
    visit = open(shop, options);
  };
  intentions.addEventListener("change", shop.showNotices);
  showAccount(shop);
  warnOfSimulatedPayments(shop).catch(reportError);
  let visit = open(shop, { moveFocus: false });
  addEventListener("hashchange", () => shop.reopen({ moveFocus: true }));
}

start().catch((error) => {
  const { root, text, home } = copy("message");
  setText(text, "The shop could not start. Check your connection, allow this site to store data, and reload the page.");
  home.hidden = true;
  element("view").replaceChildren(root);
  reportError(error);
});
