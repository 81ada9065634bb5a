// One order as it changes: its payment, the bank's confirmation, its emails, and cancelling it.
import { copy, paint, say, setText } from "../dom.js";
import { moment, money, status } from "../format.js";
import { showItems } from "./items.js";

const FIRST_POLL_MS = 300;
const SLOWEST_POLL_MS = 4_000;
const SLOW_PAYMENT_MS = 5_000;

const CANCELLED = {
  customer_request: ["Your order is cancelled", "Anything that you have paid goes back to your card."],
  staff_request: ["We have cancelled your order", "Anything that you have paid goes back to your card."],
  payment_declined: ["Your payment was declined", "You were not charged. Please try another card."],
  payment_rejected: ["We could not process your payment", "You were not charged, and your bank has not declined anything."],
  refunded: ["Your order is cancelled", "Its payment was refunded in full."],
  charged_back: ["Your order is cancelled", "Your bank has reversed its payment."],
  provider_unavailable: ["We could not reach your bank", "Your order is cancelled at no cost. Please try again later."],
  expired: ["Your order has expired", "It was not paid in time. Anything that was charged goes back to your card."],
};
const PAYMENT_OF_CANCELLED = {
  declined: ["Declined", "bad"],
  voided: ["Cancelled at no cost", "good"],
  refunded: ["Refunded", "good"],
  captured: ["Refund pending", "wait"],
  refunding: ["Refund pending", "wait"],
};
const EMAILS = {
  order_confirmed: "Confirmation email",
  order_cancelled: "Cancellation email",
  payment_refunded: "Refund email",
  refund_owed: "Email about the failed refund",
  refund_settled: "Email about the repayment",
};

export async function order(visit, id) {
  const { api } = visit;
  const known = { order: await visit.load((options) => api.order(id, options)), payments: [], notifications: [] };
  const parts = visit.show("order", "Your order");
  const openedAt = Date.now();
  let pollMs = FIRST_POLL_MS;

  // A part that is null did not arrive, and a response can be overtaken by a cancellation: keep what is known.
  function update(found) {
    const before = JSON.stringify(known);
    if (known.order.status !== "cancelled") known.order = found.order;
    known.payments = found.payments ?? known.payments;
    known.notifications = found.notifications ?? known.notifications;
    pollMs = JSON.stringify(known) === before ? Math.min(SLOWEST_POLL_MS, pollMs * 1.5) : FIRST_POLL_MS;
    render(parts, known, Date.now() - openedAt > SLOW_PAYMENT_MS);
  }

  showTicket(visit, parts, known.order);
  offerCancellation(visit, parts, async () => update({ order: await visit.load((options) => api.cancel(id, options)) }));
  if (visit.settings.environment === "development") linkInbox(parts.inbox, known.order.email);
  update(known);

  for (;;) {
    // The timeline asks three services, and a pending order needs only one.
    if (known.order.status === "pending") update({ order: await visit.load((options) => api.order(id, options)) });
    if (known.order.status !== "pending") update(await visit.load((options) => api.timeline(id, options)));
    await visit.pause(pollMs);
  }
}

function showTicket(visit, parts, { id, items, total_cents, currency, created_at }) {
  paint(parts.poster, items[0].sku);
  showItems(visit, parts.items, items);
  setText(parts.total, money(total_cents, currency));
  setText(parts.date, moment(created_at));
  setText(parts.id, id);
  parts.again.href = `#/checkout/${items[0].sku}`;
}

function offerCancellation(visit, { cancel, dialog, heading }, send) {
  cancel.onclick = () => {
    if (cancel.ariaDisabled === "true") return;
    dialog.returnValue = "";
    dialog.showModal();
  };
  dialog.onclose = () => {
    if (dialog.returnValue !== "cancel") return;
    cancel.ariaDisabled = "true";
    setText(cancel, "Cancelling…");
    visit.run(async () => {
      await send();
      heading.focus();
    });
  };
}

function render(parts, known, slow) {
  const { order } = known;
  const [heading, text] = headline(order, slow);
  parts.root.dataset.status = order.status;
  say(parts.status, ...status(order));
  setText(parts.heading, heading);
  setText(parts.text, text);
  const bank = /^https?:\/\//.test(order.action?.url) ? order.action.url : null;
  parts.bank.hidden = !bank;
  if (bank) parts.bank.href = bank;
  parts.cancel.hidden = order.status === "cancelled";
  parts.again.hidden = order.status !== "cancelled";

  const wanted = steps(known);
  while (parts.steps.childElementCount > wanted.length) parts.steps.lastElementChild.remove();
  wanted.forEach(([name, state, tone], at) => {
    const step = parts.steps.children[at] ?? parts.steps.appendChild(copy("step").root);
    step.dataset.tone = tone;
    setText(step.firstElementChild, name);
    setText(step.lastElementChild, state);
  });
}

function headline({ status, action, reason, expires_at }, slow) {
  if (status === "confirmed") return ["Your tickets are booked", "Thank you for your order. Enjoy the show!"];
  if (status === "cancelled") return CANCELLED[reason] ?? CANCELLED.customer_request;
  const held = `Your tickets are reserved until ${new Date(expires_at).toLocaleTimeString([], { timeStyle: "short" })}.`;
  if (action) return ["Your bank asks you to confirm", `${held} This page updates when you have confirmed the payment.`];
  const advice = slow ? "This takes longer than usual. Please do not order again: we will email you the result." : "";
  return ["We are processing your payment", `${held} ${advice}`.trim()];
}

/** Each as [name, state, tone]. */
function steps({ order, payments, notifications }) {
  const emails = Object.entries(EMAILS).flatMap(([kind, name]) => {
    const email = notifications.find((one) => one.kind === kind);
    if (email?.status === "sent") return [[name, `Sent to ${order.email}`, "good"]];
    if (email?.status === "failed") return [[name, `Could not be delivered to ${order.email}`, "bad"]];
    return email || kind === `order_${order.status}` ? [[name, `Will be sent to ${order.email}`, "wait"]] : [];
  });
  return [
    ["Order", "Received", "good"],
    ["Payment", ...payment(order, payments[0])],
    ...(emails.length ? emails : [["Email", `Will be sent to ${order.email}`, "quiet"]]),
  ];
}

function payment(order, found) {
  if (order.status === "confirmed") return ["Paid", "good"];
  if (order.status === "pending") return [order.action ? "Waiting for your confirmation" : "In progress", "wait"];
  if (order.reason === "payment_declined") return PAYMENT_OF_CANCELLED.declined;
  if (order.reason === "payment_rejected") return ["Not processed", "bad"];
  if (found?.status === "refunded" && found.charged_back_cents) return ["Reversed by your bank", "quiet"];
  if (found?.owed_cents) return [`Refund failed: we owe you ${money(found.owed_cents, found.currency)}`, "bad"];
  return PAYMENT_OF_CANCELLED[found?.status] ?? ["Being cancelled", "wait"];
}

// The API has an email's status, not its text. In development the simulated mail server has that.
async function linkInbox(link, email) {
  const ports = await fetch("/front/addresses").then((response) => response.json()).catch(() => ({}));
  if (!ports.mailsink) return;
  link.href = `http://${location.hostname}:${ports.mailsink}/?${new URLSearchParams({ to: email })}`;
  link.hidden = false;
}
