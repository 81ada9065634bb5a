// The mail sink's page, which lists the emails newest first. They are untrusted: text is never parsed as HTML, and an
// HTML part is shown in a sandboxed frame that runs and loads nothing.
const EVERY_MS = 1000;
const SHOWN = 50;

const $ = (id) => document.getElementById(id);
const json = async (url) => {
  const answer = await fetch(url, { cache: "no-store" });
  if (!answer.ok) throw new Error(await answer.text());
  return answer.json();
};
const say = (text, kind = "") => Object.assign($("said"), { textContent: text, className: kind });
const element = (tag, text, more = {}) => Object.assign(document.createElement(tag), { textContent: text, ...more });
const names = (addresses) => addresses.map(({ Address }) => Address).join(", ");

function folded(mail) {
  const made = element("details", "", { id: mail.ID });
  const head = made.appendChild(element("summary", ""));
  const to = names([...mail.To, ...mail.Cc, ...mail.Bcc]);
  head.append(element("strong", mail.Subject || "(no subject)"), document.createElement("br"));
  head.append(element("small", `to ${to}, ${new Date(mail.Created).toLocaleString()}`));
  made.ontoggle = () => made.open && made.childElementCount === 1 && unfold(made);
  return made;
}

async function unfold(mail) {
  const { Text, HTML, From } = await json(`/api/v1/message/${mail.id}`);
  mail.append(element("small", `from ${From ? From.Address : "nobody"}`));
  mail.append(Text || !HTML ? element("pre", Text) : element("iframe", "", { sandbox: "", srcdoc: HTML, title: "the mail" }));
  if (HTML) mail.append(element("a", "Open the HTML part", { href: `/view/${mail.id}.html`, target: "_blank" }));
}

async function look() {
  const to = $("to").value.replaceAll('"', "").trim();
  const query = to ? `search?query=${encodeURIComponent(`to:"${to}"`)}&` : "messages?";
  const { messages, messages_count: count } = await json(`/api/v1/${query}limit=${SHOWN}`);
  const there = new Map([...$("mails").children].map((mail) => [mail.id, mail])); // reused, so that expanded emails stay open
  const wanted = messages.map((mail) => there.get(mail.ID) ?? folded(mail));
  if (wanted.length !== there.size || wanted.some((mail) => !there.has(mail.id))) $("mails").replaceChildren(...wanted);
  say(count > SHOWN ? `The newest ${SHOWN} of ${count}.` : count ? `${count} in all.` : "None yet.");
}

$("to").value = new URLSearchParams(location.search).get("to") ?? "";
$("to").oninput = () => look().catch(() => {});
for (;;) {
  await look().catch((error) => say(`The mail server is unreachable: ${error.message}`, "bad"));
  await new Promise((wake) => setTimeout(wake, EVERY_MS));
}
