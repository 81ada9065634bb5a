// Views are copies of the templates in index.html. Data enters them only as text, never as markup.

/** A copy of a template: its element as `root`, and each descendant under the name in its `data-part`. */
export function copy(id) {
  const root = document.importNode(document.getElementById(id).content.firstElementChild, true);
  return { root, ...Object.fromEntries([...root.querySelectorAll("[data-part]")].map((part) => [part.dataset.part, part])) };
}

/** Gives the list one copy of a template for each item, and calls `write(element, item)`. Elements keep their focus. */
export function fill(list, id, items, write) {
  while (list.childElementCount > items.length) list.lastElementChild.remove();
  items.forEach((item, at) => write(list.children[at] ?? list.appendChild(copy(id).root), item));
}

/** Changes the text only if it differs: a screen reader announces every change in a live region. */
export function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

/** Shows an element with this text and tone (good, wait, bad, quiet). Hides it if there is no text. */
export function say(element, text, tone) {
  setText(element, text);
  element.hidden = !text;
  if (tone) element.dataset.tone = tone;
}

/** The API has no pictures, so a product's poster follows from its SKU. */
export function paint(poster, sku) {
  const hash = [...sku].reduce((sum, character) => (sum * 31 + character.codePointAt(0)) % 9973, 82);
  const hue = hash % 360;
  poster.style.setProperty("--hue", hue > 50 && hue < 190 ? hue + 150 : hue); // dark yellows and greens look muddy
  poster.dataset.motif = Math.floor(hash / 360) % 3;
}
