import { expect } from "@playwright/test";
import { call } from "./broker.js";
import { test } from "./console.js";

const VPN = "msgVpns/incidents";
const ENABLED = { ingressEnabled: true, egressEnabled: true };
const configure = (method, path, settings) => call(method, `SEMP/v2/config/${VPN}${path}`, JSON.stringify(settings));
const act = (action) => call("PUT", `SEMP/v2/action/${VPN}/queues/orders/${action}`, "{}");
const send = (headers) => call("POST", "rest/v1/incidents/QUEUE/orders", "{}", "application/json", headers);

async function open(ui, view) {
  await ui.page.goto(`#/incidents/${view}`);
}

async function replay(ui) {
  await open(ui, "queues/orders/replay");
  await ui.button("Preview replay").click();
  await ui.confirm("Start replay");
}

test.beforeEach(async ({ ui }) => {
  await configure("PUT", "", { maxMsgHistoryUsage: 1 });
  await configure("PUT", "/replayLogs/log", { ...ENABLED, maxSpoolUsage: 1 });
  await configure("PUT", "/queues/orders", ENABLED);
  await ui.signIn("admin", "vpns");
});

test.afterEach(async ({ page }) => {
  await page.close();
  await configure("DELETE", "/queues/orders");
  await configure("DELETE", "/replayLogs/log");
  await call("PUT", `SEMP/v2/action/${VPN}/queues/%23DEAD_MSG_QUEUE/deleteMsgs`, "{}");
  await configure("DELETE", "");
});

test("a queue's page sends a message, and forms count what they destroy", async ({ ui, page }) => {
  await configure("PATCH", "/queues/orders", { respectTtlEnabled: false });
  await send({ "Solace-User-Property-customer": "42" });
  await open(ui, "queues/orders");
  await ui.button("Send a message").click();
  await ui.field("Payload").fill("{}");
  await ui.inspect("send");
  await ui.confirm("Send");
  await expect(ui.row("Ready")).toHaveCount(2);
  await ui.field("Search by").selectOption("selector");
  await ui.field("Search messages").fill("customer = 42");
  await page.keyboard.press("Enter");
  await ui.sees("customer is a string, not a number");

  await ui.button("Edit").click();
  await page.getByText("More settings").click();
  await page.getByLabel(/^Max TTL/i).fill("5");
  await ui.confirm("Save");
  await ui.sees("maxTtl has no effect without respectTtlEnabled");
  await ui.button("Dismiss").click();
  await ui.button("Delete").click();
  await ui.sees("This deletes 2 messages.");
  await ui.confirm("Cancel");

  await open(ui, "vpns");
  await ui.button("Delete", ui.row("incidents")).click();
  await ui.sees(/its deletion destroys \d+ bytes of message history/);
  await ui.confirm("Cancel");
  await ui.button("Edit", ui.row("incidents")).click();
  await page.getByLabel(/history usage/i).fill("0");
  await ui.button("Save").click();
  await ui.sees(/deletes all \d+ bytes of message history/);
  await ui.inspect("edit-losses");
  expect(await configure("GET", "")).toMatchObject({ maxMsgHistoryUsage: 1 });
  await ui.field("Remove this data").check();
  await ui.confirm("Save");
  expect(await configure("GET", "")).toMatchObject({ maxMsgHistoryUsage: 0 });
});

test("a replay shows its dead letters, why it waits, and that a cancellation consumes nothing", async ({ ui }) => {
  await send();
  await act("deadLetterMsgs");
  await replay(ui);
  await ui.sees("1 replayed");
  await act("deadLetterMsgs");
  await ui.sees("Complete, with dead letters");
  await ui.sees("0 consumed · 1 dead-lettered");
  await ui.link("Show dead letters").click();
  await expect(ui.row("Twin of")).toHaveCount(2);
  await ui.inspect("twins", { phone: true });

  await send();
  await configure("PATCH", "/queues/orders", { egressEnabled: false });
  await replay(ui);
  const progress = ui.card("Replay to orders");
  await expect(progress).toContainText("2 replayed");
  await expect(progress).toContainText("Delivery is disabled");
  await ui.button("Cancel replay").click();
  await ui.confirm("Stop the replay");
  await expect(progress).toContainText("Replay cancelled");
  await expect(progress).not.toContainText("2 consumed");
});

test("a log whose topic filter matches nothing is not shown as recording", async ({ ui }) => {
  await configure("PUT", "/replayLogs/log/topicFilterSubscriptions/!debug", {});
  await open(ui, "replay/filters");
  await ui.button("Edit").click();
  await ui.field("Topic filter enabled").check();
  await ui.confirm("Save");
  await ui.sees("The topic filter is enabled");
  await expect(ui.main).toContainText("Not recording");
  await open(ui, "queues/orders/replay");
  await ui.sees("no filter includes a topic");

  await configure("PUT", "/replayLogs/log/topicFilterSubscriptions/orders", {});
  await open(ui, "replay");
  await ui.sees("Recording filtered topics");
});
