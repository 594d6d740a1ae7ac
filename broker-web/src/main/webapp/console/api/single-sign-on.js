const PENDING = "reprise.singleSignOn";

const consoleUrl = () => new URL(".", location.href).href;

export const randomText = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(32)), (byte) => byte.toString(16).padStart(2, "0")).join("");

/**
 * Goes to the OpenID provider. Only this tab knows the state, so no other site can complete the sign-in.
 * @param {string} authorizationUrl
 * @param {string} codeVerifier
 */
export function leaveForProvider(authorizationUrl, codeVerifier) {
  const state = randomText();
  sessionStorage.setItem(PENDING, JSON.stringify({ state, codeVerifier, view: location.hash }));
  location.assign(`${authorizationUrl}&${new URLSearchParams({ state, redirect_uri: consoleUrl() })}`);
}

/** Takes the provider's answer out of the address, and returns the credentials in it, if any. Throws if it is a refusal. */
export function takeProviderAnswer() {
  const answer = new URLSearchParams(location.search);
  if (!answer.has("state")) return undefined;
  const { state, codeVerifier, view = "" } = JSON.parse(sessionStorage.getItem(PENDING) ?? "{}");
  sessionStorage.removeItem(PENDING);
  history.replaceState(null, "", consoleUrl() + view);
  dispatchEvent(new HashChangeEvent("hashchange"));
  if (answer.get("state") !== state) throw new Error("This sign-in was not started in this tab. Sign in again.");
  if (!answer.has("code")) {
    throw new Error(`The sign-in was refused: ${answer.get("error_description") ?? answer.get("error")}`);
  }
  return { code: answer.get("code"), codeVerifier, redirectUri: consoleUrl() };
}
