// The certified OpenID Connect provider `oidc-provider`, on the loopback. Any name logs in, with any password.
//   node provider.js SETTINGS.json
// The file has `issuer`, the private `keys` of which the first one signs, and the clients' `redirects` by their ids.
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import Provider from "oidc-provider";

const settings = JSON.parse(readFileSync(process.argv[2]));
const API = "https://api.shop.example";
// The library's own form loads a font from the internet.
const FORM = '<form method="post"><input name="user"><button id="log-in">Log in</button></form>';

const provider = new Provider(settings.issuer, {
  jwks: { keys: settings.keys },
  cookies: { keys: ["for-tests-only"] },
  clients: Object.entries(settings.redirects).map(([client_id, redirect]) => (
    { client_id, redirect_uris: [redirect], token_endpoint_auth_method: "none" }
  )),
  clientBasedCORS: (_, origin, client) => origin === new URL(client.redirectUris[0]).origin,
  findAccount: (_, accountId) => ({ accountId, claims: () => ({ sub: accountId }) }),
  features: {
    devInteractions: { enabled: false },
    encryption: { enabled: true },
    resourceIndicators: {
      defaultResource: () => API,
      useGrantedResource: () => true,
      getResourceServerInfo: (_, audience) => ({ audience, scope: "shop admin", accessTokenFormat: "jwt" }),
    },
  },
});

// Asks for a name, and grants all that the app has requested.
async function interact(request, response) {
  if (request.method === "GET") return response.writeHead(200, { "content-type": "text/html" }).end(FORM);
  const accountId = new URLSearchParams(await text(request)).get("user");
  const { params } = await provider.interactionDetails(request, response);
  const grant = new provider.Grant({ accountId, clientId: params.client_id });
  grant.addOIDCScope("openid");
  grant.addResourceScope(params.resource, params.scope);
  const result = { login: { accountId }, consent: { grantId: await grant.save() } };
  return provider.interactionFinished(request, response, result);
}

const protocol = provider.callback();
const { hostname, port } = new URL(settings.issuer);
createServer((request, response) => (request.url.startsWith("/interaction/") ? interact : protocol)(request, response))
  .listen(Number(port), hostname, () => console.log("listening"));
