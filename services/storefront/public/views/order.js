// One order as it changes: its payment, the bank's confirmation, its emails, and cancelling it.
import { fill, paint, say, setText } from "../dom.js";
import { moment, money, status } from "../format.js";
import { showItems } from "./items.js";

const FIRST_POLL_MS = 300;
const SLOWEST_POLL_MS = 4_000;
const SLOW_PAYMENT_MS = 5_000;

// An order does not know what became of its money. The steps say that, from the payment.
const CANCELLED = {
  customer_request: ["Your order is cancelled", "You asked us to cancel it."],
  staff_request: ["We have cancelled your order", "Its tickets are no longer valid."],
  payment_declined: ["Your payment was declined", "You were not charged. Please try another card."],
  payment_rejected: ["We could not process your payment", "You were not charged, and your bank has not declined anything."],
  refunded: ["Your order is cancelled", "We cancelled it when we refunded its payment."],
  charged_back: ["Your order is cancelled", "Your bank has reversed its payment."],
  provider_unavailable: ["We could not reach our payment provider", "Your order is cancelled. Please try again later."],
  expired: ["Your order has expired", "It was not paid in time."],
};
const UNREAD = { undefined: ["Checking…", "wait"], null: ["Not available now", "quiet"] };
const NOT_DECLINED = { expired: ["No card was tried", "quiet"], rejected: ["Not processed", "bad"] };
// Without an address: staff may have sent an email to a corrected one, which the API does not show.
const DELIVERY = { waiting: ["Not sent yet", "wait"], sent: ["Sent", "good"], failed: ["Could not be delivered", "bad"] };
const EMAILS = {
  order_confirmed: "Confirmation email",
  order_cancelled: "Cancellation email",
  payment_refunded: "Refund email",
  part_refunded: "Email about the partial refund",
  refund_owed: "Email about the failed refund",
  refund_settled: "Email about the repayment",
};

export async function order(visit, id) {
  const { api } = visit;
  // Its `payments` and `notifications` are undefined until they are read, and null while their service is down.
  const known = { order: await visit.load((options) => api.order(id, options)) };
  const parts = visit.show("order", "Your order");
  const openedAt = Date.now();
  let pollMs = FIRST_POLL_MS;

  function update(found) {
    const before = JSON.stringify(known);
    // A response can be overtaken by a cancellation.
    Object.assign(known, found, known.order.status === "cancelled" && { order: known.order });
    pollMs = JSON.stringify(known) === before ? Math.min(SLOWEST_POLL_MS, pollMs * 1.5) : FIRST_POLL_MS;
    render(parts, known, Date.now() - openedAt > SLOW_PAYMENT_MS);
  }

  showTicket(visit, parts, known.order);
  offerCancellation(visit, parts, known.order.id, (order) => update({ order: { ...known.order, ...order } }));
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

function offerCancellation(visit, { cancel, dialog, heading, error }, id, onCancelled) {
  cancel.onclick = () => {
    if (cancel.ariaDisabled === "true") return;
    dialog.returnValue = "";
    dialog.showModal();
  };
  dialog.onclose = () => {
    if (dialog.returnValue === "cancel") visit.run(() => visit.intentions.cancel(id));
  };
  visit.follow(() => {
    const { state, order, error: rejection } = visit.intentions.all.get(id) ?? {};
    if (state === "done" && cancel.ariaDisabled === "true") {
      onCancelled(order);
      heading.focus();
    }
    cancel.ariaDisabled = String(state === "sending");
    setText(cancel, state === "sending" ? "Cancelling…" : "Cancel order");
    say(error, state === "rejected" ? `We could not cancel your order: ${rejection.problem.detail ?? rejection.status}.` : "");
  });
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

  fill(parts.steps, "step", steps(known), (step, [name, state, tone]) => {
    step.dataset.tone = tone;
    setText(step.firstElementChild, name);
    setText(step.lastElementChild, state);
  });
}

function headline({ status, action, reason, expires_at }, slow) {
  if (status === "confirmed") return ["Your tickets are booked", "Thank you for your order. Enjoy the show!"];
  if (status === "cancelled") return CANCELLED[reason] ?? ["Your order is cancelled", ""];
  const held = `Your tickets are reserved until ${new Date(expires_at).toLocaleTimeString([], { timeStyle: "short" })}.`;
  if (action) return ["Your bank asks you to confirm", `${held} This page updates when you have confirmed the payment.`];
  const advice = slow ? "This takes longer than usual. Please do not order again: we will email you the result." : "";
  return ["We are processing your payment", `${held} ${advice}`.trim()];
}

/** Each as [name, state, tone]. */
function steps({ order, payments, notifications }) {
  return [
    ["Order", `Received for ${order.email}`, "good"],
    ["Payment", ...payment(order, payments)],
    ...(payments?.flatMap((one) => refunds(order, one)) ?? []),
    ...emails(order, notifications),
  ];
}

function payment(order, payments) {
  if (order.status === "pending") return [order.action ? "Waiting for your confirmation" : "In progress", "wait"];
  if (order.status === "confirmed") return [payments === null ? "Paid. Refunds, if any, are not available now" : "Paid", "good"];
  if (!payments) return UNREAD[payments];
  const [found] = payments;
  if (!found) return ["None is recorded", "quiet"];
  if (found.status === "declined") return NOT_DECLINED[found.reason] ?? ["Declined", "bad"];
  if (found.status === "voided") return ["Cancelled at no cost", "good"];
  return ["pending", "voiding"].includes(found.status) ? ["Being cancelled", "wait"] : ["Paid", "good"];
}

// One step for each way in which money has gone back, and one for what has not.
function refunds(order, { status, amount_cents, currency, external_cents, charged_back_cents, repaid_cents, owed_cents }) {
  const rest = amount_cents - charged_back_cents - repaid_cents;
  const ways = [
    [status === "refunded" ? rest : external_cents, "Refunded to your card", "good"],
    [charged_back_cents, "Reversed by your bank", "good"],
    // After a chargeback, `repaid_cents` may be no more than a difference in exchange rates.
    [charged_back_cents ? 0 : repaid_cents, "Repaid directly, not to your card", "good"],
    [owed_cents, "Failed, so we still owe you this", "bad"],
    [status === "refunding" && rest - external_cents - owed_cents, "Pending", "wait"],
    [status === "captured" && order.status === "cancelled" && rest - external_cents - owed_cents, "Not started yet", "wait"],
  ];
  return ways.filter(([cents]) => cents > 0).map(([cents, ...state]) => [`Refund of ${money(cents, currency)}`, ...state]);
}

function emails(order, notifications) {
  if (order.status === "pending") return [["Email", "Follows the payment", "quiet"]];
  if (!notifications) return [["Emails", ...UNREAD[notifications]]];
  return Object.entries(EMAILS).flatMap(([kind, name]) => {
    const states = notifications.filter((one) => one.kind === kind).map(({ status }) => status);
    if (!states.length && kind === `order_${order.status}`) states.push("waiting");
    return states.map((state) => [name, ...DELIVERY[state]]);
  });
}

// The API has an email's status, not its text. In development the simulated mail server has that.
async function linkInbox(link, email) {
  const ports = await fetch("/front/addresses").then((response) => response.json()).catch(() => ({}));
  if (!ports.mailsink) return;
  link.href = `http://${location.hostname}:${ports.mailsink}/?${new URLSearchParams({ to: email })}`;
  link.hidden = false;
}
