// The catalogue, with live stock for the events that are on the screen.
import { copy, paint, say, setText } from "../dom.js";
import { availability, money } from "../format.js";
import { showPages } from "./pages.js";

const STOCK_POLL_MS = 3_000;

export function events(visit) {
  const read = (cursor, options) => visit.api.products(cursor, options);
  return showPages(visit, visit.show("events", "Events"), read, (page) => page.products.map((one) => card(visit, one)));
}

function card(visit, { sku, name, price_cents, currency }) {
  const parts = copy("event");
  paint(parts.poster, sku);
  setText(parts.name, name);
  setText(parts.price, money(price_cents, currency));
  setText(parts.buyWhat, ` for ${name}`);
  parts.buy.href = `#/checkout/${sku}`;
  visit.run(() => watchStock(visit, sku, parts));
  return parts.root;
}

// Stock is read from the primary database each time, so a card that is scrolled away does not ask.
async function watchStock(visit, sku, { root, stock, buy }) {
  for (;;) {
    const found = await visit.load((options) => visit.api.stock(sku, withStaleNotice(options, stock)));
    say(stock, ...availability(found));
    buy.classList.toggle("secondary", found.available === 0);
    do await visit.pause(STOCK_POLL_MS);
    while (!onScreen(root));
  }
}

function withStaleNotice({ signal, onRetry }, stock) {
  return {
    signal,
    onRetry() {
      onRetry();
      say(stock, "Availability unknown", "quiet");
    },
  };
}

function onScreen(element) {
  const { top, bottom } = element.getBoundingClientRect();
  return bottom > 0 && top < innerHeight;
}
