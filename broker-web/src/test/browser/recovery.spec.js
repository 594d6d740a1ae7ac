import { expect } from "@playwright/test";
import mqtt from "mqtt";
import { call, createQueue, depth, mqttPort, password, publish, ROOT, timedFetch } from "./broker.js";
import { test } from "./console.js";

test("an alarm shows its remedy, and an in-doubt transaction is committed", async ({ ui }) => {
  await createQueue("full", "full", { maxMsgSpoolUsage: 1 });
  await publish("full", "x".repeat(900_000), "text/plain");
  await createQueue("payments", undefined, { deadMsgQueue: "full" });
  expect((await timedFetch(new URL("/alerts/prepare?queue=payments", ROOT), { method: "POST" })).status).toBe(200);

  await ui.signIn("admin", "transactions");
  await ui.button("Commit").click();
  await ui.inspect("commit");
  await ui.confirm("Commit");
  expect(await depth("payments")).toBe(1);
  await ui.button("Forget").click();
  await ui.confirm("Forget");
  await ui.sees("No transactions are in doubt");

  await ui.open("overview");
  await ui.main.getByText("Dead message queue filling").click();
  await expect(ui.main.getByText("What to do: Check").first()).toBeVisible();
  await ui.inspect("alarm");
  await call("DELETE", "SEMP/v2/config/msgVpns/default/queues/full");
});

test("an operator disconnects an MQTT client and deletes its session", async ({ ui }) => {
  const port = await mqttPort({ webSocket: false });
  const clientId = "<b>station</b>";
  const options = { clientId, clean: false, reconnectPeriod: 0, username: "client", password: password("client") };
  const client = await mqtt.connectAsync(`mqtt://${new URL(ROOT).hostname}:${port}`, options);
  await client.subscribeAsync("stations/#", { qos: 1 });

  await ui.signIn("operator", "clients/connections");
  await ui.inspect("connections");
  await ui.button("Disconnect", ui.row(clientId)).click();
  await ui.confirm("Disconnect");
  await expect.poll(() => client.connected).toBe(false);

  await ui.link("MQTT sessions").click();
  await ui.button("Subscriptions", ui.row(clientId)).click();
  await expect(ui.dialog).toContainText("stations/#");
  await ui.inspect("mqtt-sessions");
  await ui.confirm("Close");
  await ui.button("Delete", ui.row(clientId)).click();
  await ui.confirm("Delete session");
  await expect(ui.row(clientId)).toHaveCount(0);
});
