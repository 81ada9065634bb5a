// An order's items in words. An order has only SKUs; the names come from the catalogue.
import { setText } from "../dom.js";

/** Writes the SKUs at once, and the names when they arrive. */
export function showItems(visit, element, items) {
  const write = (names) => setText(element, items.map(({ quantity }, at) => `${quantity} × ${names[at]}`).join("\n"));
  write(items.map(({ sku }) => sku));
  visit.run(async () => {
    const products = await Promise.all(items.map(({ sku }) => visit.api.product(sku, { signal: visit.signal })));
    write(products.map(({ name }) => name));
  });
}
