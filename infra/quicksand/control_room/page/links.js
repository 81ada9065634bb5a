// Links to the manual and the code, which the control room serves itself, and to the stack's other servers.
import { $, ask, make, show } from "./dom.js";
import { capital, project, system } from "./system.js";

const SERVERS = { // by the names of their ports
  "rabbitmq-management": "RabbitMQ",
  prometheus: "Prometheus",
  loadtest: "Locust",
};
const OPTIONAL = ["grafana", "loadtest"]; // they have a port even where their profile is off

let ports = null;
let running = [];

const link = (href, words) => make("a", { href, target: "_blank" }, words); // a new tab, because leaving the page undoes its fault
const runs = (name) => ports?.[name] && (running.includes(name) || !OPTIONAL.includes(name));
const server = (name, path, words) => runs(name) && link(`http://${location.hostname}:${ports[name]}${path}`, words);

export const anchor = (heading) => heading.toLowerCase().replace(/[^\w -]/g, "").replaceAll(" ", "-");
export const file = (path, words) => link(`/room/read/${path}`, words);
export const runbook = (alert) => file(`docs/runbooks/${alert.split(" ")[0]}.md`, alert.split(" ")[0]);
export const links = (...all) => make("p", { class: "links" }, ...all.filter(Boolean));

// Links to Grafana while it runs, else to the control room's own dashboards.
export function grafana(board, panel, words) {
  const path = `/d/${board}${panel ? `?viewPanel=${panel}` : ""}`;
  return server("grafana", path, words) || link(system.dashboards + path, words);
}

export async function learnLinks() {
  ports ??= await ask("GET", "/front/addresses").catch(() => null);
}

export function showLinks(state) {
  running = state.running;
  const simulators = Object.keys(system.simulators).sort().map((name) => [name, project.parts?.[name]?.link ?? capital(name)]);
  show($("links"), [ports, running, simulators], () => [...Object.entries(project.links ?? {}).map(([words, href]) => link(href, words)),
    grafana("overview", null, "Dashboards"), link("/docs", "API"),
    ...[...simulators, ...Object.entries(SERVERS)].map(([name, words]) => server(name, "/", words)),
    file("docs/how-to/control-room.md", "About this page")]);
}
