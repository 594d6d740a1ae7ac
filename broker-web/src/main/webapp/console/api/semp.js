import { route } from "../state/route.js";
import { requestJson } from "./http.js";

/** @type {(parent: string, ...names: (string | number)[]) => string} */
export const child = (parent, ...names) => [parent, ...names.map(encodeURIComponent)].join("/");

/**
 * A path in the current VPN. Paths in this module omit the `SEMP/v2/config`, `monitor` or `action` prefix.
 * @param {(string | number)[]} names
 */
export const inVpn = (...names) => child("msgVpns", route.value.vpn, ...names);

/** @type {(path: string, query?: Query, api?: string) => Promise<Row>} */
export const read = async (path, query, api = "monitor") =>
  (await requestJson("GET", `SEMP/v2/${api}/${path}`, { query })).data;

/** @type {(path: string, query?: Query, api?: string) => Promise<ListPage>} */
export const list = async (path, query, api = "monitor") => {
  const { data, meta } = await requestJson("GET", `SEMP/v2/${api}/${path}`, { query: { count: 100, ...query } });
  const next = meta.paging && new URL(meta.paging.nextPageUri).searchParams.get("cursor");
  const { count, timeLimitReached: timedOut, uncountedMsgCount: uncounted, warnings } = meta;
  return { rows: data, count, nextCursor: next, timedOut, uncounted, warnings };
};

/**
 * Reads every page of a list.
 * @type {(path: string, query?: Query, api?: string) => Promise<Row[]>}
 */
export const listAll = async (path, query, api) => {
  const rows = [];
  let cursor;
  do {
    const page = await list(path, { ...query, cursor }, api);
    rows.push(...page.rows);
    cursor = page.nextCursor;
  } while (cursor);
  return rows;
};

/** @type {(path: string, action: string, body?: Row) => Promise<Row>} */
export const act = async (path, action, body = {}) =>
  (await requestJson("PUT", `SEMP/v2/action/${path}/${action}`, { body: JSON.stringify(body) })).data;

/** @type {(method: "POST" | "PATCH" | "DELETE", path: string, body?: Row) => Promise<Row>} */
export const configure = (method, path, body) =>
  requestJson(method, `SEMP/v2/config/${path}`, { body: JSON.stringify(body) });

/**
 * Escapes a value for the `where` parameter.
 * @param {string} text
 */
export const literal = (text) => text.replace(/[\\,*]/g, "\\$&");

/** @type {(attribute: string, text?: string) => string | undefined} */
export const containing = (attribute, text) => text && `${attribute}==*${literal(text)}*`;
