// A list that grows by the API's cursor pagination.

/** `read(cursor, options)` requests a page, and `render(page)` makes its elements. */
export async function showPages(visit, parts, read, render, cursor) {
  const { list, empty, more } = parts;
  more.onclick = null;
  const page = await visit.load((options) => read(cursor, options));
  const added = render(page);
  list.append(...added);
  list.ariaBusy = null;
  if (cursor) added[0]?.querySelector("a").focus();
  empty.hidden = list.childElementCount > 0;
  more.hidden = !page.cursor;
  more.onclick = () => visit.run(() => showPages(visit, parts, read, render, page.cursor));
}
