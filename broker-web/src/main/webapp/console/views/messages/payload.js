import { h } from "preact";
import { useRef } from "preact/hooks";
import { request } from "../../api/http.js";
import { list } from "../../api/semp.js";
import { can, roleHere } from "../../api/session.js";
import { usePolling } from "../../state/polling.js";
import { Form, saveFile } from "../../ui/controls.js";
import { bytes, hexDump, indentJson } from "../../ui/format.js";
import { hint, notice } from "../../ui/layout.js";
import { whenLoaded } from "../../ui/states.js";
import { usePagedList } from "../../ui/table.js";

const PREVIEW_BYTES = 64_000;
const HEX_BYTES = 1024;

/**
 * The start of a listed message's body if that is text, and otherwise its kind.
 * @param {Row} row
 */
export function startOfBody({ bodyKind, payloadPreview = "" }) {
  const decode = () => Uint8Array.from(atob(payloadPreview), (character) => character.charCodeAt(0));
  const text = bodyKind === "bytes" ? decodeText(decode(), true) : bodyKind === "text" && payloadPreview;
  return text ? h("code", { class: "one-line", title: text }, text) : bodyKind && hint(bodyKind);
}

/** @type {Column} */
export const PREVIEW_COLUMN = { title: "Payload", cell: startOfBody };

/**
 * Polls a page of an endpoint's messages, with the start of each body if the user may read it. The broker reads the
 * bodies only when the page has a new message, and only the previews of one page are kept.
 * @type {(path: string, query: Query) => ReturnType<typeof usePagedList>}
 */
export function useMessageList(path, query) {
  const previews = useRef(/** @type {Map<number, Row>} */ (new Map()));
  /** @type {typeof list} */
  async function load(collection, parameters) {
    const page = await list(collection, parameters);
    if (can("browse") && page.rows.some((row) => !previews.current.has(row.msgId))) {
      const select = "msgId,bodyKind,payloadPreview";
      const { rows } = await list(collection, { ...parameters, content: true, select });
      previews.current = new Map(rows.map((row) => [row.msgId, row]));
    }
    return { ...page, rows: page.rows.map((row) => ({ ...row, ...previews.current.get(row.msgId) })) };
  }
  return usePagedList(`${path}/msgs`, query, undefined, load);
}

/** @param {string} path */
async function loadStart(path) {
  const response = await request("GET", path, { query: { maxBytes: PREVIEW_BYTES + 1 } });
  return new Uint8Array(await response.arrayBuffer());
}

/** @param {string} path */
async function loadPreview(path) {
  const data = await loadStart(path);
  const text = decodeText(data.subarray(0, PREVIEW_BYTES), data.length > PREVIEW_BYTES);
  const limit = text === undefined ? HEX_BYTES : PREVIEW_BYTES;
  return {
    content: text === undefined ? hexDump(data.subarray(0, limit)) : indentJson(text.replace(/^\uFEFF/, "")),
    extension: text === undefined ? "bin" : "txt",
    remark: data.length > limit && `Only the first ${bytes(limit)} are shown.`,
  };
}

/**
 * Returns the whole payload for editing, or throws if it is binary or too long.
 * @param {string} path the message's
 */
export async function loadText(path) {
  const data = await loadStart(`SEMP/v2/monitor/${path}/payload`);
  const text = data.length > PREVIEW_BYTES ? undefined : decodeText(data, false);
  if (text === undefined) throw new Error(`Only text of up to ${bytes(PREVIEW_BYTES)} can be edited here.`);
  return text;
}

/**
 * Returns undefined for binary data.
 * @param {Uint8Array} data
 * @param {boolean} truncated whether the last character may be incomplete
 */
function decodeText(data, truncated) {
  try {
    const text = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(data, { stream: truncated });
    return /(?![\t\r\n])\p{Cc}/u.test(text) ? undefined : text;
  } catch {
    return undefined;
  }
}

/**
 * The start of a payload, and a button that downloads all of it.
 * @param {{path: string, changing?: boolean}} props `changing` keeps the preview up to date
 */
export function Payload(props) {
  return can("browse")
    ? h(Preview, props)
    : notice("neutral", `Payloads and exceptions need the role ${roleHere("reprise-browse")}.`);
}

/** @param {{path: string, changing?: boolean}} props */
function Preview({ path, changing }) {
  const source = `SEMP/v2/monitor/${path}/payload`;
  const preview = usePolling(() => loadPreview(source), source, { once: !changing });
  return whenLoaded(preview, ({ content, extension, remark }) => {
    if (!content) return hint("The payload is empty.");
    async function download() {
      const response = await request("GET", source, { signal: null });
      saveFile(await response.blob(), `payload.${extension}`);
    }
    return h(
      Form,
      { submit: "Download", onSubmit: download, secondary: hint(remark) },
      h("pre", { tabIndex: 0 }, content),
    );
  });
}
