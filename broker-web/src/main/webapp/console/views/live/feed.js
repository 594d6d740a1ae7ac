import { h } from "preact";
import { useEffect, useState } from "preact/hooks";
import { subscribe } from "../../api/events.js";
import { ApiError } from "../../api/http.js";
import { route } from "../../state/route.js";
import { preciseTime, words } from "../../ui/format.js";
import { badge, code, hint, notice } from "../../ui/layout.js";
import { placeholder } from "../../ui/states.js";

const MAX_MESSAGES = 100;
const MAX_CHARACTERS = 1000;
const RECONNECT_MS = 2000;
const RENDER_MS = 100;

/** @typedef {{messages: Row[], live: boolean, error?: string}} FeedState */

/**
 * Keeps `state` up to date until `signal` aborts or the subscription is refused. It resumes after an outage.
 * @param {Query} query
 * @param {FeedState} state
 * @param {AbortSignal} signal
 */
async function follow(query, state, signal) {
  /** @type {Record<string, string>} */
  const headers = {};
  let received = 0;
  while (!signal.aborted && !state.error) {
    try {
      for await (const { id, data } of subscribe({ query, headers, signal })) {
        state.live = true;
        if (id) headers["Last-Event-ID"] = id;
        if (!data.message_type) continue;
        const { content = "" } = data;
        const shown = content.length > MAX_CHARACTERS ? `${content.slice(0, MAX_CHARACTERS)}…` : content;
        state.messages = [{ ...data, content: shown, key: ++received }, ...state.messages.slice(0, MAX_MESSAGES - 1)];
      }
    } catch (failure) {
      const error = ApiError.from(failure);
      if (!error.isOutage) state.error = error.message;
    }
    state.live = false;
    await new Promise((resolve) => setTimeout(resolve, RECONNECT_MS));
  }
}

/**
 * The latest messages on a topic filter, newest first.
 * @param {{topic: string, history?: number}} props
 */
export function Feed({ topic, history }) {
  const [{ messages, live, error }, setState] = useState(/** @type {FeedState} */ ({ messages: [], live: false }));
  useEffect(() => {
    const stop = new AbortController();
    /** @type {FeedState} */
    const state = { messages: [], live: false };
    follow({ vpn: route.value.vpn, subject: topic, history }, state, stop.signal);
    // Rendering on a timer keeps the page responsive however fast messages arrive.
    const isShown = (/** @type {FeedState} */ shown) =>
      shown.messages === state.messages && shown.live === state.live && shown.error === state.error;
    const timer = setInterval(() => setState((shown) => (isShown(shown) ? shown : { ...state })), RENDER_MS);
    return () => {
      stop.abort();
      clearInterval(timer);
    };
  }, [topic, history]);

  if (error) return notice("bad", error);
  return [
    h(
      "div",
      { class: "heading" },
      live ? badge("good", "Live") : badge("warning", "Connecting"),
      hint(`Newest first, up to ${MAX_MESSAGES}`),
    ),
    messages.length > 0
      ? h("ol", { class: "feed", tabIndex: 0, "aria-label": "Received messages" }, messages.map(item))
      : placeholder("tray", "Waiting for messages"),
  ];
}

/** @param {Row} message */
function item({ key, subject, message_type: type, content, encoding, published_millis: millis }) {
  return h(
    "li",
    { key },
    h(
      "div",
      { class: "heading" },
      hint(encoding ? `${subject} (${encoding})` : subject),
      millis && h("time", { class: "hint", dateTime: new Date(millis).toISOString() }, preciseTime(millis)),
      badge(type === "UPDATE" ? "info" : "neutral", words(type)),
    ),
    code(content),
  );
}
