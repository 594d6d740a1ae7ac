import { h } from "preact";
import { useState } from "preact/hooks";
import { serverNow } from "../../api/http.js";
import { inVpn, read } from "../../api/semp.js";
import { usePolling } from "../../state/polling.js";
import { duration, plural, time } from "../../ui/format.js";
import { hint } from "../../ui/layout.js";
import { placeholder, whenLoaded } from "../../ui/states.js";

/** @typedef {{from?: number, to?: number, onPick: (from: number, to?: number) => void}} Selection inclusive Unix seconds */

/** @param {Selection & {log: Row, since?: number}} props `since` zooms to that many seconds before now */
export function Timeline({ log, since, ...selection }) {
  const path = inVpn("replayLogs", log.replayLogName, "timeline");
  const zoom = since && serverNow() - since > log.oldestSpooledTime ? `-PT${since}S` : undefined;
  const loaded = usePolling(() => read(path, { buckets: 80, fromTime: zoom }), [path, zoom]);
  if (log.spooledMsgCount === 0) return placeholder("tray", "The replay log is empty");
  return h(
    "div",
    { class: "timeline" },
    whenLoaded(loaded, (timeline) => h(Histogram, { timeline, ...selection })),
  );
}

/**
 * A click picks the start, and a drag picks both ends. The form's time fields do the same by keyboard.
 * @param {Selection & {timeline: Row}} props
 */
function Histogram({ timeline, from = 0, to = Infinity, onPick }) {
  // The bars are frozen during a drag, so that a refresh cannot move them under the pointer.
  const [drag, setDrag] = useState(/** @type {{timeline: Row, anchor: number, at: number} | null} */ (null));
  const { fromTime, bucketSeconds, msgCounts } =
    /** @type {{fromTime: number, bucketSeconds: number, msgCounts: number[]}} */ (drag?.timeline ?? timeline);
  const peak = Math.max(...msgCounts);
  const [first, last] = drag
    ? [Math.min(drag.anchor, drag.at), Math.max(drag.anchor, drag.at) + bucketSeconds - 1]
    : [from, to];

  /** @param {PointerEvent} event */
  function bucketAt({ currentTarget, clientX }) {
    const { left, width } = /** @type {Element} */ (currentTarget).getBoundingClientRect();
    const index = Math.floor(((clientX - left) / width) * msgCounts.length);
    return fromTime + bucketSeconds * Math.max(0, Math.min(msgCounts.length - 1, index));
  }
  /** @type {Record<string, (event: PointerEvent) => unknown>} */
  const pointer = {
    onPointerDown(event) {
      /** @type {Element} */ (event.currentTarget).setPointerCapture(event.pointerId);
      setDrag({ timeline, anchor: bucketAt(event), at: bucketAt(event) });
    },
    onPointerMove: (event) => drag && setDrag({ ...drag, at: bucketAt(event) }),
    onPointerCancel: () => setDrag(null),
    onPointerUp() {
      if (drag) onPick(first, drag.anchor === drag.at ? undefined : last);
      setDrag(null);
    },
  };
  const bars = msgCounts.map((count, index) => {
    const start = fromTime + index * bucketSeconds;
    return h(
      "div",
      {
        class: start + bucketSeconds > first && start <= last ? "picked" : "",
        title: `${time(start)}: ${plural(count, "message")}`,
      },
      count > 0 && h("div", { style: { height: `${(90 * count) / peak}%` } }),
    );
  });
  return [
    hint(
      `Click to pick a start, or drag to pick a range. Peak: ${plural(peak, "message")} in ${duration(bucketSeconds)}.`,
    ),
    h("div", { class: "histogram", role: "img", "aria-label": "Logged messages over time", ...pointer }, bars),
    h(
      "div",
      { class: "heading" },
      hint(time(fromTime)),

      hint("Now"),
    ),
  ];
}
