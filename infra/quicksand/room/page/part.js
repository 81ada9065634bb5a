// One part of the map: what it is for, and what can be done to it.
import { because, offer, play } from "./breaking.js";
import { $, closeByClickBeside, make, show } from "./dom.js";
import { file, grafana, links } from "./links.js";

const service = (name, does) => [name, does, "services", `services/${name}/${name}/handlers.py`, "docs/architecture.md"];
const node = (name) => [name, "One of two database nodes. One leads. The other has every commit, and takes over.", "data", null, "docs/postgres.md"];
const ABOUT = { // its name, what it does, its dashboard, its code, and its page of the manual
  edge: ["The edge", "The one way in. It sends each request to an instance that is ready. This page comes through it, too.", "overview", null, "docs/http.md"],
  order: service("order", "Takes orders, reserves their tickets, and confirms or cancels them."),
  payment: service("payment", "Charges each order's card once, and gives money back."),
  notification: service("notification", "Tells each customer by mail what became of the order."),
  broker: ["RabbitMQ", "Carries events between the services, and keeps them until they are handled.", "messaging", null, "docs/messaging.md"],
  redis: ["Redis", "Keeps what is read often, and counts each customer's requests. Nothing is lost with it.", "data", null, "docs/postgres.md#the-cache"],
  "postgres-1": node("postgres-1"),
  "postgres-2": node("postgres-2"),
  provider: ["The card provider", "Stands for the outside world, and keeps books of its own.", "resilience", "services/provider/provider/charges.py", "docs/drills.md#faults-by-hand"],
  mails: ["The mail server", "Stands for the customers' mail servers, and keeps every mail.", "resilience", null, "docs/drills.md#faults-by-hand"],
};

const dialog = $("part");
const body = make("div");
const refusal = make("p", { class: "refusal", role: "alert" });
dialog.append(body, refusal, make("button", { type: "button", class: "act", click: () => dialog.close() }, "Close"));
closeByClickBeside(dialog);

let [chosen, onlyOne, latest] = [null, false, null];

export function openPart(name) {
  [chosen, onlyOne] = [name, false];
  refusal.textContent = "";
  dialog.showModal();
  showPart(...latest);
  body.querySelector("button:enabled")?.focus();
}

const start = async (name) => (await play(name, refusal)) && dialog.close();

function harm({ name, action, seen, cannot }) {
  const button = make("button", { type: "button", class: "harm", "data-drill": name, disabled: Boolean(cannot), click: () => start(name) },
    action[0].toUpperCase() + action.slice(1));
  return make("li", {}, button, make("span", { class: cannot && "soft" }, cannot ? because(cannot) : seen));
}

function which(instances) {
  const option = (one, words) => make("label", {}, make("input", {
    type: "radio", name: "instances", value: one ? "one" : "all", checked: one === onlyOne,
    change: () => { onlyOne = one; showPart(...latest); body.querySelector(":checked").focus(); },
  }), words);
  return make("div", { class: "choice" }, option(false, `all ${instances} instances`), option(true, "one of them"));
}

function render([name, role, instances, one], offers) {
  const [title, does, board, code, page] = ABOUT[name];
  const own = (offers?.drills ?? []).filter(({ parts }) => parts.includes(name) || parts.includes(role));
  const harms = own.filter((each) => each.action && each.one === one);
  const drills = own.filter(({ action, cannot }) => !action && !cannot);
  return [
    make("h2", { id: "part-title" }, title), make("p", { class: "soft" }, does),
    links(code && file(code, "Code"), file(page, "Manual"), grafana(board, null, "Dashboard")),
    instances > 1 && which(instances),
    make("ul", { class: "harms" }, ...harms.map(harm)),
    harms.some(({ cannot }) => cannot) && links(file("docs/control-room.md#what-can-be-broken", "What can be broken, and where")),
    drills.length > 0 && make("h3", {}, "Drills"),
    make("ul", { class: "drills" }, ...drills.map((each) => offer(each, start))),
  ];
}

export function showPart(state, offers) {
  latest = [state, offers];
  if (!dialog.open) return;
  const { services, nodes } = state.seen;
  const found = nodes.find(({ name }) => name === chosen);
  const role = found && (found.leads ? "leader" : "standby");
  show(body, [chosen, role, services[chosen]?.length ?? 1, onlyOne, offers?.drills.length], (value) => render(value, offers));
}
