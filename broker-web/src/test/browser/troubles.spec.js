import { once } from "node:events";
import { createServer } from "node:http";
import { expect } from "@playwright/test";
import { act, call, createQueue, depth, monitor, publish, put, send } from "./broker.js";
import { test } from "./console.js";

const remove = (path) => call("DELETE", `SEMP/v2/config/msgVpns/${path}`);
const attention = (ui, queue) => ui.row(queue, ui.card("Needs attention"));

// A delivery is stuck after 30 s, which pass during the other tests. The hook runs again after a failed test.
test.beforeAll(async () => {
  if ((await depth("exports")) === 0) await send("exports", "hang");
});

test("a full queue says whom it refuses or that it discards, and shows the quota in force", async ({ ui }) => {
  await createQueue("receipts", undefined, { maxMsgSpoolBytes: 1000 });
  await send("receipts", "x".repeat(900));
  for (let count = 0; count < 3; count++)
    await expect(send("receipts", "x".repeat(200))).rejects.toThrow("maxMsgSpoolBytes=1000");

  await ui.signIn("admin");
  await expect(attention(ui, "receipts")).toContainText(
    /Refusing sends.*3 sends refused since .*, \d\d:\d\d:\d\d, from client 'admin@/,
  );
  await ui.inspect("refusing");
  await ui.open("queues/receipts/settings");
  await ui.sees(/Max message spool usage1 kB/);

  await createQueue("receipts", undefined, { maxMsgSpoolBytes: 1000, rejectMsgToSenderOnDiscardBehavior: "never" });
  await send("receipts", "x".repeat(200));
  await ui.sees("Published messages are discarded (the quota of 1,000 B");
  await ui.open("queues/receipts");
  await ui.button("Send a message").click();
  await ui.field("Payload").fill("1".repeat(200));
  await ui.confirm("Send");
  await ui.sees("receipts did not keep the message");
  await ui.sees("Discarded2");
  await ui.inspect("full-and-discarding");
  await ui.page.close();
  await remove("default/queues/receipts");
});

