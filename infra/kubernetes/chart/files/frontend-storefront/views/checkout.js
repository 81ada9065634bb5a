// The order form. An unfinished order takes it over, so the customer cannot begin a second one by mistake.
import { ApiError, sleep } from "../api.js";
import { paint, say, setText } from "../dom.js";
import { availability, money } from "../format.js";

const STOCK_POLL_MS = 3_000;
const DOUBLE_CLICK_MS = 1_000;
const ORDERED_ELSEWHERE =
  "You have ordered tickets for this event since you opened this page: see My orders. " +
  "We have not placed a second order. If you want one, pay again.";

export async function checkout(visit, sku) {
  const { api } = visit;
  const unfinished = api.unfinishedOrder;
  if (unfinished && unfinished.context.sku !== sku) return location.replace(`#/checkout/${unfinished.context.sku}`);
  // The history entry knows which orders came before this form, because a browser may reload a tab in the background.
  const noteLatestOrder = () => history.replaceState({ latestOrder: api.latestOrder(sku) }, "");
  if (!history.state) noteLatestOrder();
  // The stored product lets the form come back after a reload while the shop is down.
  let product = unfinished?.context ?? (await visit.load((options) => api.product(sku, options)));
  if (product.withdrawn) return showWithdrawn(visit, product);
  const parts = visit.show("checkout", "Checkout");
  const { form, fields, pay, progress, error, unknown } = parts;
  const { quantity, email, card } = form.elements;

  function showTotal() {
    const total = money(product.price_cents * quantity.value, product.currency);
    setText(parts.count, `${quantity.value} × ${money(product.price_cents, product.currency)}`);
    setText(parts.total, total);
    setText(pay, `Pay ${total}`);
  }

  // States: editing, sending, asking, unknown. The button is never `disabled`, which would drop the keyboard's focus.
  function enter(state, notice = "") {
    form.dataset.state = state;
    fields.disabled = state !== "editing";
    pay.ariaDisabled = String(state !== "editing");
    pay.hidden = state === "unknown";
    unknown.hidden = state !== "unknown";
    say(progress, state === "sending" ? "Placing your order…" : "");
    say(error, notice);
    if (state === "unknown") unknown.scrollIntoView({ block: "nearest" });
  }

  // Shows a stored order in the form, and makes it the one that the buttons act on.
  function hold(order) {
    product = order.context;
    quantity.value = order.body.items[0].quantity;
    email.value = order.body.email;
    card.value = order.body.payment_token;
    showTotal();
    parts.retry.onclick = () => visit.run(() => send(order));
    parts.discard.onclick = () => {
      api.forgetOrder(order);
      location.replace("#/orders");
    };
  }

  async function send(order) {
    hold(order);
    enter("sending");
    let retries = 0;
    const onRetry = (failure) => {
      say(progress, `${cause(failure)} We keep trying, and you will be charged only once.`);
      if (++retries === 1) progress.scrollIntoView({ block: "nearest" });
    };
    try {
      const { id } = await api.sendOrder(order, { signal: visit.signal, onRetry });
      location.replace(`#/orders/${id}`); // Back does not return to the form
    } catch (failure) {
      if (!(failure instanceof ApiError) || failure.status === 401) throw failure;
      if (!failure.retryable) noteLatestOrder();
      if (failure.problem.reason === "withdrawn") return showWithdrawn(visit, product);
      if (failure.problem.reason === "price_changed") return reprice(failure.problem);
      enter(failure.retryable ? "unknown" : "editing");
      if (failure.retryable) parts.retry.focus();
      else say(error, rejection(failure));
    }
  }

  // The price comes from the rejection, because a cache may still have the old one.
  function reprice({ total_cents, currency }) {
    const [before, now] = [parts.total.textContent, money(total_cents, currency)];
    const notice = `The price has changed: your total is now ${now}, not ${before}. You were not charged.`;
    product = { ...product, price_cents: total_cents / quantity.value, currency };
    showTotal();
    return askAgain(notice);
  }

  // Neither a held Enter key nor the second half of a double click may answer the notice.
  async function askAgain(notice) {
    enter("asking", notice);
    error.focus();
    await sleep(DOUBLE_CLICK_MS, visit.signal);
    enter("editing", notice);
  }

  paint(parts.poster, sku);
  setText(parts.name, product.name);
  email.value = visit.session.email;
  quantity.onchange = showTotal;
  showTotal();
  enter("editing");

  form.onsubmit = (event) => {
    event.preventDefault();
    if (form.dataset.state !== "editing") return;
    const body = {
      items: [{ sku, quantity: Number(quantity.value) }],
      payment_token: card.value,
      email: email.value,
      expected: { total_cents: product.price_cents * quantity.value, currency: product.currency },
    };
    visit.run(() => {
      if (!api.unfinishedOrder && api.latestOrder(sku) !== history.state?.latestOrder) {
        noteLatestOrder();
        return askAgain(ORDERED_ELSEWHERE);
      }
      const order = api.prepareOrder(body, product); // or the one that another tab has begun
      return order.context.sku === sku ? send(order) : location.replace(`#/checkout/${order.context.sku}`);
    });
  };

  if (unfinished && api.mayResume(unfinished)) {
    visit.run(() => send(unfinished));
  } else if (unfinished) {
    hold(unfinished);
    enter("unknown");
  }

  for (;;) {
    say(parts.stock, ...availability(await visit.load((options) => api.stock(sku, options))));
    await visit.pause(STOCK_POLL_MS);
  }
}

function showWithdrawn(visit, { name }) {
  const { heading, text } = visit.show("message", "No longer on sale");
  setText(heading, "This event is no longer on sale");
  setText(text, `We have stopped selling tickets for ${name}. No new order was placed.`);
  heading.focus();
  visit.end();
}

function cause({ status }) {
  return status === 429 || status === 503 ? "The shop cannot take your order yet." : "We have no response yet.";
}

function rejection({ status, problem, message }) {
  if (problem.reason === "quota_exceeded") {
    const advice = problem.unpaid_units ? "finish or cancel your unpaid orders, or choose fewer" : "choose fewer";
    return `You can reserve at most ${problem.max_unpaid_units} at a time. Please ${advice} tickets.`;
  }
  if (status === 409) return "There are not enough tickets left. You were not charged.";
  const email = problem.errors?.find(({ field }) => field === "email");
  return email ? `Please check your email address: ${email.message}.` : `We could not place your order: ${message}.`;
}
