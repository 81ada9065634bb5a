// Amounts, dates and states as a customer reads them.

// The API counts in the minor units of ISO 4217. Intl's default decimals differ for some currencies, such as HUF.
const DECIMALS = {
  0: "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF",
  3: "BHD IQD JOD KWD LYD OMR TND",
  4: "CLF UYW",
};
const FEW = 20;

export function money(units, currency) {
  const decimals = Number(Object.keys(DECIMALS).find((count) => DECIMALS[count].includes(currency)) ?? 2);
  const digits = { minimumFractionDigits: decimals, maximumFractionDigits: decimals };
  return (units / 10 ** decimals).toLocaleString(undefined, { style: "currency", currency, ...digits });
}

export function moment(iso) {
  return new Date(iso).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" });
}

/** [text, tone] for a product's stock. */
export function availability({ available }) {
  if (available === 0) return ["Sold out", "bad"];
  return available <= FEW ? [`Only ${available} left`, "wait"] : [`${available.toLocaleString()} available`, "good"];
}

/** [text, tone] for an order. */
export function status(order) {
  if (order.status === "confirmed") return ["Confirmed", "good"];
  if (order.status === "pending") return [order.action ? "Confirm with your bank" : "Payment pending", "wait"];
  if (["customer_request", "staff_request", "refunded", "charged_back"].includes(order.reason)) return ["Cancelled", "quiet"];
  return [order.reason === "expired" ? "Expired" : "Payment failed", "bad"];
}
