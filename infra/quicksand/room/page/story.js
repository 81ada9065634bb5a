// One order from all sides.
import { $, closeByClickBeside, ask, make } from "./dom.js";
import { file } from "./links.js";

const dialog = $("story");
const close = make("button", { type: "button", class: "act", click: () => dialog.close() }, "Close");
closeByClickBeside(dialog);

const after = (seconds) => (seconds === null ? "not yet" : `${seconds.toFixed(2)} s`);

function event({ type, detail, after: at, handled }) {
  const who = Object.entries(handled).map(([name, when]) => `${name} ${after(when)}`).join(", ");
  return make("li", {}, make("b", {}, after(at)), make("span", {}, detail ? `${type} (${detail})` : type,
    who && make("small", {}, ` handled by ${who}`)));
}

function part(title, lines) {
  return [make("h3", {}, title), make("ul", {}, ...lines.map((line) => make("li", {}, line)))];
}

export async function tell(id) {
  dialog.replaceChildren(make("h2", { id: "story-title" }, `Order ${id.slice(-4)} `, make("small", {}, id)), close);
  dialog.showModal();
  try {
    const { events, charge, mails, calls, log, trace } = await ask("GET", `/room/orders/${id}`);
    const tried = (kinds) => calls.filter(({ kind, tries }) => kinds.includes(kind) && tries > 1).map(({ kind, tries }) => `the ${kind} took ${tries} tries`);
    close.before(make("ol", { class: "steps" }, ...events.map(event)),
      ...part("Card provider", [charge ? `${charge.status}: ${(charge.amount_cents / 100).toFixed(2)} ${charge.currency}` : "knows of no charge, or does not say",
        ...tried(["charge", "void", "refund"])]),
      ...part("Mails", [...(mails.length ? mails.map(({ kind, status, reason }) => `${kind.replaceAll("_", " ")}: ${reason || status}`) : ["none yet"]),
        ...tried(["mail"])]),
      ...part("Logged", log === null ? [`The container engine has the logs: quicksand logs --order ${id}`] : log.length ? log : ["nothing"]),
      ...(trace ? part("Trace", [file("docs/observability.md#traces", trace)]) : []));
  } catch (error) {
    close.before(make("p", {}, error.message));
  }
}
