// The shop's texts, options and captions for the control room's page: see docs/how-to/control-room.md#extensions
import { count, rate } from "/room/page/dom.js";
import { NARROW, WIDE } from "./layouts.js";

export { list } from "./orders.js";

export const words = {
  title: "Quicksand",
  tagline: "a ticket shop, built to be broken",
  one: "Place an order",
  since: "seconds after placing",
  none: "No orders yet.",
  dot: ["order", "orders"],
};

export const options = {
  card: { legend: "Test card", values: ["pays", "declined", "slow", "answer lost"], labels: { pays: "Valid", declined: "Declined", slow: "Slow", "answer lost": "Lost response" } },
};

export const drills = [ // from each row, the first drill that this stack supports is offered
  ["payment-gone", "payment-frozen"],
  ["payment-killed"],
  ["broker-gone", "broker-closed"],
  ["primary-lost", "primary-switched"],
  ["provider-down"],
];

export const parts = {
  order: { does: "Takes orders, reserves their tickets, and confirms or cancels them." },
  payment: { does: "Charges each order's card once, and refunds it." },
  notification: { does: "Emails each customer the outcome of the order." },
  provider: {
    called: "card provider", title: "The card provider", link: "Card provider", code: "services/provider/provider/charges.py",
    does: "Simulates a payment provider, with its own ledger.",
  },
  mailsink: {
    called: "mail server", title: "The mail server", link: "Emails",
    does: "Simulates the customers' mail servers, and keeps every email.",
  },
};

export const layouts = { wide: WIDE, narrow: NARROW };

export const links = { Storefront: "/shop" };

export function captions({ flow: { lanes, started, pending, todo: { charge = 0, void: voids = 0, mail = 0 } }, figures }) {
  const ms = (name) => (figures[name] ? `${Math.round(1000 * figures[name])} ms/call` : "up");
  return {
    order: { work: rate(started.rate, "orders/s"), todo: [pending, `${count(pending)} pending`] },
    payment: { work: rate(lanes["payment>order"]?.rate ?? 0, "charges/s"), todo: voids > charge ? [voids, `${count(voids)} to void`] : [charge, `${count(charge)} to charge`] },
    notification: { work: rate(lanes["notification>order"]?.rate ?? 0, "emails/s"), todo: [mail, `${count(mail)} to send`] },
    provider: { work: ms("charge_seconds") },
    mailsink: { work: ms("mail_seconds") },
  };
}

// The counts come from one snapshot, so that they add up.
export function totals({ counts: { confirmed = 0, cancelled = 0, pending = 0 } }) {
  return [[confirmed + cancelled + pending, "accepted"], [confirmed, "confirmed", "is"], [cancelled, "cancelled", "plus"],
    [pending, "pending", pending > 5 ? "plus moving" : "plus"]];
}

export function story({ charge, mails }) {
  const amount = charge?.amount_cents ? `: ${(charge.amount_cents / 100).toFixed(2)} ${charge.currency}` : "";
  return {
    "Charge at the provider": [charge ? `${charge.status.replaceAll("_", " ")}${amount}` : "none, or no response"],
    Emails: mails.length ? mails.map(({ kind, status, reason }) => `${kind.replaceAll("_", " ")}: ${reason || status}`) : ["none yet"],
  };
}
