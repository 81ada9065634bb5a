// Who orders: one customer, or some each second. Everybody who looks at the page sees the same choice.
import { $, ask } from "./dom.js";

const rates = [...document.querySelectorAll("[data-rate]")];
const cards = [...document.querySelectorAll("[name=card]")];
let perSecond = 0;
let theirs = null; // the card of the visitors who come now

const card = () => cards.find((each) => each.checked).value;

async function wish(method, path, more = {}) {
  try {
    await ask(method, path, { card: card(), ...more });
    $("refusal").textContent = "";
  } catch (error) {
    $("refusal").textContent = `Refused: ${error.message}.`;
  }
}

$("one").onclick = () => wish("POST", "/room/orders");
for (const button of rates) {
  button.onclick = () => {
    const rate = Number(button.dataset.rate);
    wish("PUT", "/room/visitors", { per_second: perSecond === rate ? 0 : rate });
  };
}
for (const choice of cards) {
  choice.onchange = () => perSecond && wish("PUT", "/room/visitors", { per_second: perSecond });
}

export function showOrdering({ visitors }) {
  perSecond = visitors.per_second;
  for (const button of rates) button.setAttribute("aria-pressed", Number(button.dataset.rate) === perSecond);
  if (perSecond && visitors.card !== theirs) for (const choice of cards) choice.checked = choice.value === visitors.card;
  theirs = perSecond ? visitors.card : null;
}
