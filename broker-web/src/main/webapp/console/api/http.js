const ROOT = new URL("../../", import.meta.url);
const READ_TIMEOUT_MS = 30_000;

/** The server recognises the console by the token's header, so it is sent even before sign-in. */
export const authentication = { csrfToken: "none", onExpired() {} };

let clockOffsetMs = 0;

export class ApiError extends Error {
  /**
   * @param {string} message
   * @param {number} [status] the HTTP status; 0 if there was no response
   * @param {Row} [body]
   */
  constructor(message, status, body = {}) {
    super(message);
    this.status = status;
    this.body = body;
    this.isOutage = [0, 502, 503, 504].some((outage) => outage === status);
    this.isNotFound = body.meta?.error?.status === "NOT_FOUND";
  }

  /** @param {unknown} error */
  static from(error) {
    return error instanceof ApiError ? error : new ApiError(error instanceof Error ? error.message : String(error));
  }
}

/** The server's time in Unix seconds. The browser's clock may be wrong. */
export function serverNow() {
  return Math.floor((Date.now() + clockOffsetMs) / 1000);
}

/** @param {Query} query */
export function queryString(query) {
  const pairs = Object.entries(query)
    .filter(([, value]) => value !== undefined && value !== "")
    .map(([name, value]) => `${name}=${encodeURIComponent(String(value))}`);
  return pairs.length > 0 ? `?${pairs.join("&")}` : "";
}

/** @typedef {{query?: Query, body?: string, headers?: Record<string, string>, signal?: AbortSignal | null}} Options */

/**
 * Sends a request to a path under the context root, and throws an ApiError unless it succeeds.
 * @param {string} method
 * @param {string} path
 * @param {Options} options
 */
export async function request(method, path, { query = {}, body, headers, signal } = {}) {
  // Browsers resolve dot segments even when encoded, so deleting the subscription ".." would delete its queue.
  if (/\/\.\.?(\/|$)/.test(path)) throw new ApiError('A browser cannot address an object named "." or "..".');
  const { csrfToken } = authentication;
  const response = await fetch(ROOT + path + queryString(query), {
    method,
    body,
    signal: signal === undefined && method === "GET" ? AbortSignal.timeout(READ_TIMEOUT_MS) : signal,
    headers: {
      "X-CSRF-Token": csrfToken,
      // Gives the cookie its path, also behind a proxy that does not report its prefix.
      "X-Forwarded-Prefix": ROOT.pathname,
      ...(body && { "Content-Type": "application/json" }),
      ...headers,
    },
  }).catch(() => {
    throw new ApiError("The server does not respond.", 0);
  });
  const date = response.headers.get("Date");
  if (date) clockOffsetMs = Date.parse(date) - Date.now();
  if (response.ok) return response;
  if (response.status === 401 && csrfToken === authentication.csrfToken) authentication.onExpired();
  throw await failure(response);
}

/** @param {Response} response */
async function failure(response) {
  const body = await response.json().catch(() => undefined);
  // The broker's errors are JSON. Any other 404 comes from a server on which it is not deployed yet.
  if (!body && response.status === 404) return new ApiError("The broker is not deployed.", 503);
  const message = body?.meta?.error?.description ?? body?.detail ?? `The server answered ${response.status}.`;
  return new ApiError(message, response.status, body);
}

/** @type {(method: string, path: string, options?: Options) => Promise<Row>} */
export const requestJson = async (method, path, options) => parse(await (await request(method, path, options)).text());

/**
 * A message's long property becomes a BigInt if a number would round it.
 * @param {string} json
 */
function parse(json) {
  /** @type {WeakMap<Row, Row>} */
  const longs = new WeakMap();
  /** @type {(this: Row, key: string, value: any, context?: {source?: string}) => unknown} */
  function revive(key, value, { source = "" } = {}) {
    if (!Number.isSafeInteger(value) && /^-?\d+$/.test(source))
      longs.set(this, { ...longs.get(this), [key]: BigInt(source) });
    return key === "properties" && longs.has(value) ? { ...value, ...longs.get(value) } : value;
  }
  return JSON.parse(json, revive);
}
