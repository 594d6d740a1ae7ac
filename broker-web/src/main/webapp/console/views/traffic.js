import { h } from "preact";
import { useMemo } from "preact/hooks";
import { Chart } from "../ui/chart.js";
import { Card, sideBySide } from "../ui/layout.js";

const WINDOW_SECONDS = 600;
/** Samples further apart than this leave a gap in the rates. */
const MAX_GAP_SECONDS = 60;

/**
 * Samples by VPN. The broker keeps no history, so they are collected here and survive navigation.
 * @type {Map<string, Row[]>}
 */
const samplesByVpn = new Map();

/** @param {Row} vpn */
function record(vpn) {
  const at = Date.now() / 1000;
  const recent = (samplesByVpn.get(vpn.msgVpnName) ?? []).filter(
    (sample) => sample.at > at - WINDOW_SECONDS && sample.at < at,
  );
  const samples = [...recent, { ...vpn, at }];
  samplesByVpn.set(vpn.msgVpnName, samples);
  return samples;
}

/**
 * @param {Row[]} samples
 * @param {(sample: Row) => number} counter restarts with the broker
 */
function rates(samples, counter) {
  return samples.map((sample, index) => {
    const before = samples[index - 1];
    if (!before || sample.at - before.at > MAX_GAP_SECONDS || counter(sample) < counter(before)) return null;
    return (counter(sample) - counter(before)) / (sample.at - before.at);
  });
}

/** @param {{vpn: Row}} props */
export function Traffic({ vpn }) {
  const samples = useMemo(() => record(vpn), [vpn]);
  const times = samples.map((sample) => sample.at);
  const perSecond = {
    Published: rates(samples, (sample) => sample.publishedMsgs + sample.directMsgs),
    Acknowledged: rates(samples, (sample) => sample.acknowledgedMsgs),
    Redelivered: rates(samples, (sample) => sample.redeliveredMsgs),
  };
  const backlog = {
    Stored: samples.map((sample) => sample.spooledMsgCount),
    "In flight": samples.map((sample) => sample.inFlightMsgCount),
  };
  return sideBySide(
    h(Card, { title: "Messages per second" }, h(Chart, { times, series: perSecond })),
    h(Card, { title: "Backlog" }, h(Chart, { times, series: backlog })),
  );
}
