// The customer's orders, newest first.
import { copy, paint, say, setText } from "../dom.js";
import { moment, money, status } from "../format.js";
import { showItems } from "./items.js";
import { showPages } from "./pages.js";

const POLL_MS = 2_000;

export function orders(visit) {
  const countDone = () => [...visit.intentions.all.values()].filter(({ state }) => state === "done").length;
  const before = countDone();
  visit.follow(() => countDone() > before && visit.reopen({ moveFocus: false }));
  const read = (cursor, options) => visit.api.orders(cursor, options);
  return showPages(visit, visit.show("orders", "My orders"), read, (page) => page.orders.map((one) => row(visit, one)));
}

function row(visit, order) {
  const parts = copy("order-row");
  paint(parts.poster, order.items[0].sku);
  showItems(visit, parts.link, order.items);
  parts.link.href = `#/orders/${order.id}`;
  setText(parts.date, moment(order.created_at));
  setText(parts.total, money(order.total_cents, order.currency));
  visit.run(() => watchStatus(visit, order, parts.status));
  return parts.root;
}

async function watchStatus(visit, order, badge) {
  say(badge, ...status(order));
  while (order.status === "pending") {
    await visit.pause(POLL_MS);
    order = await visit.load((options) => visit.api.order(order.id, options));
    say(badge, ...status(order));
  }
}
