// The API's documentation, made from /openapi.json, with a form for each call. What one answer says, the next form knows.
const $ = (id) => document.getElementById(id);
const element = (tag, text = "", more = {}) => Object.assign(document.createElement(tag), { textContent: text, ...more });
const text = async (url) => (await fetch(url)).text();

const served = JSON.parse(await text("/openapi.json"));
const api = served.paths ? served : { info: { description: `openapi.json: ${served.detail}` }, paths: {} };
const meant = (schema) => (schema?.$ref ? api.components.schemas[schema.$ref.split("/").pop()] : (schema ?? {}));
const known = { "X-Consistency-Token": "" };

// A value as the schema wants it: its own example, or one made of its parts.
function sample(schema) {
  const { examples, anyOf, type, properties = {}, items, enum: choices, const: only, format } = meant(schema);
  if (examples) return examples[0];
  if (anyOf) return sample(anyOf[0]);
  if (type === "object") return Object.fromEntries(Object.entries(properties).map(([name, each]) => [name, sample(each)]));
  if (type === "array") return items ? [sample(items)] : [];
  return only ?? choices?.[0] ?? { integer: 0, number: 0, boolean: false, null: null }[type] ?? format ?? "text";
}

const pretty = (value) => JSON.stringify(value, null, 2);

function field(parameter) {
  const { name, in: place, required, schema, description = "" } = parameter;
  const label = element("label", `${name} `);
  label.append(element("small", `${place}${required ? ", required" : ""}${description && `. ${description}`}`));
  const input = element("input", "", { className: "wide", required: Boolean(required), name });
  input.value = schema.examples?.[0] ?? "";
  label.append(input);
  return { parameter, input, label };
}

function prefill({ parameter: { name }, input }) {
  if (name === "Idempotency-Key") input.value = `docs-${Date.now()}`;
  else if (known[name]) input.value = known[name];
}

async function send(path, method, operation, fields, body) {
  const headers = operation.security ? { Authorization: `Bearer ${$("token").value.trim()}` } : {};
  const query = new URLSearchParams();
  for (const { parameter, input } of fields.filter(({ input }) => input.value)) {
    if (parameter.in === "path") path = path.replace(`{${parameter.name}}`, encodeURIComponent(input.value));
    if (parameter.in === "query") query.set(parameter.name, input.value);
    if (parameter.in === "header") headers[parameter.name] = input.value;
  }
  if (body) headers["Content-Type"] = "application/json";
  const answer = await fetch(`${path}${query.size ? `?${query}` : ""}`, { method, headers, body: body?.value });
  const said = await answer.text();
  const found = answer.headers.get("Content-Type")?.includes("json") ? JSON.parse(said) : said;
  known["X-Consistency-Token"] = answer.headers.get("X-Consistency-Token") ?? known["X-Consistency-Token"];
  // The id of what was created fills the parameter of its own path: /things/{thing_id} after a request to /things.
  const created = Object.keys(api.paths).find((other) => other.startsWith(`${path}/{`))?.match(/\{(\w+)\}/)[1];
  if (answer.ok && created && found.id) known[created] = found.id;
  return [`${answer.status} ${answer.statusText}`, ...[...answer.headers].map((pair) => pair.join(": ")), "", pretty(found)].join("\n");
}

function unfold(made, path, method, operation) {
  const fields = (operation.parameters ?? []).map(field);
  const form = made.appendChild(element("form"));
  form.append(...fields.map(({ label }) => label));
  const wanted = operation.requestBody?.content["application/json"].schema;
  const body = wanted && element("textarea", pretty(sample(wanted)), { rows: 11, ariaLabel: "body" });
  const answer = element("pre", "", { hidden: true });
  form.append(...(body ? [body] : []), element("button", "Send"), answer);
  form.onsubmit = async (event) => {
    event.preventDefault();
    answer.textContent = await send(path, method, operation, fields, body).catch((error) => `no answer: ${error.message}`);
    answer.hidden = false;
    fields.forEach(prefill);
  };
  made.ontoggle = () => made.open && fields.forEach(prefill);
  const [status, { content }] = Object.entries(operation.responses)[0];
  form.append(element("small", `Answers ${status}, or a problem document:`), element("pre", pretty(sample(content?.["application/json"]?.schema))));
}

$("about").textContent = api.info.description.replaceAll("`", "");
$("token").value = (await text("/front/token")).trim();
for (const [path, operations] of Object.entries(api.paths)) {
  for (const [method, operation] of Object.entries(operations)) {
    const made = $("operations").appendChild(element("details", "", { id: operation.operationId }));
    const head = made.appendChild(element("summary"));
    head.append(element("strong", `${method.toUpperCase()} ${path}`), ` ${(operation.description ?? "").split("\n")[0]} `);
    if (operation.security?.[0]?.bearer?.includes("admin")) head.append(element("small", "Administrators only."));
    unfold(made, path, method.toUpperCase(), operation);
  }
}
