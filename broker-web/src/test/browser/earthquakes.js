import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";
import { call, createQueue, depth, monitor, publish, put, retain, ROOT } from "./broker.js";

const FILE = new URL(
  "../../../../it-tests/launcher/src/main/resources/io/reprise/broker/it/demo/earthquakes.jsonl",
  import.meta.url,
);

/** The demonstration's week of earthquakes. The small ones are only published for screenshots. */
export const EARTHQUAKES = readFileSync(FILE, "utf8")
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line))
  .filter(({ mag, tsunami }) => mag >= 4.5 || tsunami || process.env.SCREENSHOTS);

const magnitudeClass = (mag) => ["micro", "minor", "light", "strong"][[2, 4, 5].filter((bound) => mag >= bound).length];

const publishEarthquake = (quake) =>
  publish(`quakes/${quake.net}/${quake.type}/${magnitudeClass(quake.mag)}`, JSON.stringify(quake));

/** Fills the broker once, before all tests. */
export default async function setUp() {
  const patient = expect.configure({ timeout: 120_000 });
  await patient
    .poll(() => monitor("activations"))
    .toContainEqual(expect.objectContaining({ endpointName: "earthquake-alerts", state: "RUNNING" }));
  await call("PATCH", "SEMP/v2/config/msgVpns/default", '{"maxMsgHistoryUsage": 20}');
  await put("replayLogs/all", { ingressEnabled: true, egressEnabled: true, maxSpoolUsage: 2 });
  await createQueue("archive", "quakes/>");
  await createQueue("strong-earthquakes", "quakes/*/earthquake/strong");
  await createQueue("alaska", "quakes/ak/>", { egressEnabled: false });
  const { hostname, port } = new URL(ROOT);
  await put("restDeliveryPoints/pager");
  await put("restDeliveryPoints/pager/restConsumers/on-call", {
    enabled: false,
    remoteHost: hostname,
    remotePort: Number(port),
  });
  await put("restDeliveryPoints/pager/queueBindings/strong-earthquakes", { postRequestTarget: "/alerts" });
  for (const quake of EARTHQUAKES) await publishEarthquake(quake);
  for (const quake of EARTHQUAKES.slice(-40)) await retain(`/latest/${quake.net}`, JSON.stringify(quake));
  await patient.poll(() => depth("earthquake-alerts")).toBe(0);
}
