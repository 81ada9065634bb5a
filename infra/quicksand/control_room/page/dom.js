// DOM helpers. Elements are built from text and attributes, never from HTML, so untrusted text cannot inject markup.
const SVG = "http://www.w3.org/2000/svg";
const REFUSAL_MS = 8000;

export const $ = (id) => document.getElementById(id);

export function make(tag, attributes = {}, ...children) {
  return filled(document.createElement(tag), attributes, children);
}

export function draw(tag, attributes = {}, ...children) {
  return filled(document.createElementNS(SVG, tag), attributes, children);
}

function filled(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") element.addEventListener(name, value);
    else if (value === true) element.setAttribute(name, "");
    else if (value !== false && value !== "" && value != null) element.setAttribute(name, value);
  }
  element.append(...children.filter((child) => child != null && child !== false && child !== ""));
  return element;
}

// A listener, because an `onclick` that returns false would cancel the clicks on links and choices inside.
export function closeByClickBeside(dialog) {
  dialog.addEventListener("click", ({ target }) => target === dialog && dialog.close());
}

export const closer = (dialog) => make("button", { type: "button", class: "button close", click: () => dialog.close() }, "Close");

// Renders the value into the element only if it has changed, so that a focused element keeps the focus.
export function show(element, value, render) {
  const key = JSON.stringify([value]);
  if (element.shownKey === key) return;
  element.shownKey = key;
  element.replaceChildren(...[render(value)].flat().filter(Boolean));
}

// Shows why a click was rejected, in view. The reason is soon outdated, so it is removed again.
export function refuse(element, why) {
  element.textContent = why;
  if (why) element.scrollIntoView({ block: "nearest" });
  clearTimeout(element.timer);
  element.timer = setTimeout(() => element.replaceChildren(), REFUSAL_MS);
}

export const count = (number) => number.toLocaleString("en");
export const rate = (number, unit) => `${number.toFixed(number < 10 && number >= 0.05 ? 1 : 0)} ${unit}`;
export const clock = (seconds) => new Date(1000 * seconds).toLocaleTimeString("en-GB");

// Returns the marks of an axis from 0 to at least `most`, in `steps` equal, round steps.
export function ticks(most, steps) {
  const unit = 10 ** Math.floor(Math.log10(most / steps));
  const step = unit * [1, 2, 2.5, 5, 10].find((factor) => unit * factor * steps >= most * (1 - 1e-9));
  return Array.from({ length: steps + 1 }, (_, place) => place * step);
}

// Sends a request to the control room. A rejection throws an error with its reason.
export async function ask(method, path, body) {
  const options = body ? { headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) } : {};
  const answer = await fetch(path, { method, ...options });
  const said = answer.headers.get("Content-Type")?.includes("json") ? await answer.json() : null;
  if (!answer.ok) throw new Error(said?.detail ?? `the control room responded ${answer.status}`);
  return said;
}
