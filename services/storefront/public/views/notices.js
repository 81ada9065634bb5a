// A notice above every view for each intention that is unfinished, or whose outcome the customer has not seen.
import { fill, setText } from "../dom.js";

const STATES = {
  sending: ["is not finished. We keep trying while the shop is open in a tab.", "wait"],
  unauthorized: ["is not finished, and needs a new login.", "wait"],
  unknown: ["got no response, so we do not know whether it was placed.", "wait"],
  done: ["has gone through.", "good"],
  rejected: ["was not accepted.", "bad"],
};

export function showNotices(list, intentions) {
  const unseen = [...intentions.all.values()].filter(({ seen }) => !seen);
  const ended = unseen.filter(({ state }) => state === "done" || state === "rejected");
  if (!document.hidden) for (const one of ended.filter(isOnScreen)) intentions.dismiss(one);
  // The view of an order cannot load during an outage, so it may say nothing of its cancellation.
  const wanted = unseen.filter((one) => !isOnScreen(one) || (!one.product && intentions.attempts.get(one.key)));
  fill(list, "intention", wanted, (notice, { key, product, state }) => {
    const [text, tone] = STATES[state === "sending" && intentions.attempts.get(key)?.status === 401 ? "unauthorized" : state];
    notice.dataset.tone = tone;
    const href = product ? `#/checkout/${product.sku}/${key}` : `#/orders/${key}`;
    const other = location.hash.startsWith("#/orders/") && href !== location.hash ? " of another order" : "";
    setText(notice.firstElementChild, `${product ? `Your order for ${product.name}` : `Your cancellation${other}`} ${text}`);
    Object.assign(notice.lastElementChild, { href, hidden: href === location.hash });
  });
}

function isOnScreen({ key, order }) {
  return [key, order?.id].includes(location.hash.split("/").at(-1));
}
