import { route } from "../state/route.js";
import { Store } from "../state/store.js";
import { ApiError, authentication, requestJson } from "./http.js";
import { leaveForProvider, randomText, takeProviderAnswer } from "./single-sign-on.js";

const PATH = "console/session";

/** The roles besides reprise-admin that have each permission. The server enforces the same table. */
const ROLES = {
  monitor: ["reprise-operator", "reprise-monitor"],
  operate: ["reprise-operator"],
  browse: ["reprise-browse"],
  message: ["reprise-client"],
  configure: [],
};

/** @typedef {keyof typeof ROLES} Permission */

export const session = new Store(
  /** @type {{username?: string, roles?: string[], expired?: boolean, singleSignOn?: boolean, failure?: string}} */ ({}),
);

/** Tabs share the cookie, so each must learn of a sign-in or sign-out in another. */
const otherTabs = new BroadcastChannel("reprise.session");
otherTabs.onmessage = () => location.reload();

authentication.onExpired = () => {
  if (session.value.username) adopt({ expired: true, singleSignOn: session.value.singleSignOn });
};

/** @param {Row} state */
function adopt(state) {
  authentication.csrfToken = state.csrfToken ?? "none";
  session.set(state);
  return state;
}

/** @type {(permission: Permission, suffix: string) => boolean} */
const hasRole = (permission, suffix) =>
  ["reprise-admin", ...ROLES[permission]].some((role) => session.value.roles?.includes(role + suffix));

/** @param {Permission} permission */
export const canOnServer = (permission) => hasRole(permission, "");

/** @param {Permission} permission */
export const can = (permission, vpn = route.value.vpn) => canOnServer(permission) || hasRole(permission, `@${vpn}`);

/** The VPNs that the user's roles name. */
export const ownVpns = () => (session.value.roles ?? []).flatMap((role) => /@(.+)/.exec(role)?.[1] ?? []);

/**
 * The role to ask for. A user who has roles for single VPNs should get no more than this one.
 * @param {string} role
 */
export const roleHere = (role) => (ownVpns().length > 0 ? `${role}@${route.value.vpn}` : role);

export async function restoreSession() {
  let failure;
  try {
    const credentials = takeProviderAnswer();
    if (credentials) await signIn(credentials);
  } catch (error) {
    failure = ApiError.from(error).message;
  }
  return adopt({ ...(await requestJson("GET", PATH)), failure });
}

export async function startSingleSignOn() {
  const codeVerifier = randomText();
  const { authorizationUrl } = await requestJson("POST", PATH, { body: JSON.stringify({ codeVerifier }) });
  leaveForProvider(authorizationUrl, codeVerifier);
}

/** @param {Row} credentials */
export async function signIn(credentials) {
  adopt(await requestJson("POST", PATH, { body: JSON.stringify(credentials) }));
  otherTabs.postMessage("signed in");
}

export async function signOut() {
  adopt(await requestJson("DELETE", PATH));
  otherTabs.postMessage("signed out");
}
