// Shows one subject's history, and reloads it while any of its steps is in flight.
import { $, ask, closeByClickBeside, closer, make } from "./dom.js";
import { file } from "./links.js";
import { capital, project, system } from "./system.js";
import { legend, waterfall } from "./waterfall.js";

const AGAIN_MS = 1500;
const dialog = $("story");
closeByClickBeside(dialog);

const part = ([title, lines]) => make("div", {}, make("h3", {}, title), make("ul", {}, ...lines.map((line) => make("li", {}, line))));

function facts(found) {
  const { id, log, trace } = found;
  const logged = log === null ? [`In the container engine: quicksand logs --${system.subject} ${id}`] : log.length ? log : ["no entries"];
  return Object.entries({ ...project.story?.(found), Log: logged, ...(trace && { Trace: [file("docs/how-to/tracing.md", trace)] }) }).map(part);
}

export async function tell(id) {
  const [chart, more, failure] = [make("div"), make("div", { class: "facts" }), make("p", { class: "refusal", role: "alert" })];
  dialog.replaceChildren(closer(dialog), make("h2", { id: "story-title" }, `${capital(system.subject)} ${id.slice(-4)} `, make("small", {}, id)),
    failure, chart, legend(), more);
  dialog.showModal();
  let pending = true;
  while (pending && dialog.open && chart.isConnected) {
    try {
      const found = await ask("GET", `/room/subjects/${id}`);
      chart.replaceChildren(...waterfall(found.steps, found.now));
      more.replaceChildren(...facts(found));
      failure.textContent = "";
      pending = found.steps.some(({ bars }) => bars.at(-1).end === null);
    } catch (error) {
      failure.textContent = `${capital(error.message)}.`;
    }
    await new Promise((wake) => setTimeout(wake, AGAIN_MS));
  }
}
