// Who the customer is. With an issuer: OpenID Connect's authorization code flow with PKCE, as a public client. Without
// one, in development: the edge's token of the customer `visitor`.
//
// A session is { customer, token, name, email }. It is kept for this tab only, until its token expires.

const HOME = new URL("./", import.meta.url); // the redirect URI
const SESSION = "session";
const ATTEMPT = "login-attempt";
const LOGGED_OUT = "logged-out";
const TIMEOUT_MS = 10_000;

export class Login {
  #settings;

  /** `settings` are those of the edge's settings.json. */
  constructor(settings) {
    this.#settings = { ...settings, client_id: settings.client_id || "storefront", scope: settings.scope || "openid email" };
  }

  /** Whether there is a provider to log in at. */
  get offered() {
    return Boolean(this.#settings.issuer);
  }

  /** The session, or null. Completes a login if the provider has just redirected here, and throws if that fails. */
  async session() {
    if (!this.offered) return this.#settings.environment === "development" ? developmentSession() : null;
    const response = new URLSearchParams(location.search);
    if (response.has("state")) await this.#complete(response);
    return storedSession();
  }

  /** Leaves for the provider. The customer comes back to the current view. */
  async begin() {
    if (!isSecureContext) throw new Error("Logging in needs HTTPS.");
    const { client_id, scope } = this.#settings;
    const audience = this.#settings.audience.split(",")[0].trim();
    const url = new URL((await this.#discover()).authorization_endpoint);
    const attempt = { state: random(), nonce: random(), verifier: random(), hash: location.hash };
    const parameters = {
      response_type: "code",
      client_id,
      redirect_uri: HOME,
      scope,
      state: attempt.state,
      nonce: attempt.nonce,
      code_challenge: base64url(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(attempt.verifier))),
      code_challenge_method: "S256",
      ...(audience && { audience }), // for Auth0, which takes only one; other providers ignore it
      ...(sessionStorage.getItem(LOGGED_OUT) && { prompt: "login" }), // the provider still knows the last customer
    };
    for (const [name, value] of Object.entries(parameters)) url.searchParams.set(name, value);
    sessionStorage.setItem(ATTEMPT, JSON.stringify(attempt));
    location.assign(url);
  }

  /** Drops the token. The session at the provider goes on. */
  logOut() {
    sessionStorage.removeItem(SESSION);
    sessionStorage.setItem(LOGGED_OUT, "yes");
  }

  async #complete(response) {
    const { issuer, client_id } = this.#settings;
    const attempt = JSON.parse(sessionStorage.getItem(ATTEMPT));
    sessionStorage.removeItem(ATTEMPT);
    history.replaceState(null, "", HOME.pathname + (attempt?.hash ?? "")); // the code leaves the address bar
    if (!attempt && storedSession()) return; // after "back", the provider repeats the response of a completed login
    if (response.get("state") !== attempt?.state) throw new Error("This login was not started in this tab.");
    if ((response.get("iss") ?? issuer) !== issuer) throw new Error("The response is from another login service.");
    if (response.has("error")) throw new Error(response.get("error_description") ?? response.get("error"));

    const grant = { grant_type: "authorization_code", code: response.get("code"), code_verifier: attempt.verifier };
    const body = new URLSearchParams({ ...grant, client_id, redirect_uri: HOME });
    const tokens = await fromProvider((await this.#discover()).token_endpoint, { method: "POST", body });
    // The ID token comes straight from the token endpoint, so TLS stands in for its signature (OpenID Connect Core,
    // 3.1.3.7). The services verify the access token.
    const claims = claimsOf(tokens.id_token);
    if (claims.iss !== issuer || ![claims.aud].flat().includes(client_id) || claims.nonce !== attempt.nonce) {
      throw new Error("The ID token belongs to another login.");
    }
    const session = {
      customer: claims.sub,
      token: tokens.access_token,
      name: claims.name ?? claims.email ?? claims.sub,
      email: claims.email ?? "",
      expiresAt: tokens.expires_in ? Date.now() + tokens.expires_in * 1000 : claims.exp * 1000,
    };
    sessionStorage.setItem(SESSION, JSON.stringify(session));
    sessionStorage.removeItem(LOGGED_OUT);
  }

  async #discover() {
    const { issuer } = this.#settings;
    const provider = await fromProvider(`${issuer.replace(/\/$/, "")}/.well-known/openid-configuration`);
    if (provider.issuer !== issuer) throw new Error(`The login service calls itself ${provider.issuer}, not ${issuer}.`);
    return provider;
  }
}

function storedSession() {
  const session = JSON.parse(sessionStorage.getItem(SESSION));
  return session && Date.now() < session.expiresAt ? session : null;
}

async function developmentSession() {
  const response = await fetch("/front/token");
  if (!response.ok) throw new Error("The development token is not available.");
  return { customer: "visitor", token: (await response.text()).trim(), name: "Visitor", email: "visitor@shop.example" };
}

async function fromProvider(url, request) {
  const response = await fetch(url, { ...request, signal: AbortSignal.timeout(TIMEOUT_MS) }).catch(() => null);
  const body = await response?.json().catch(() => null);
  if (!body) throw new Error("The login service does not respond.");
  if (!response.ok) throw new Error(body.error_description ?? `The login service responded with ${response.status}.`);
  return body;
}

function claimsOf(jwt) {
  if (!jwt) throw new Error("The login service sent no ID token: the scope must include openid.");
  const binary = atob(jwt.split(".")[1].replaceAll("-", "+").replaceAll("_", "/"));
  return JSON.parse(new TextDecoder().decode(Uint8Array.from(binary, (character) => character.charCodeAt(0))));
}

function random() {
  return base64url(crypto.getRandomValues(new Uint8Array(32)));
}

function base64url(bytes) {
  return btoa(String.fromCharCode(...new Uint8Array(bytes))).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}