test("an empty queue says that it refuses sends because its VPN is full", async ({ ui, page }) => {
  const config = "SEMP/v2/config/msgVpns/small";
  await call("PUT", config, '{"maxMsgSpoolUsage": 1}');
  for (const queue of ["scans", "letters"])
    await call("PUT", `${config}/queues/${queue}`, '{"ingressEnabled": true, "egressEnabled": true}');
  await send("scans", "x".repeat(990_000), {}, "small");
  await expect(send("letters", "x".repeat(20_000), {}, "small")).rejects.toThrow("VPN");

  await ui.signIn("monitor");
  await page.goto("#/small/overview");
  await expect(attention(ui, "letters")).toContainText(/Refusing sends.*the VPN's quota/);
  await ui.sees(/Spool usage990(\.\d)? kB99% of 1 MB/);
  await expect(ui.row("scans", ui.card("Largest backlogs"))).toContainText(/990(\.\d)? kB/);
  await ui.inspect("vpn-full");
  await page.close();
  for (const path of ["small/queues/scans", "small/queues/letters", "small"]) await remove(path);
});

test("a webhook that answers 401 is failing, and an operator pauses and resumes it", async ({ ui }) => {
  let status = 401;
  const target = createServer((request, response) => response.writeHead(status).end()).unref();
  await once(target.listen(0, "127.0.0.1"), "listening");
  await createQueue("leads");
  await put("restDeliveryPoints/partner");
  await put("restDeliveryPoints/partner/restConsumers/api", {
    enabled: true,
    remoteHost: "127.0.0.1",
    remotePort: target.address().port,
  });
  await put("restDeliveryPoints/partner/queueBindings/leads");
  await put("restDeliveryPoints/partner", { enabled: true });
  await send("leads", "one");

  await ui.signIn("operator");
  await expect(attention(ui, "leads")).toContainText(/Webhook down.*answered 401 at/);
  await ui.open("webhooks");
  await expect(ui.row("partner")).toContainText(/Failing.*Since.*answered 401/);
  await ui.inspect("webhook-failing", { phone: true });
  await ui.button("Pause", ui.row("partner")).click();
  await expect(ui.row("partner")).toContainText("Paused");
  await ui.open("queues/leads");
  await ui.sees("its webhook 'partner' is paused");

  status = 200;
  await ui.open("webhooks/partner");
  await ui.button("Resume").click();
  await expect.poll(() => depth("leads")).toBe(0);
  await ui.page.close();
  for (const path of ["restDeliveryPoints/partner", "queues/leads"]) await remove(`default/${path}`);
  target.close();
});

test("a history gives the outcome for each queue, and the kind of id that matched", async ({ ui }) => {
  await createQueue("dunning", "bookings/late");
  await publish("bookings/late", "{}");
  const [{ msgId }] = await monitor("queues/dunning/msgs");
  await send("dunning", "other", { "Solace-Correlation-ID": String(msgId) });

  await ui.signIn("support", `find?id=${msgId}`);
  await expect(ui.card(`Message ${msgId}`)).toContainText(
    /acknowledged on 'bookings', waiting on 'dunning'.*Matched byThe broker's ID/,
  );
  await ui.sees(/Matched byCorrelation ID/);
  await ui.inspect("outcomes", { phone: true });
  await remove("default/queues/dunning");
});

test("an age limit takes units, and Retention shows what keeps the oldest message", async ({ ui, page }) => {
  const config = "SEMP/v2/config/msgVpns/records";
  await call("PUT", config, "{}");
  await call("PUT", `${config}/queues/contracts`, '{"ingressEnabled": true}');
  await send("contracts", "signed", {}, "records");
  await call("PUT", `${config}/replayLogs/audit`, '{"ingressEnabled": true, "maxSpoolUsage": 1}');

  await ui.signIn("admin");
  await page.goto("#/records/replay");
  await ui.button("Edit").click();
  const age = ui.field("Max message age (s)");
  await age.fill("1M");
  ui.expectedFailures.push("replayLogs/audit");
  await ui.button("Save", page.getByRole("dialog")).click();
  await expect(page.getByRole("dialog")).toContainText("could mean minutes or months");
  await age.fill("30d");
  await ui.confirm("Save");
  await ui.sees("or after 30 d");
  expect(await call("GET", `${config}/replayLogs/audit`)).toMatchObject({ maxMsgAge: 30 * 86_400 });

  await ui.link("Retention", page).click();
  await expect(ui.card("Stored messages")).toContainText(/Oldest message\d+ \w+ old.*Kept byQueue contracts/);
  await ui.inspect("retention", { phone: true });
  await page.close();
  for (const path of ["records/queues/contracts", "records/replayLogs/audit", "records"]) await remove(path);
});

test("a bean that hangs is stuck, and its stack shows where", async ({ ui }) => {
  await ui.signIn("support", "queues/exports");
  await expect(ui.main.locator(".heading .badge")).toHaveText("Stuck");
  await ui.sees(/ExportBean#\d+' on node '.+' has had message \d+ for \d+ s/);
  await expect(ui.card("Slow deliveries")).toContainText(/reprise-delivery-\d+/);
  await ui.inspect("stuck", { phone: true });
  await ui.button("Stack", ui.card("Slow deliveries")).click();
  await expect(ui.dialog).toContainText(/Semaphore\.acquire.*ExportBean\.onMessage/s);
  await ui.inspect("stuck-stack");

  await send("exports", "answer");
  await expect.poll(() => monitor("queues/exports")).toMatchObject({ condition: "ok", spooledMsgCount: 0 });
});

test("a message that the only consumer's selector skips needs attention", async ({ ui }) => {
  await send("exports", "skipped", { "Solace-Correlation-ID": "7" });

  await ui.signIn("monitor", "queues/exports/consumers");
  await ui.sees("1 message waits, and no active consumer's selector matches.");
  await expect(ui.main.locator(".heading .badge")).toHaveText("No selector match");
  await expect(ui.card("Bound consumers")).toContainText("Selector: JMSCorrelationID IS NULL");
  await ui.inspect("selector-matches-nothing");
  await ui.open("overview");
  await expect(attention(ui, "exports")).toContainText(/No selector match.*no active consumer's selector matches/);
  await act("queues/exports/deleteMsgs");
});
