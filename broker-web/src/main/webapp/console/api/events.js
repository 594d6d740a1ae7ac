import { request } from "./http.js";

/**
 * Reads the broker's server-sent events until the stream ends. Unlike EventSource, this reports why a subscription
 * was refused.
 * @param {import("./http.js").Options} options
 * @returns {AsyncGenerator<{event: string, id?: string, data: Row}>}
 */
export async function* subscribe(options) {
  const { body } = await request("GET", "rest/subscribe", options);
  if (!body) return;
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let pending = "";
  for (;;) {
    const chunk = await reader.read().catch(() => undefined);
    if (!chunk || chunk.done) return;
    const blocks = (pending + chunk.value).split("\n\n");
    pending = blocks.pop() ?? "";
    for (const block of blocks) {
      const { event, id, data } = Object.fromEntries(block.split("\n").map((line) => line.split(/: (.*)/s)));
      if (data) yield { event, id, data: JSON.parse(data) };
    }
  }
}
