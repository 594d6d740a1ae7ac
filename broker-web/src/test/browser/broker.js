export const ROOT = process.env.REPRISE_URL;

export const password = (user) => process.env[`REPRISE_PASSWORD_${user}`];

/**
 * Like `fetch`, but gives up after a minute, and names the request when it fails.
 * @param {string | URL} url
 * @param {RequestInit} options
 */
export const timedFetch = (url, options) =>
  fetch(url, { ...options, signal: AbortSignal.timeout(60_000) }).catch((cause) => {
    throw new Error(`${options.method} ${url}: ${cause.message}`, { cause });
  });

/** Calls the API as the administrator, independently of the browser. */
export async function request(method, path, body, type = "application/json", more = {}) {
  const headers = { Authorization: `Basic ${btoa(`admin:${password("admin")}`)}`, "Content-Type": type, ...more };
  const response = await timedFetch(`${ROOT}/${path}`, { method, headers, body });
  if (!response.ok) throw new Error(`${method} ${path}: ${await response.text()}`);
  return response;
}

/** Returns the `data` of the answer. */
export const call = async (...args) => (await (await request(...args)).json()).data;

export const monitor = (path) => call("GET", `SEMP/v2/monitor/msgVpns/default/${path}`);

/** @param {{ webSocket: boolean }} kind */
export const mqttPort = async ({ webSocket }) =>
  (await monitor("listeners")).find(
    ({ protocol, tlsEnabled, webSocketEnabled }) =>
      protocol === "mqtt" && !tlsEnabled && webSocketEnabled === webSocket,
  ).port;

export const act = (path) => call("PUT", `SEMP/v2/action/msgVpns/default/${path}`, "{}");

export const put = (path, settings = {}) =>
  call("PUT", `SEMP/v2/config/msgVpns/default/${path}`, JSON.stringify(settings));

export const publish = (topic, body, type, headers) =>
  call("POST", `rest/v1/default/TOPIC/${encodeURIComponent(topic)}`, body, type, headers);

export const retain = (subject, body) => call("POST", `rest/produce?subject=${encodeURIComponent(subject)}`, body);

export const depth = async (queue) => (await monitor(`queues/${encodeURIComponent(queue)}`)).spooledMsgCount;

export async function createQueue(name, topic, settings) {
  const path = `queues/${encodeURIComponent(name)}`;
  await put(path, { ingressEnabled: true, egressEnabled: true, ...settings });
  if (topic) await put(`${path}/subscriptions/${encodeURIComponent(topic)}`);
}

export const send = (queue, text, headers, vpn = "default") =>
  call("POST", `rest/v1/${vpn}/QUEUE/${queue}`, text, "text/plain", headers);

/** Deletes objects of the VPN `default`, in this order. */
export async function remove(...paths) {
  for (const path of paths) await call("DELETE", `SEMP/v2/config/msgVpns/default/${path}`);
}
