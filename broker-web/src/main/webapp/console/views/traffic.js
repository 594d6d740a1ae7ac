import { h } from "preact";
import { read } from "../api/semp.js";
import { usePolling } from "../state/polling.js";
import { Chart } from "../ui/chart.js";
import { Card, sideBySide } from "../ui/layout.js";
import { whenLoaded } from "../ui/states.js";

/** Samples further apart than this leave a gap in the rates. */
const MAX_GAP_SECONDS = 60;

/** @type {(times: number[], counts: number[]) => (number | null)[]} */
const rates = (times, counts) =>
  counts.map((count, index) => {
    const seconds = times[index] - times[index - 1];
    return seconds <= MAX_GAP_SECONDS ? count / seconds : null;
  });

/**
 * Charts of the last hour.
 * @param {{path: string, height?: number}} props the path of a VPN or endpoint
 */
export function Traffic({ path, height }) {
  const loaded = usePolling(() => read(`${path}/recentTraffic`), path);
  return whenLoaded(loaded, (traffic) => {
    const { times } = traffic;
    const perSecond = {
      Published: rates(times, traffic.publishedMsgs),
      Acknowledged: rates(times, traffic.acknowledgedMsgs),
      Redelivered: rates(times, traffic.redeliveredMsgs),
    };
    const backlog = { Stored: traffic.spooledMsgCounts, "In flight": traffic.inFlightMsgCounts };
    return sideBySide(
      h(Card, { title: "Messages per second" }, h(Chart, { times, series: perSecond, height })),
      h(Card, { title: "Backlog" }, h(Chart, { times, series: backlog, height })),
    );
  });
}
