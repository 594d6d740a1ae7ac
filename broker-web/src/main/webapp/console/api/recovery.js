import { requestJson } from "./http.js";
import { act, inVpn } from "./semp.js";

/** @type {(method: "GET" | "POST", path: string, body?: Row) => Promise<any>} */
const request = async (method, path, body) =>
  (await requestJson(method, `SEMP/v2/action/${path}`, { body: JSON.stringify(body) })).data;

/**
 * Counts what a recovery would redo. Takes a request, or a recovery that has begun.
 * @type {(recovery: Row) => Promise<Row>}
 */
export const previewRecovery = (recovery) => {
  const { restorePoint, queueNames, topicEndpointNames, withoutQueueNames, dropSends, parallel, batchSize } = recovery;
  const endpoints = { queueNames, topicEndpointNames, withoutQueueNames };
  return act(inVpn(), "previewRecovery", { restorePoint, ...endpoints, dropSends, parallel, batchSize });
};

/** @type {(fields: Row) => Promise<Row>} */
export const beginRecovery = (fields) => request("POST", inVpn("recoveries"), fields);

/** @type {(id: string) => Promise<Row>} */
export const readRecovery = (id) => request("GET", inVpn("recoveries", id));

/** @type {() => Promise<Row[]>} */
export const listRecoveries = () => request("GET", `${inVpn("recoveries")}?count=100`);

/** @type {(recovery: Row, action: "redo" | "skip" | "cancel", fields?: Row) => Promise<Row>} */
export const steerRecovery = ({ recoveryId }, action, fields) =>
  act(inVpn("recoveries", String(recoveryId)), action, fields);
