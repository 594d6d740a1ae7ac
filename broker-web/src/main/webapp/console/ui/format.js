import { serverNow } from "../api/http.js";

export const NONE = "–";

const NUMBER = new Intl.NumberFormat(undefined, { maximumFractionDigits: 1 });
const TIME = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "medium", hourCycle: "h23" });
const TIME_OF_DAY = new Intl.DateTimeFormat(undefined, { timeStyle: "medium", hourCycle: "h23" });
const MAX_INDENT = 20;

/** @param {number} value */
export const number = (value) => NUMBER.format(value);

/** @type {(value: number, noun: string) => string} */
export const plural = (value, noun) => `${number(value)} ${noun}${value === 1 ? "" : "s"}`;

/** @param {number} unixSeconds */
export const time = (unixSeconds) => (unixSeconds ? TIME.format(unixSeconds * 1000) : NONE);

/**
 * Converts the UTC times in a sentence from the broker. Quoted names stay as they are.
 * @param {string} text
 */
export const withLocalTimes = (text) =>
  text.replace(/ '[^']*'|(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z)/g, (match, utc, fraction) => {
    const millis = Date.parse(utc);
    return Number.isNaN(millis) ? match : fraction ? preciseTime(millis) : TIME.format(millis);
  });

/** @param {number} unixMillis */
export const preciseTime = (unixMillis) => `${TIME.format(unixMillis)}.${String(unixMillis % 1000).padStart(3, "0")}`;

/** @param {number} unixSeconds */
export const timeOfDay = (unixSeconds) => TIME_OF_DAY.format(unixSeconds * 1000);

/** @param {number} unixSeconds */
export const age = (unixSeconds) => (unixSeconds ? duration(Math.max(0, serverNow() - unixSeconds)) : NONE);

/** @param {number} seconds */
export function duration(seconds) {
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 7200) return `${Math.floor(seconds / 60)} min`;
  return seconds < 172_800 ? `${Math.floor(seconds / 3600)} h` : `${Math.floor(seconds / 86_400)} d`;
}

/**
 * Uses decimal units, as quotas do.
 * @param {number} value
 */
export function bytes(value) {
  const power = Math.min(4, Math.floor(Math.log10(Math.max(1, value)) / 3));
  return `${number(value / 1000 ** power)} ${["B", "kB", "MB", "GB", "TB"][power]}`;
}

/**
 * Turns `maxMsgSize`, `GIVEN_UP` or `in-flight` into words.
 * @param {string} name
 */
export function words(name) {
  return name
    .replace(/([a-z])([A-Z])/g, "$1 $2")
    .replace(/[-_]/g, " ")
    .toLowerCase()
    .replace(/\bmsg/g, "message")
    .replace("vpns", "VPNs")
    .replace(/\b(ttl|dmq|acl|tls|http|vpn|mqtt|amqp)\b|^./g, (match) => match.toUpperCase());
}

/**
 * The value of a datetime-local input.
 * @param {number} unixSeconds
 */
export function localInput(unixSeconds) {
  const offsetSeconds = new Date(unixSeconds * 1000).getTimezoneOffset() * 60;
  return new Date((unixSeconds - offsetSeconds) * 1000).toISOString().slice(0, 19);
}

/**
 * Indents JSON and returns other text unchanged. Tokens are copied, because parsing would round large numbers.
 * @param {string} text
 */
export function indentJson(text) {
  try {
    JSON.parse(text);
  } catch {
    return text;
  }
  let depth = 0;
  /** @param {number} level */
  const newLine = (level) => `\n${"  ".repeat(Math.min(level, MAX_INDENT))}`;
  return text.replace(/"(?:[^"\\]|\\.)*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g, (token) => {
    if (token === "{" || token === "[") return token + newLine(++depth);
    if (token === "}" || token === "]") return newLine(--depth) + token;
    if (token === ",") return token + newLine(depth);
    return token === ":" ? ": " : token.trim();
  });
}

/** @param {Uint8Array} data */
export function hexDump(data) {
  const lines = [];
  for (let offset = 0; offset < data.length; offset += 16) {
    const line = [...data.subarray(offset, offset + 16)];
    const hex = line.map((byte) => byte.toString(16).padStart(2, "0")).join(" ");
    const text = String.fromCharCode(...line).replace(/[^ -~]/g, ".");
    lines.push(`${offset.toString(16).padStart(4, "0")}  ${hex.padEnd(47)}  ${text}`);
  }
  return lines.join("\n");
}
