// The order form. Once the customer has paid, its address has that purchase's key, and never leads to an empty form.
import { ApiError, sleep } from "../api.js";
import { paint, say, setText } from "../dom.js";
import { availability, money } from "../format.js";
import { newPurchase } from "../intentions.js";

const STOCK_POLL_MS = 3_000;
const DOUBLE_CLICK_MS = 1_000;
const PLACING = "Placing your order…";
const ORDERED_ELSEWHERE =
  "Since you opened this page, you have sent another order for this event. " +
  "We have not placed a second order. If you want one, pay again.";

export async function checkout(visit, sku, key) {
  const { api, intentions } = visit;
  await intentions.sync(); // another tab's message may not have arrived yet
  // The history entry knows which purchases came before this form, because a browser may reload a tab in the background.
  const notePurchases = () => history.replaceState({ known: intentions.purchases(sku).map((one) => one.key) }, "");
  if (!history.state?.known) notePurchases();
  if (history.state.purchase) await intentions.buy(history.state.purchase, history.state.known);
  // An unfinished purchase takes the form over, so the customer cannot begin a second one by mistake.
  key ??= intentions.purchases(sku).findLast(({ state, seen }) => state !== "done" && !seen)?.key;
  // The stored product lets the form come back after a reload while the shop is down.
  let product = intentions.all.get(key)?.product ?? (await visit.load((options) => api.product(sku, options)));
  let shown; // the purchase's state that the form shows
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
    say(progress, state === "sending" ? PLACING : "");
    say(error, notice);
    if (state === "unknown") parts.retry.focus();
  }

  // Shows a recorded purchase in the form, and makes it the one that the form follows.
  function hold(purchase) {
    ({ key, product } = purchase);
    shown = null;
    history.replaceState(history.state, "", `#/checkout/${sku}/${key}`);
    visit.showNotices();
    quantity.value = purchase.body.items[0].quantity;
    email.value = purchase.body.email;
    card.value = purchase.body.payment_token;
    showTotal();
  }

  function follow() {
    if (!key || !location.hash.endsWith(key)) return; // the address changes a moment before the visit ends
    const [purchase, failure] = [intentions.all.get(key), intentions.attempts.get(key)];
    if (!purchase) return location.replace("#/orders"); // it is too old, or of another browser
    if (purchase.state === "done") return location.replace(`#/orders/${purchase.order.id}`); // Back skips the form
    if (failure?.status === 401) throw failure;
    if (purchase.state !== shown) {
      shown = purchase.state;
      if (shown === "rejected") return reject(new ApiError(purchase.error.status, purchase.error.problem));
      enter(shown);
    }
    if (shown !== "sending" || !failure) return;
    const isFirst = progress.textContent === PLACING;
    say(progress, `${cause(failure)} We keep trying, and you will be charged only once.`);
    if (isFirst) progress.scrollIntoView({ block: "nearest" });
  }

  function reject(failure) {
    if (failure.problem.reason === "withdrawn") return showWithdrawn(visit, product);
    if (failure.problem.reason === "price_changed") return reprice(failure.problem);
    enter("editing", rejection(failure));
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
    const purchase = newPurchase(body, product);
    history.replaceState({ ...history.state, purchase }, ""); // a reload may come before the record is written
    enter("sending");
    visit.run(async () => {
      await intentions.buy(purchase, history.state.known);
      if (history.state?.purchase?.key !== purchase.key) return; // the customer has left meanwhile
      notePurchases();
      if (!intentions.all.has(purchase.key)) return askAgain(ORDERED_ELSEWHERE);
      hold(purchase);
      return follow();
    });
  };
  parts.retry.onclick = () => visit.run(() => intentions.retry(key));
  parts.discard.onclick = () => {
    intentions.dismiss({ key, state: "unknown" });
    location.replace("#/orders");
  };

  if (intentions.all.has(key)) hold(intentions.all.get(key));
  visit.follow(follow);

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
