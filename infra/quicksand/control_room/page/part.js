// The details of one part of the map: its purpose, and the faults that can be injected into it.
import { because, offer, play } from "./breaking.js";
import { $, closeByClickBeside, closer, make, show } from "./dom.js";
import { file, grafana, links } from "./links.js";
import { capital, project, system } from "./system.js";

const node = { does: "A Postgres node. The synchronous standby has every commit of the primary, and is promoted if that fails.", board: "data", page: "docs/concepts/postgres.md" };
const SERVERS = {
  edge: { title: "The edge", does: "The reverse proxy and load balancer. It routes each request to a ready instance, and also serves this page.", board: "overview", page: "docs/reference/http-api.md" },
  broker: { title: "RabbitMQ", does: "The message broker. It keeps each event in its subscribers' queues until they have handled it.", board: "messaging", page: "docs/concepts/messaging.md" },
  redis: { title: "Redis", does: "The cache, and the counters of the rate limits. No data is lost if it fails.", board: "data", page: "docs/concepts/consistency.md#redis-cache" },
};

function aboutService(name, { external, paths, simulators }) {
  const types = (end) => [...new Set(Object.entries(system.lanes).flatMap(([lane, all]) => (lane.split(">")[end] === name ? all : [])))];
  const facts = Object.entries({ Serves: paths, Consumes: types(1), Publishes: types(0), Calls: simulators });
  const does = facts.filter(([, all]) => all.length).map(([verb, all]) => `${verb} ${all.join(", ")}.`).join(" ");
  return external ? { does: `Runs outside the stack. ${does}`, board: "messaging", page: "docs/reference/external-services.md" }
    : { does, board: "services", code: `services/${name}/${name}/handlers.py`, page: "docs/concepts/architecture.md" };
}

// Returns a part's title, description, dashboard, code, and page of the manual.
function about(name) {
  const known = name in system.services ? aboutService(name, system.services[name])
    : name in system.simulators ? { does: capital(`${system.simulators[name]}.`), board: "resilience", page: "docs/how-to/drills.md#manual-fault-injection" }
    : SERVERS[name] ?? node;
  return { title: name, ...known, ...project.parts?.[name] };
}

const dialog = $("part");
const body = make("div");
const refusal = make("p", { class: "refusal", role: "alert" });
dialog.append(closer(dialog), body, refusal);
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
  const button = make("button", { type: "button", class: "button harm", "data-drill": name, disabled: Boolean(cannot), click: () => start(name) },
    action[0].toUpperCase() + action.slice(1));
  return make("li", {}, button, make("span", { class: cannot && "soft" }, cannot ? because(cannot) : seen));
}

function which(instances) {
  const option = (one, words) => make("label", {}, make("input", {
    type: "radio", name: "instances", value: one ? "one" : "all", checked: one === onlyOne,
    change: () => { onlyOne = one; showPart(...latest); body.querySelector(":checked").focus(); },
  }), words);
  return make("div", { class: "choice" }, option(false, `All ${instances} instances`), option(true, "One instance"));
}

function render([name, role, instances, one], offers) {
  const { title, does, board, code, page } = about(name);
  const own = (offers?.drills ?? []).filter(({ parts }) => parts.includes(name) || parts.includes(role));
  const harms = own.filter((each) => each.action && each.one === one);
  const drills = own.filter(({ action, cannot }) => !action && !cannot);
  return [
    make("h2", { id: "part-title" }, title), make("p", { class: "soft" }, does),
    links(code && file(code, "Code"), file(page, "Manual"), grafana(board, null, "Dashboard")),
    instances > 1 && which(instances),
    make("ul", { class: "harms" }, ...harms.map(harm)),
    harms.some(({ cannot }) => cannot) && links(file("docs/how-to/control-room.md#available-faults", "Available faults")),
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
  show(body, [chosen, role, services[chosen]?.length ?? 1, onlyOne, offers?.drills.length, offers?.final], (value) => render(value, offers));
}
